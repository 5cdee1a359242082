package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.element.ElementEvent;
import io.skep.domain.engine.element.Place;
import io.skep.domain.engine.job.JobEvent.JobCompleted;
import io.skep.domain.engine.message.ProcessSubscriptionEvent.MessageCorrelated;
import io.skep.domain.engine.usertask.UserTaskEvent;
import io.skep.domain.engine.variable.VariableEvent.VariableUpdated;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;

/// Values that variables had before. Only a variable that changes costs anything.
final class FormerValues {
  private static final int CURRENT = Table.of(Entity.VARIABLE).column("value");
  private static final int VARIABLE = column("variableKey");
  private static final int VALUE = column("value");
  private static final int CUT = column("isTruncated");
  private static final int REPLACED = column("replacedDate");
  private static final int ELEMENT = column("elementId");
  private static final int INSTANCE = column("processInstanceKey");

  private final Batch batch;
  private final Stored stored;

  /// Where the turn is at work; `null` if nothing in a process has brought it about.
  private Place at;

  private long lastNumber;

  FormerValues(Batch batch, Stored stored) {
    this.batch = batch;
    this.stored = stored;
  }

  private static int column(String name) {
    return Table.of(Entity.VARIABLE_VALUE).column(name);
  }

  /// To be called before the value is replaced.
  ///
  /// @param number counts up within a turn; the next turn does not begin with the next one, as its
  ///   command has a number as well
  void apply(Event event, long timeMs, long number) {
    if (number != lastNumber + 1) at = null;
    lastNumber = number;
    switch (event) {
      case ElementEvent.LifeEvent life -> at = life.place();
      case JobCompleted completed -> at = completed.origin().place();
      case MessageCorrelated correlated -> at = correlated.place();
      case UserTaskEvent task -> at = task.place();
      case VariableUpdated updated -> replace(updated, timeMs, number);
      default -> {}
    }
  }

  private void replace(VariableUpdated updated, long timeMs, long number) {
    String value = stored.text(Entity.VARIABLE, updated.key(), CURRENT);
    // What runs is taken in anew if files are missing, as it is then.
    if (value == null) return;
    Row row =
        batch
            .begin(Entity.VARIABLE_VALUE, number)
            .set(VARIABLE, updated.key())
            .set(VALUE, value)
            .set(CUT, value.length() > Field.CUT_CHARS)
            .set(REPLACED, timeMs)
            .set(INSTANCE, updated.processInstanceKey());
    if (at != null) row.set(ELEMENT, at.element().id());
  }
}
