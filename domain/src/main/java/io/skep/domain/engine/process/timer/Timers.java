package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.due.DueEvent;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.message.CatchUpStarts;
import io.skep.domain.engine.process.timer.TimerCommand.*;
import io.skep.domain.engine.process.timer.TimerEvent.*;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import java.time.DateTimeException;
import java.util.List;
import java.util.Locale;

/// What happens when something is due.
public final class Timers {
  /// How long something that met a fault in the engine waits until it is tried again.
  static final long POSTPONE_MS = 60_000;

  private Timers() {}

  public static void process(TimerCommand command, Turn turn) {
    switch (command) {
      case TriggerTimer(long key) -> triggerOrPark(key, turn);
      case TriggerStart(long key) -> StartTimers.trigger(key, turn);
      case FireTimer(long key) -> TimerControls.fire(key, turn);
      case RescheduleTimer(long key, var change) -> TimerControls.reschedule(key, change, turn);
      case PauseStartTimers pause -> StartPauses.pause(pause, turn);
      case ResumeStartTimers resume -> StartPauses.resume(resume, turn);
      case PostponeDue(DueIndex.Due due) -> postpone(due, turn);
      // The engine itself turns it into one command for each due thing.
      case TriggerDue _ -> {}
    }
  }

  /// What a timer is to be set to.
  ///
  /// @param event index of the event it belongs to
  /// @return `null` if that cannot be found out: there is an incident then
  public static Timer.Start start(
      ElementInstance self, int event, TimerDefinition timer, Turn turn) {
    return start(self, event, timer, LateTimers.startMs(self, timer.kind(), turn), turn);
  }

  /// The same for a timer that counts from another time than now, epoch milliseconds.
  public static Timer.Start start(
      ElementInstance self, int event, TimerDefinition timer, long fromMs, Turn turn) {
    Evaluation evaluation = turn.evaluate(timer.expression(), self.key());
    if (!(evaluation instanceof Evaluation.Value value && isText(value.type()))) {
      ValueType former =
          timer.kind() == TimerDefinition.Kind.DATE ? ValueType.DATE_TIME : ValueType.DURATION;
      List<ValueType> expected =
          turn.replays(Replayed.OWN_INCIDENT_TEXTS) ? List.of(former) : timer.kind().types();
      String problem = Incidents.describe(timer.expression(), evaluation, expected);
      Extraction.raise(self, problem, turn);
      return null;
    }
    String text = Json.unquote(value.json());
    try {
      return set(event, timer.kind(), text, fromMs, turn);
    } catch (DateTimeException e) {
      String expression = timer.expression().text();
      String problem =
          turn.replays(Replayed.OWN_INCIDENT_TEXTS)
              ? "Expected the timer's expression '%s' to give a %s, but: %s"
                  .formatted(
                      expression, timer.kind().name().toLowerCase(Locale.ROOT), e.getMessage())
              : timer.kind().wrongFormat(text, expression, e.getMessage());
      Extraction.raise(self, problem, turn);
      return null;
    }
  }

  /// @throws DateTimeException if the text is no such time
  static Timer.Start set(int event, TimerDefinition.Kind kind, String text, long nowMs, Turn turn) {
    if (turn.replays(Replayed.PLAIN_TIMERS))
      return FormerTimerSchedule.start(event, kind, text, nowMs);
    return switch (kind) {
      case DURATION -> new Timer.Start(event, TimerSchedule.after(nowMs, text), 1, "");
      case DATE -> new Timer.Start(event, TimerSchedule.at(text), 1, "");
      case CYCLE -> {
        var cycle =
            TimerSchedule.cycle(nowMs, text, !turn.replays(Replayed.CRON_SKIPS_REPEATED_HOUR));
        yield new Timer.Start(event, cycle.firstAtMs(), cycle.repetitions(), cycle.interval());
      }
    };
  }

  private static boolean isText(ValueType type) {
    return switch (type) {
      case STRING, DURATION, PERIOD, DATE_TIME, DATE -> true;
      case NULL, BOOLEAN, NUMBER, TIME, ARRAY, OBJECT, OTHER -> false;
    };
  }

  /// It is waited for no longer.
  public static void cancel(long key, ElementInstance holder, Turn turn) {
    Timer.Start start = turn.state().timers().get(key).start();
    turn.append(new TimerCanceled(key, holder.key(), start, holder.place()));
  }

  /// Its process instance was suspended just now.
  public static void suspend(long key, Turn turn) {
    Timer timer = turn.state().timers().get(key);
    turn.append(new TimerSuspended(key, timer.elementInstanceKey(), timer.start(), timer.place()));
  }

  /// Its process instance was resumed just now.
  public static void resume(long key, Turn turn) {
    Timer timer = turn.state().timers().get(key);
    turn.append(new TimerResumed(key, timer.elementInstanceKey(), timer.start(), timer.place()));
  }

  /// During a catch-up a due timer waits for its turn, and the catch-up triggers it.
  private static void triggerOrPark(long key, Turn turn) {
    Timer timer = turn.state().timers().get(key);
    if (timer == null || turn.state().timers().isStopped(timer)) return;
    if (QueuedTimers.queues(timer, turn)) return;
    CatchUpStarts.onTimer(timer, turn);
    if (turn.state().elements().get(timer.place().processInstanceKey()).catchUp() == null)
      trigger(key, turn);
    else park(timer, Long.MAX_VALUE, turn);
  }

  /// Keeps a timer from firing by itself before a time, without changing its date.
  ///
  /// @param untilMs epoch milliseconds; [Long#MAX_VALUE] if a catch-up will trigger it
  public static void park(Timer timer, long untilMs, Turn turn) {
    if (turn.state().timers().isStopped(timer)) return;
    var due = new DueIndex.Due(scheduledAtMs(timer, turn), DueIndex.Kind.TIMER, timer.key());
    turn.append(new DueEvent.DuePostponed(-1, due, untilMs));
  }

  /// Whether a timer is due, or was parked before the clock was set back.
  public static boolean isOverdue(Timer timer, Turn turn) {
    long dueAtMs = timer.start().dueAtMs();
    if (turn.lateMoment() != null) return dueAtMs <= turn.causeMs();
    return dueAtMs <= turn.nowMs() || scheduledAtMs(timer, turn) != dueAtMs;
  }

  /// When a timer fires by itself, in epoch milliseconds: at its date, unless it is parked.
  public static long scheduledAtMs(Timer timer, Turn turn) {
    return turn.state().due().seenToAtMs(timer.start().dueAtMs(), DueIndex.Kind.TIMER, timer.key());
  }

  /// Fires a timer now, if it exists.
  public static void trigger(long key, Turn turn) {
    trigger(key, turn.nowMs(), turn);
  }

  /// @param afterMs the next date of a cycle is its first one after this time
  static void trigger(long key, long afterMs, Turn turn) {
    Timer timer = turn.state().timers().get(key);
    if (timer == null) return;
    ElementInstance holder = turn.state().elements().get(timer.elementInstanceKey());
    turn.append(new TimerTriggered(key, holder.key(), timer.start(), holder.place()));
    if (!Subscriptions.mayOccur(holder, timer.start().element(), turn)) return;
    Subscriptions.occur(holder, timer.start().element(), Turn.nothing(), turn);
    Timer.Start next = next(timer.start(), afterMs, turn);
    if (next != null
        && holder.definition().model().element(next.element()) instanceof AttachedEvent event
        && !event.interrupting()) {
      long nextKey = turn.nextKey();
      turn.append(new TimerCreated(nextKey, holder.key(), next, holder.place()));
      if (next.dueAtMs() <= turn.nowMs()) LateTimers.started(nextKey, turn);
    }
  }

  /// The next time of a cycle counts from when the last was due, not from when it was seen to, so
  /// that it does not drift. Times that nobody could see to are left out.
  public static Timer.Start next(Timer.Start start, long nowMs, Turn turn) {
    // R0 repeats nothing, as R1 does: it fires once.
    boolean last = start.repetitions() == 0 || start.repetitions() == 1;
    if (start.interval().isEmpty() || last) return null;
    int left = start.repetitions() < 0 ? -1 : start.repetitions() - 1;
    if (turn.replays(Replayed.PLAIN_TIMERS)) return FormerTimerSchedule.next(start, left, nowMs);
    // Fired by hand before its time, which stays.
    if (nowMs < start.dueAtMs())
      return new Timer.Start(
          start.element(), start.dueAtMs(), left, start.interval(), start.regularAtMs());
    return after(start, left, nowMs, turn);
  }

  /// A cycle at its first regular time after now, `null` if there is none.
  static Timer.Start after(Timer.Start start, int repetitions, long nowMs, Turn turn) {
    try {
      long dueAtMs =
          TimerSchedule.next(
              start.rhythmAtMs(),
              start.interval(),
              nowMs,
              !turn.replays(Replayed.CRON_SKIPS_REPEATED_HOUR));
      return new Timer.Start(start.element(), dueAtMs, repetitions, start.interval());
    } catch (DateTimeException e) {
      // There is no later time.
      return null;
    }
  }

  private static void postpone(DueIndex.Due due, Turn turn) {
    turn.append(new DueEvent.DuePostponed(-1, due, turn.after(POSTPONE_MS)));
  }
}
