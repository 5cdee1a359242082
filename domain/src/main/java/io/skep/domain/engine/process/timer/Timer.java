package io.skep.domain.engine.process.timer;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.Subscription;

/// A timer that runs. Its date never changes: a cycle makes a new one each time, and so does a
/// change of the date.
public final class Timer extends Subscription<Timer.Start> {
  /// Whether it is due, and waits among the causes of its instance.
  boolean isQueued;

  Timer(long key, Place place, Start start) {
    super(key, place, start);
  }

  /// See [QueuedTimers].
  public boolean isQueued() {
    return isQueued;
  }

  /// Whether it is a cycle.
  public boolean repeats() {
    return !start().interval().isEmpty();
  }

  @Override
  public int event() {
    return start().element();
  }

  @Override
  protected Start by(int event, Start start) {
    return new Start(event, start.dueAtMs, start.repetitions, start.interval, start.regularAtMs);
  }

  @Override
  protected long weighContent() {
    return Weight.of(start().interval());
  }

  @Override
  protected Start fields(Fields fields, Start start) {
    var stored =
        new Start(
            fields.integer(1, start.element),
            fields.number(2, start.dueAtMs),
            fields.integer(3, start.repetitions),
            fields.text(4, start.interval),
            fields.laterNumber(5, start.regularAtMs));
    isQueued = fields.laterInteger(6, isQueued ? 1 : 0) == 1;
    return stored;
  }

  /// What a timer was set to.
  ///
  /// @param element index of the event it belongs to
  /// @param dueAtMs epoch milliseconds
  /// @param repetitions how often it will fire, this time included; -1 for ever
  /// @param interval between two times in ISO 8601, `PT1H`, perhaps behind the time that it counts
  ///   from, `2026-01-31T09:00:00@Europe/Berlin/P1M`; or a cron expression; empty if it fires once
  /// @param regularAtMs the time of a cycle in whose place it is due; 0 unless it was moved
  public record Start(
      int element, long dueAtMs, int repetitions, String interval, long regularAtMs) {
    /// One that was not moved.
    public Start(int element, long dueAtMs, int repetitions, String interval) {
      this(element, dueAtMs, repetitions, interval, 0);
    }

    /// The same at another time. A cycle keeps its later times.
    Start movedTo(long atMs) {
      return new Start(element, atMs, repetitions, interval, interval.isEmpty() ? 0 : rhythmAtMs());
    }

    /// The time from which the next one of a cycle counts.
    long rhythmAtMs() {
      return regularAtMs == 0 ? dueAtMs : regularAtMs;
    }
  }
}
