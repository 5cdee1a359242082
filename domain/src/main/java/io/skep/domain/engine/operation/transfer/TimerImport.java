package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.event.AwaitedEvent;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.TimerEvent.TimerCreated;
import io.skep.domain.engine.process.timer.TimerSchedule;
import io.skep.domain.engine.process.timer.Timers;
import java.time.DateTimeException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Installs imported timers, and derives omitted due times and cycles from the model.
final class TimerImport {
  /// How many past repetitions of cycles one import counts individually. Further ones count as one.
  private static final int MAX_COUNTED_TIMES = 20_000;

  private final Installation in;
  private final Turn turn;
  private int countedTimes;

  TimerImport(Installation in) {
    this.in = in;
    turn = in.turn;
  }

  /// @param given absent if the timer is not listed
  void install(AwaitedEvent event, TimerDefinition timer, Given given, Imported it) {
    try {
      Timer.Start start = read(event, timer, given, it);
      if (start != null) turn.append(new TimerCreated(turn.nextKey(), it.key(), start, it.place));
    } catch (DateTimeException | ArithmeticException e) {
      given
          .get("interval")
          .fault(
              "Expected a duration, a cycle or a cron expression, but: %s",
              String.valueOf(e.getMessage()));
    }
  }

  /// Returns `null` if the timer has no repetitions left, or there is an error.
  private Timer.@Nullable Start read(
      AwaitedEvent event, TimerDefinition timer, Given given, Imported it) {
    Given dueAt = given.get("dueAt");
    Given interval = given.get("interval");
    Given repetitions = given.get("repetitions");
    boolean isCycle = timer.kind() == TimerDefinition.Kind.CYCLE;
    long startedAtMs = it.given.get("startedAt").pastTime(turn.nowMs());
    var known = new Timer.Start(event.index(), 0, 1, "");
    boolean lacksCycle = isCycle && (interval.isAbsent() || repetitions.isAbsent());
    if (dueAt.isAbsent() || lacksCycle) {
      Given place = dueAt.isAbsent() ? dueAt : interval.isAbsent() ? interval : repetitions;
      Timer.Start first =
          it.evaluated(place, Timers.start(it.self(), event.index(), timer, startedAtMs, turn));
      if (first == null) return null;
      long untilMs = dueAt.isAbsent() ? in.readAtMs : dueAt.time(0) - 1;
      known = event.interrupting() ? first : after(first, untilMs);
      if (given.isAbsent() && !event.interrupting() && known.dueAtMs() <= untilMs) {
        given.workedOut("no timer: it has no repetitions left");
        return null;
      }
      if (dueAt.isAbsent())
        dueAt.workedOut(Instant.ofEpochMilli(known.dueAtMs()) + ", from the model");
      if (isCycle && interval.isAbsent())
        interval.workedOut("'%s', from the model".formatted(known.interval()));
      if (isCycle && repetitions.isAbsent())
        repetitions.workedOut(known.repetitions() + ", from the model");
    }
    return new Timer.Start(
        event.index(),
        dueAt.time(known.dueAtMs()),
        repetitions.integer(known.repetitions(), -1, Integer.MAX_VALUE),
        checked(interval.text(known.interval())),
        given.get("regularAt").pastTime(0));
  }

  /// Returns the timer's first occurrence after `untilMs`, or else its last one.
  private Timer.Start after(Timer.Start first, long untilMs) {
    Timer.Start at = first;
    while (at.dueAtMs() <= untilMs) {
      boolean isCounted = at.repetitions() > 0 && countedTimes++ < MAX_COUNTED_TIMES;
      Timer.Start next = Timers.next(at, isCounted ? at.dueAtMs() : untilMs, turn);
      if (next == null) break;
      at = next;
    }
    return at;
  }

  /// Validates an interval, and returns it in the form that timers store.
  ///
  /// @throws DateTimeException if it is invalid
  private String checked(String interval) {
    if (interval.isEmpty()) return interval;
    String kept =
        interval.startsWith("R")
            ? TimerSchedule.cycle(turn.nowMs(), interval).interval()
            : interval;
    var _ = TimerSchedule.next(turn.nowMs(), kept, turn.nowMs());
    return kept;
  }
}
