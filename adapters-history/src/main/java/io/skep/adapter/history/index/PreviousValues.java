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

/// Indexes the previous values of variables. Only a variable that changes costs anything.
final class PreviousValues {

  private final Batch batch;
  private final StoredItems stored;

  /// Where the turn is at work; `null` if nothing in a process has brought it about.
  private @Nullable Place at;

  private long lastNumber;

  PreviousValues(Batch batch, StoredItems stored) {
    this.batch = batch;
    this.stored = stored;
  }

  /// To be called before the value is replaced.
  ///
  /// @param number counts up within a turn; the next turn does not begin with the next one, as its
  ///   command has a number as well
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
    // What runs is taken in anew if files are missing, as it is then.
    if (value == null) return;
    Row row =
        batch
            .begin(Entity.VARIABLE_VALUE, number)
            .set(VariableValueFields.VARIABLE_KEY, updated.key())
            .set(VariableValueFields.VALUE, value)
            .set(VariableValueFields.IS_TRUNCATED, Field.isLong(value))
            .set(VariableValueFields.REPLACED_DATE, timeMs)
            .set(VariableValueFields.PROCESS_INSTANCE_KEY, updated.processInstanceKey());
    if (at != null) row.set(VariableValueFields.ELEMENT_ID, at.element().id());
  }
}
