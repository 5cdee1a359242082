package io.skep.analysis.past;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.domain.view.value.ElementInstanceState;
import io.skep.domain.view.value.ProcessInstanceState;

/// An element instance, or the process instance itself.
///
/// @param scopeKey 0 for the process instance
/// @param startMs epoch milliseconds; 0 if the history does not have it
/// @param endMs epoch milliseconds; [Long#MAX_VALUE] while it is active
/// @param endNumber the event number of its end; [Long#MAX_VALUE] if the history has none
public record ElementRun(
    long key,
    long scopeKey,
    String elementId,
    BpmnElementType type,
    long definitionKey,
    long startMs,
    long endMs,
    long endNumber,
    boolean isCompleted) {

  static ElementRun ofElement(Hit element) {
    return new ElementRun(
        element.id(),
        requireNonNullElse(
            ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY.of(element),
            requireNonNull(ElementInstanceFields.PROCESS_INSTANCE_KEY.of(element))),
        requireNonNullElse(ElementInstanceFields.ELEMENT_ID.of(element), ""),
        requireNonNullElse(ElementInstanceFields.TYPE.of(element), BpmnElementType.UNKNOWN),
        requireNonNullElse(ElementInstanceFields.PROCESS_DEFINITION_KEY.of(element), 0L),
        requireNonNullElse(ElementInstanceFields.START_DATE.of(element), 0L),
        requireNonNullElse(ElementInstanceFields.END_DATE.of(element), Long.MAX_VALUE),
        requireNonNullElse(ElementInstanceFields.END_NUMBER.of(element), Long.MAX_VALUE),
        ElementInstanceFields.STATE.of(element) == ElementInstanceState.COMPLETED);
  }

  static ElementRun ofProcess(Hit instance) {
    return new ElementRun(
        instance.id(),
        0,
        requireNonNullElse(ProcessInstanceFields.PROCESS_DEFINITION_ID.of(instance), ""),
        BpmnElementType.PROCESS,
        requireNonNullElse(ProcessInstanceFields.PROCESS_DEFINITION_KEY.of(instance), 0L),
        requireNonNullElse(ProcessInstanceFields.START_DATE.of(instance), 0L),
        requireNonNullElse(ProcessInstanceFields.END_DATE.of(instance), Long.MAX_VALUE),
        Long.MAX_VALUE,
        ProcessInstanceFields.STATE.of(instance) == ProcessInstanceState.COMPLETED);
  }

  public boolean hasEnded() {
    return endMs != Long.MAX_VALUE;
  }
}
