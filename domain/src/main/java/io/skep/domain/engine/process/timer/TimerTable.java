package io.skep.domain.engine.process.timer;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.due.DueIndex.Kind;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.process.element.ElementEvent.ElementMigrated;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.PartIndex;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.PartTable;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.SuspendedInstances;
import io.skep.domain.engine.process.timer.TimerEvent.*;

/// All timers of the partition by key. Only [io.skep.domain.engine.State#apply] calls apply.
public final class TimerTable implements PartIndex<Timer> {
  private static final Timer.Start UNREAD = new Timer.Start(0, 0, 0, "");

  private final PartTable<Timer> rows;
  private final DueIndex due;
  private final ElementInstanceTable elements;
  private final SuspendedInstances suspended;

  public TimerTable(ElementInstanceTable elements, DueIndex due) {
    rows =
        new PartTable<>(
            PartKind.TIMER, elements, (key, holder) -> new Timer(key, holder, UNREAD), this);
    this.due = due;
    this.elements = elements;
    suspended = elements.suspended();
  }

  /// The timer, or `null` if there is none.
  public Timer get(long key) {
    return rows.get(key);
  }

  public int size() {
    return rows.size();
  }

  public void apply(TimerEvent event) {
    switch (event) {
      case TimerCreated(long key, _, Timer.Start start, Place place) -> {
        var timer = new Timer(key, place, start);
        rows.begin(timer);
        becomesDue(timer);
      }
      case TimerTriggered(long key, _, _, _) -> remove(key);
      case TimerSuspended(long key, _, _, _) -> unschedule(rows.get(key));
      case TimerResumed(long key, _, _, _) -> becomesDue(rows.get(key));
      case TimerCanceled(long key, _, _, _) -> remove(key);
    }
  }

  private void becomesDue(Timer timer) {
    if (isSuspended(timer)) return;
    due.addTimer(
        timer.start().dueAtMs(), Kind.TIMER, timer.key(), definitionOf(timer), timer.repeats());
  }

  private void unschedule(Timer timer) {
    due.removeTimer(
        timer.start().dueAtMs(), Kind.TIMER, timer.key(), definitionOf(timer), timer.repeats());
  }

  private static long definitionOf(Timer timer) {
    return timer.place().definition().key();
  }

  /// Timers are found by their definition, which is another one now.
  public void apply(ElementMigrated event) {
    for (long key : elements.get(event.place().key()).parts(PartKind.TIMER)) {
      Timer timer = rows.get(key);
      due.moveTimer(timer.start().dueAtMs(), key, definitionOf(timer), timer.repeats());
    }
  }

  private void remove(long key) {
    Timer timer = rows.end(key);
    if (!isSuspended(timer)) unschedule(timer);
  }

  private boolean isSuspended(Timer timer) {
    return suspended.has(timer.place().processInstanceKey());
  }

  @Override
  public void writeIndexEntry(Timer timer, StateWriter out) {
    out.writeLong(timer.start().dueAtMs()).writeBoolean(timer.repeats());
  }

  @Override
  public void restoreIndexEntry(
      long key, long processInstanceKey, long definitionKey, StateReader in) {
    long dueAtMs = in.readLong();
    boolean repeats = in.readBoolean();
    if (!suspended.has(processInstanceKey))
      due.addTimer(dueAtMs, Kind.TIMER, key, definitionKey, repeats);
  }

  /// Reads what format 5 wrote.
  public void loadFormat5(Place holder, Aggregate owner, StateReader in) {
    long key = in.readLong();
    var start = new Timer.Start(in.readInt(), in.readLong(), in.readInt(), in.readText());
    rows.load(owner, new Timer(key, holder, start));
  }
}
