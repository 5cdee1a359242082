package io.skep.analysis.explain;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.ReceiveTask;
import io.skep.domain.engine.process.element.task.ScriptTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.limit.Footprint;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.BpmnElementType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The models that the elements of one instance ran in, compiled when they are first needed.
final class Models {
  private final HistoryReader definitions;
  private final ProcessReader language;
  private final Map<Long, Optional<ProcessModel>> byKey = new HashMap<>();

  /// @param definitions may read the definitions of the instance
  Models(HistoryReader definitions, ProcessReader language) {
    this.definitions = definitions;
    this.language = language;
  }

  /// `null` if the definition was deleted from the history.
  @Nullable ProcessModel of(Run run) {
    return byKey.computeIfAbsent(run.definitionKey(), this::compile).orElse(null);
  }

  @Nullable Element elementOf(Run run) {
    ProcessModel model = of(run);
    if (model == null) return null;
    if (run.scopeKey() == 0) return model.root();
    return find(model, run.elementId(), run.type());
  }

  /// The type tells a multi-instance body from its iterations, which have the same ID.
  static @Nullable Element find(ProcessModel model, String elementId, BpmnElementType type) {
    Element element = model.find(elementId);
    return element instanceof MultiInstance loop && type != BpmnElementType.MULTI_INSTANCE_BODY
        ? model.element(loop.inner())
        : element;
  }

  /// The multi-instance of which this is one iteration.
  @Nullable MultiInstance loopOf(Run run) {
    ProcessModel model = run.type() == BpmnElementType.MULTI_INSTANCE_BODY ? null : of(run);
    return model != null && model.find(run.elementId()) instanceof MultiInstance loop ? loop : null;
  }

  /// Whether a local variable is one that a multi-instance gives to each iteration.
  boolean isOfLoop(Run run, String name) {
    MultiInstance loop = loopOf(run);
    return loop != null
        && List.of("loopCounter", loop.item(), loop.resultVariable()).contains(name);
  }

  /// The IDs of the elements that start when a condition ends this one: those after a conditional
  /// catch event, or the conditional boundary events of a terminated activity.
  List<String> startedByCondition(Run run) {
    ProcessModel model = of(run);
    Element element = elementOf(run);
    if (model == null || element == null) return List.of();
    if (!run.isCompleted())
      return element.node().boundaryEvents().stream()
          .map(model::element)
          .filter(
              each ->
                  each instanceof AttachedEvent event
                      && event.event() instanceof ConditionDefinition)
          .map(Element::id)
          .toList();
    return element instanceof IntermediateCatchEvent event
            && event.event() instanceof ConditionDefinition
        ? element.node().outgoing().stream().map(flow -> model.element(flow.target()).id()).toList()
        : List.of();
  }

  /// Whether the element creates a local variable of this name when it starts.
  boolean isInput(Run run, String name) {
    Element element = elementOf(run);
    if (element == null) return false;
    return isOfLoop(run, name)
        || name.equals(element.results())
        || sets(element.node().inputs(), name);
  }

  /// Whether the model names this variable as a result of the element.
  boolean isOutput(Run run, String name) {
    Element element = elementOf(run);
    if (element == null) return false;
    if (element.node().outputs() != null) return sets(element.node().outputs(), name);
    return name.equals(element.results())
        || (element instanceof ScriptTask script && name.equals(script.resultVariable()))
        || (element instanceof DecisionTask task && name.equals(task.resultVariable()));
  }

  /// Whether the element completes with variables that a client or a called process has chosen.
  boolean receivesVariables(Run run) {
    return switch (elementOf(run)) {
      case JobTask _, UserJobTask _, NativeUserTask _, ReceiveTask _, CallActivity _ -> true;
      case IntermediateCatchEvent _, AttachedEvent _, SubscribedStartEvent _ -> true;
      case null, default -> false;
    };
  }

  boolean hasOutputMappings(Run run) {
    Element element = elementOf(run);
    return element != null && element.node().outputs() != null;
  }

  private static boolean sets(@Nullable Expression mappings, String name) {
    return mappings != null
        && mappings.mappings().stream().anyMatch(each -> each.target().getFirst().equals(name));
  }

  private Optional<ProcessModel> compile(long definitionKey) {
    Hit definition = definitions.find(Entity.PROCESS_DEFINITION, definitionKey);
    return definition == null ? Optional.empty() : compile(definition);
  }

  Optional<ProcessModel> compile(Hit definition) {
    String xml = ProcessDefinitionFields.XML.of(definition);
    if (xml == null) return Optional.empty();
    String id = ProcessDefinitionFields.PROCESS_DEFINITION_ID.of(definition);
    // The history has decoded the file, so its declaration may name the wrong encoding.
    byte[] content = xml.replaceFirst("^\uFEFF?<\\?xml[^>]*\\?>", "").getBytes(UTF_8);
    definitions.take(Footprint.ofModels(new Resource("model.bpmn", content)));
    return language.read("model.bpmn", content) instanceof ProcessReader.Readable readable
        ? readable.processes().stream().filter(each -> each.bpmnProcessId().equals(id)).findFirst()
        : Optional.empty();
  }
}
