package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.job.JobEvent.JobCompleted;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent.MessageCorrelated;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.engine.process.variable.VariableEvent.VariableUpdated;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Field;
import org.jspecify.annotations.Nullable;

/// Indexes the previous values of variables. A variable that never changes gets no extra row.
final class PreviousValues {

  private final Batch batch;
  private final StoredItems stored;

  /// The element that the turn is processing; `null` if no element caused the change.
  private @Nullable Place at;

  private long lastNumber;

  PreviousValues(Batch batch, StoredItems stored) {
    this.batch = batch;
    this.stored = stored;
  }

  /// Handles an event. Call it before the variable's value is replaced.
  ///
  /// @param number consecutive within a turn, with a gap between turns because the command also has
  ///   a number
  void apply(Event event, long timeMs, long number) {
    if (number != lastNumber + 1) at = null;
    lastNumber = number;
    if (event instanceof VariableUpdated updated) replace(updated, timeMs, number);
    else if (event instanceof ElementEvent.LifeEvent life) at = life.place();
    else if (event instanceof JobCompleted completed) at = completed.origin().place();
    else if (event instanceof MessageCorrelated correlated) at = correlated.place();
    else if (event instanceof UserTaskEvent task) at = task.place();
  }

  private void replace(VariableUpdated updated, long timeMs, long number) {
    String value = stored.text(Entity.VARIABLE, updated.key(), VariableFields.VALUE);
    // After missing files, running instances are indexed again with their current values only.
    if (value == null) return;
    Row row =
        batch
            .begin(Entity.VARIABLE_VALUE, number)
            .set(VariableValueFields.VARIABLE_KEY, updated.key())
            .set(VariableValueFields.VALUE, batch.hold(value))
            .set(VariableValueFields.IS_TRUNCATED, Field.isLong(value))
            .set(VariableValueFields.REPLACED_DATE, timeMs)
            .set(VariableValueFields.PROCESS_INSTANCE_KEY, updated.processInstanceKey());
    if (at != null) row.set(VariableValueFields.ELEMENT_ID, at.element().id());
  }
}
