package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.AdHocSubProcess;
import io.camunda.zeebe.model.bpmn.instance.BaseElement;
import io.camunda.zeebe.model.bpmn.instance.BusinessRuleTask;
import io.camunda.zeebe.model.bpmn.instance.CallActivity;
import io.camunda.zeebe.model.bpmn.instance.Process;
import io.camunda.zeebe.model.bpmn.instance.ScriptTask;
import io.camunda.zeebe.model.bpmn.instance.SendTask;
import io.camunda.zeebe.model.bpmn.instance.ServiceTask;
import io.camunda.zeebe.model.bpmn.instance.ThrowEvent;
import io.camunda.zeebe.model.bpmn.instance.UserTask;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeExecutionListeners;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeTaskHeaders;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.camunda.bpm.model.xml.instance.DomElement;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/// Finds the extension elements of Zeebe's namespace, and checks them: those that the engine knows,
/// and those that mean nothing to it, are let pass.
final class Extensions {
  static final String NAMESPACE = "http://camunda.org/schema/zeebe/1.0";
  private static final String RESERVED_HEADERS = "io.camunda.zeebe:";
  private static final Set<String> KNOWN =
      Set.of(
          "taskDefinition",
          "taskHeaders",
          "ioMapping",
          "executionListeners",
          // For people and their tools only.
          "properties",
          "formDefinition",
          "userTaskForm",
          "versionTag");

  private static final Set<String> OF_USER_TASKS =
      Set.of(
          "userTask",
          "assignmentDefinition",
          "taskSchedule",
          "priorityDefinition",
          "taskListeners");

  private static final String PUBLISH_MESSAGE = "publishMessage";
  private static final String NOT_PUBLISHED =
      "Extension element 'zeebe:publishMessage' is not supported: messages are published by workers. Give the element a 'zeebe:taskDefinition' instead, whose worker publishes the message";

  /// What it says is for those who watch.
  private static final String AGENT = "agentDefinition";

  private static final String JOB_PRIORITY = "jobPriorityDefinition";

  private Extensions() {}

  /// Says which events are to publish a message that nobody would publish.
  static void checkThrown(ProcessOutline outline, Problems problems) {
    for (var placed : outline.nodes()) {
      if (!(placed.node() instanceof ThrowEvent event)) continue;
      for (var definition : event.getEventDefinitions())
        for (var extension : of(definition))
          if (extension.getLocalName().equals(PUBLISH_MESSAGE)) problems.add(event, NOT_PUBLISHED);
    }
  }

  static void check(ProcessOutline outline, Problems problems) {
    check(outline.process(), problems);
    outline.nodes().stream()
        .filter(placed -> Support.problemOf(placed.node()) == null)
        .forEach(placed -> check(placed.node(), problems));
  }

  private static void check(BaseElement element, Problems problems) {
    for (var extension : of(element)) {
      if (extension.getLocalName().equals(PUBLISH_MESSAGE)) {
        problems.add(element, NOT_PUBLISHED);
      } else if (!isKnown(extension.getLocalName(), element)) {
        problems.add(
            element,
            "Extension element 'zeebe:%s' is currently not supported"
                .formatted(extension.getLocalName()));
      } else if (extension.getModelElementInstance() instanceof ZeebeTaskHeaders headers) {
        checkHeaders(headers, problems);
      } else if (extension.getModelElementInstance() instanceof ZeebeExecutionListeners group) {
        for (var listener : group.getExecutionListeners())
          for (var headers : listener.getChildElementsByType(ZeebeTaskHeaders.class))
            checkHeaders(headers, problems);
      }
    }
  }

  private static boolean isKnown(String name, BaseElement element) {
    return KNOWN.contains(name)
        || name.equals("script") && element instanceof ScriptTask
        || name.equals("linkedResources") && element instanceof ServiceTask
        || name.equals(AGENT)
            && (element instanceof ServiceTask || element instanceof AdHocSubProcess)
        || name.equals(JOB_PRIORITY) && hasJobPriority(element)
        || name.equals("calledElement") && element instanceof CallActivity
        || name.equals("adHoc") && element instanceof AdHocSubProcess
        || OF_USER_TASKS.contains(name) && element instanceof UserTask
        || name.equals("calledDecision") && element instanceof BusinessRuleTask;
  }

  private static boolean hasJobPriority(BaseElement element) {
    return element instanceof Process
        || element instanceof ServiceTask
        || element instanceof SendTask
        || element instanceof ScriptTask
        || element instanceof BusinessRuleTask
        || element instanceof ThrowEvent;
  }

  /// What is said of the priority of an element's jobs, by itself.
  ///
  /// @return `null` if nothing is said
  static DomElement jobPriority(BaseElement element) {
    for (var extension : of(element))
      if (extension.getLocalName().equals(JOB_PRIORITY)) return extension;
    return null;
  }

  /// Those of one kind, in document order.
  static <T extends ModelElementInstance> Collection<T> of(BaseElement element, Class<T> type) {
    var extensions = element.getExtensionElements();
    return extensions == null ? List.of() : extensions.getChildElementsByType(type);
  }

  /// The first of one kind, `null` if there is none.
  static <T extends ModelElementInstance> T first(BaseElement element, Class<T> type) {
    for (var extension : of(element, type)) return extension;
    return null;
  }

  /// Those of Zeebe's namespace: others may have the same names, and mean nothing here.
  static List<DomElement> of(BaseElement element) {
    ModelElementInstance extensions = element.getExtensionElements();
    if (extensions == null) return List.of();
    return extensions.getDomElement().getChildElements().stream()
        .filter(extension -> NAMESPACE.equals(extension.getNamespaceURI()))
        .toList();
  }

  /// The names and values of an element's `zeebe:property` elements, in document order.
  static List<Map.Entry<String, String>> properties(BaseElement element) {
    var found = new ArrayList<Map.Entry<String, String>>();
    for (DomElement extension : of(element)) {
      if (!extension.getLocalName().equals("properties")) continue;
      for (DomElement property : extension.getChildElements())
        found.add(Map.entry(attribute(property, "name").strip(), attribute(property, "value")));
    }
    return found;
  }

  private static String attribute(DomElement element, String name) {
    return Objects.requireNonNullElse(element.getAttribute(name), "");
  }

  private static void checkHeaders(ZeebeTaskHeaders headers, Problems problems) {
    for (var header : headers.getHeaders()) {
      if (header.getKey() != null && header.getKey().startsWith(RESERVED_HEADERS)) {
        problems.add(
            headers,
            "Attribute 'key' contains '%s', but header keys starting with '%s' are reserved for internal use."
                .formatted(header.getKey(), RESERVED_HEADERS));
      }
    }
  }
}
