package io.skep.domain.engine.process.timer;

/// A new date for a timer. Its components follow the compatibility rules of
/// [io.skep.domain.encoding.RecordForm].
///
/// @param dueAtMs epoch milliseconds; 0 to start from the timer's current date
/// @param shiftMs added to that date; negative for earlier
public record TimerChange(long dueAtMs, long shiftMs) {
  /// Leaves the date as it is.
  public static final TimerChange NONE = new TimerChange(0, 0);

  /// The end of the year 9999, epoch milliseconds.
  public static final long LATEST_MS = 253_402_300_799_999L;

  /// Moves a timer to a date, in epoch milliseconds from 1.
  public static TimerChange to(long dueAtMs) {
    return new TimerChange(dueAtMs, 0);
  }

  /// Shifts a timer by a number of milliseconds.
  public static TimerChange by(long shiftMs) {
    return new TimerChange(0, shiftMs);
  }

  /// The new date of a timer; 0 if that is not between 1970 and [#LATEST_MS].
  long from(long formerAtMs) {
    try {
      long atMs = Math.addExact(dueAtMs == 0 ? formerAtMs : dueAtMs, shiftMs);
      return atMs > 0 && atMs <= LATEST_MS ? atMs : 0;
    } catch (ArithmeticException _) {
      return 0;
    }
  }
}
