package io.skep.domain.engine.process.timer;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.due.DueIndex.Kind;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.process.element.ElementEvent.AllowanceChanged;
import io.skep.domain.engine.process.element.ElementEvent.ElementMigrated;
import io.skep.domain.engine.process.element.ElementEvent.TimerQueued;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.PartIndex;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.PartTable;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.SuspendedInstances;
import io.skep.domain.engine.process.timer.TimerEvent.*;
import java.util.function.Consumer;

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
      case TimerSuspended(long key, _, _, _) -> {
        if (!isStopped(rows.get(key))) unschedule(rows.get(key));
      }
      case TimerResumed(long key, _, _, _) -> becomesDue(rows.get(key));
      case TimerCanceled(long key, _, _, _) -> remove(key);
    }
  }

  private void becomesDue(Timer timer) {
    if (!isSuspended(timer) && !isStopped(timer)) schedule(timer);
  }

  private void schedule(Timer timer) {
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
    if (!isSuspended(timer) && !isStopped(timer)) unschedule(timer);
  }

  public void apply(TimerQueued event) {
    Timer timer = rows.edit(event.key());
    if (!isSuspended(timer) && !isStopped(timer)) unschedule(timer);
    timer.isQueued = event.isQueued();
    becomesDue(timer);
  }

  /// Whether a timer is queued or [#isAtLimit]. Such a timer is not in the due index.
  public boolean isStopped(Timer timer) {
    return timer.isQueued || isAtLimit(timer);
  }

  /// Whether a timer is a cycle of an instance at the limit of its size.
  public boolean isAtLimit(Timer timer) {
    return timer.repeats() && elements.get(timer.place().processInstanceKey()).isAtElementLimit();
  }

  /// Stops or restarts the cycles of a process instance. Call it before the instance changes.
  public void apply(AllowanceChanged event) {
    ElementInstance process = elements.get(event.key());
    boolean stops = event.allowance().isExhausted();
    if (stops != process.isAtElementLimit() && !process.isSuspended())
      forEachCycle(process, stops ? this::unschedule : this::schedule);
  }

  private void forEachCycle(ElementInstance at, Consumer<Timer> action) {
    for (int i = 0; i < at.partCount(); i++)
      if (at.partKind(i) == PartKind.TIMER
          && rows.get(at.partKey(i)).repeats()
          && !rows.get(at.partKey(i)).isQueued) action.accept(rows.get(at.partKey(i)));
    for (long key = at.firstChild(); key != 0; key = elements.get(key).nextSibling())
      forEachCycle(elements.get(key), action);
  }

  private boolean isSuspended(Timer timer) {
    return suspended.has(timer.place().processInstanceKey());
  }

  @Override
  public void writeIndexEntry(Timer timer, StateWriter out) {
    // A queued timer is written like a stopped cycle.
    boolean mayBeStopped = timer.repeats() || timer.isQueued;
    out.writeLong(timer.start().dueAtMs()).writeBoolean(mayBeStopped);
    if (mayBeStopped) out.writeBoolean(isStopped(timer));
  }

  @Override
  public void restoreIndexEntry(
      long key, long processInstanceKey, long definitionKey, StateReader in) {
    long dueAtMs = in.readLong();
    boolean repeats = in.readBoolean();
    boolean isStopped = repeats && in.readBoolean();
    if (!isStopped && !suspended.has(processInstanceKey))
      due.addTimer(dueAtMs, Kind.TIMER, key, definitionKey, repeats);
  }

  /// Reads what format 5 wrote.
  public void loadFormat5(Place holder, Aggregate owner, StateReader in) {
    long key = in.readLong();
    var start = new Timer.Start(in.readInt(), in.readLong(), in.readInt(), in.readText());
    rows.load(owner, new Timer(key, holder, start));
  }
}
