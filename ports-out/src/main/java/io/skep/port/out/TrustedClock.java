package io.skep.port.out;

/// A broker's clock, guarded against a wrong system time. [#nowMs] returns the system time, except
/// while the system clock has just jumped or differs from the other brokers' clocks.
public interface TrustedClock extends Clock {
  /// The time to use for deleting expired data. It is never later than [#nowMs], and follows a jump
  /// or a long downtime only minutes later.
  ///
  /// @return epoch milliseconds; 0 after a start, until the clock has been checked
  long settledMs();
}
