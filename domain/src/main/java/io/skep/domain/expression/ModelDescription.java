package io.skep.domain.expression;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The parts of a BPMN file that the engine does not need to run it: labels, forms, declared inputs
/// and the layout. It covers all processes of the file. Maps are keyed by element ID, and an absent
/// text is the empty string. Callers must not modify the collections.
///
/// @param elements the BPMN elements that have an ID, in document order
/// @param names the names that are not empty
/// @param documentation an element's own texts, with an empty line between them
/// @param properties the `zeebe:property` entries, by the nearest enclosing element with an ID
/// @param inputs the local variables that an element declares, in document order
/// @param flowTargets the targets of an element's outgoing sequence flows
/// @param triggers in document order
/// @param planes the main diagram, and one for each collapsed sub-process. Empty if the file has no
///   readable layout
/// @param problem the syntax error at which reading stopped; empty if the whole file was read
public record ModelDescription(
    Map<String, Element> elements,
    Map<String, String> names,
    Map<String, String> documentation,
    Map<String, Map<String, String>> properties,
    Map<String, List<Input>> inputs,
    Map<String, List<String>> flowTargets,
    List<Trigger> triggers,
    Forms forms,
    StaticNames staticNames,
    List<List<Figure>> planes,
    String problem) {

  /// A BPMN element.
  ///
  /// @param type its XML tag, such as `serviceTask`
  /// @param label its name, or the text of an annotation
  /// @param processId empty outside a process
  /// @param parentId of the XML element directly around it
  /// @param eventType such as `timer`, if it contains an event definition
  /// @param hasEventDefinition whether it contains one or refers to one
  public record Element(
      String id,
      String type,
      String label,
      String processId,
      String parentId,
      String eventType,
      boolean hasEventDefinition) {}

  /// An input mapping, or the input element of a multi-instance activity.
  ///
  /// @param target a path with dots
  /// @param source FEEL if it begins with `=`, else a text; empty for an input element
  public record Input(String target, String source, boolean isInputElement) {}

  /// A boundary event, or the start event of an event sub-process.
  ///
  /// @param attachedTo the activity, sub-process or process that listens while it is active
  /// @param subProcessId the event sub-process that it starts; empty for a boundary event
  /// @param signalNames of the signals that it waits for
  /// @param conditions the expressions that it waits for
  public record Trigger(
      String elementId,
      String processId,
      String attachedTo,
      String subProcessId,
      boolean isInterrupting,
      List<String> signalNames,
      List<String> conditions) {}

  /// The forms that a file contains or refers to.
  ///
  /// @param startFormIds by process ID
  /// @param keys the `formKey` of each element
  /// @param embedded the schemas in the file, by form ID
  /// @param linkedIds the IDs of the deployed forms that it refers to
  public record Forms(
      Map<String, String> startFormIds,
      Map<String, String> keys,
      Map<String, String> embedded,
      Set<String> linkedIds) {}

  /// The names that a file uses, without those that expressions compute.
  ///
  /// @param jobTypes of tasks and listeners
  public record StaticNames(Set<String> jobTypes, Set<String> messages, Set<String> signals) {}

  /// A shape or an edge of a diagram.
  ///
  /// @param id of the element that it shows
  /// @param waypoints of an edge; they have no size
  public record Figure(
      String id,
      boolean isExpanded,
      List<Box> waypoints,
      @Nullable Box bounds,
      @Nullable Box labelBounds) {}

  /// A rectangle, in the diagram's pixels.
  public record Box(double x, double y, double width, double height) {}

  /// Returns this description if it covers the whole file.
  ///
  /// @throws IllegalStateException if the file contains an XML syntax error
  public ModelDescription requireComplete() {
    if (problem.isEmpty()) return this;
    throw new IllegalStateException("Expected a deployed model to be XML, but: " + problem);
  }

  /// Finds an element. For an unknown ID, all its texts but the ID are empty.
  public Element element(String id) {
    Element known = elements.get(id);
    return known != null ? known : new Element(id, "", "", "", "", "", false);
  }

  /// Lists the IDs of a process's start events, without those of its sub-processes.
  public List<String> startEvents(String processId) {
    return elements.values().stream()
        .filter(each -> each.type().equals("startEvent") && each.parentId().equals(processId))
        .map(Element::id)
        .toList();
  }

  /// Lists the IDs of the elements that follow a message, signal, timer or conditional start event.
  ///
  /// @return empty for any other element
  public List<String> behindTrigger(String startEventId) {
    Element start = element(startEventId);
    return start.type().equals("startEvent") && start.hasEventDefinition()
        ? flowTargets.getOrDefault(startEventId, List.of())
        : List.of();
  }

  /// Finds the documentation of an element.
  public Optional<String> documentationOf(String elementId) {
    return Optional.ofNullable(documentation.get(elementId));
  }

  /// Finds the `formKey` in the `zeebe:formDefinition` of an element.
  public Optional<String> formKey(String elementId) {
    return Optional.ofNullable(forms.keys().get(elementId));
  }

  /// Finds the start form of a process. A linked form counts before an embedded one.
  public Optional<StartForm> startForm(String processId) {
    String linked = forms.startFormIds().get(processId);
    if (linked != null) return Optional.of(new StartForm(linked, ""));
    String prefix = "camunda-forms:bpmn:";
    return startEvents(processId).stream()
        .flatMap(event -> formKey(event).stream())
        .filter(key -> key.startsWith(prefix))
        .map(key -> key.substring(prefix.length()))
        .flatMap(id -> embeddedForm(id).map(schema -> new StartForm(id, schema)).stream())
        .findFirst();
  }

  /// Finds the schema in the `zeebe:userTaskForm` with this ID.
  public Optional<String> embeddedForm(String formId) {
    return Optional.ofNullable(forms.embedded().get(formId));
  }
}
