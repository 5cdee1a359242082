package io.skep.analysis.explain;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.StaticText;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.WaitReason;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.port.in.query.ReadingException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The signals and conditions of boundary events and event sub-processes. The history does not have
/// them, so they come from the instance's model, if the caller may read it.
final class AttachedEvents {
  private final @Nullable ProcessModel model;
  private final boolean isTruncated;

  AttachedEvents(HistoryReader reader, Supplier<ProcessReader> language, Hit instance) {
    long key = requireNonNull(ProcessInstanceFields.PROCESS_DEFINITION_KEY.of(instance));
    Hit definition = reader.find(Entity.PROCESS_DEFINITION, key);
    ProcessModel compiled = null;
    boolean lacksMemory = false;
    try {
      if (definition != null && mayHaveAny(ProcessDefinitionFields.XML.of(definition)))
        compiled = new Models(reader, language.get()).compile(definition).orElse(null);
    } catch (QueryRejectedException | ReadingException _) {
      lacksMemory = true;
    }
    model = compiled;
    isTruncated = lacksMemory;
  }

  /// Most models need not be compiled.
  private static boolean mayHaveAny(@Nullable String xml) {
    return xml != null
        && (xml.contains("signalEventDefinition") || xml.contains("conditionalEventDefinition"));
  }

  /// Whether there was too little memory to read the model.
  boolean isTruncated() {
    return isTruncated;
  }

  /// The reasons of an active element by event ID, boundary events first.
  ///
  /// @param activeChildren the IDs of the active elements directly inside it
  Map<String, WaitReason> of(String elementId, BpmnElementType type, Set<String> activeChildren) {
    var reasons = new LinkedHashMap<String, WaitReason>();
    if (model == null) return reasons;
    Element element =
        type == BpmnElementType.PROCESS ? model.root() : Models.find(model, elementId, type);
    if (element == null) return reasons;
    var events = new ArrayList<>(element.node().boundaryEvents());
    if (element instanceof Container scope
        && !isInterrupted(model, scope.handlers(), activeChildren)) events.addAll(scope.handlers());
    for (int index : events) {
      if (!(model.element(index) instanceof AttachedEvent attached)) continue;
      if (attached.event() instanceof SignalDefinition signal)
        reasons.put(attached.id(), WaitReason.signal(source(signal.name())));
      if (attached.event() instanceof ConditionDefinition condition)
        reasons.put(attached.id(), WaitReason.condition(source(condition.condition())));
    }
    return reasons;
  }

  /// No event sub-process starts while an interrupting one runs in the same scope.
  private static boolean isInterrupted(
      ProcessModel model, List<Integer> startEvents, Set<String> activeChildren) {
    return startEvents.stream()
        .map(model::element)
        .anyMatch(
            start ->
                start instanceof AttachedEvent event
                    && event.interrupting()
                    && activeChildren.contains(model.element(start.node().scope()).id()));
  }

  private static String source(Expression expression) {
    return (expression instanceof StaticText ? "" : "=") + expression.text();
  }
}
