package io.skep.domain.engine.admin.clock;

/// The relation between the engine's clock, which processes see, and the system clock: either a
/// fixed time or an offset.
///
/// @param isPinned whether the engine's clock is stopped
/// @param ms the pinned time in epoch milliseconds; if not pinned, the offset from the system
///   clock, which may be negative
public record ClockSetting(boolean isPinned, long ms) {
  /// The engine's clock equals the system clock.
  public static final ClockSetting MACHINE = new ClockSetting(false, 0);

  public boolean isMoved() {
    return isPinned || ms != 0;
  }

  /// Converts a system time to the engine's time.
  public long at(long machineMs) {
    return isPinned ? ms : machineMs + ms;
  }

  /// Returns the system time at which the engine's clock reaches `atMs`.
  ///
  /// @return [Long#MIN_VALUE] if a pinned clock has reached it, [Long#MAX_VALUE] if it never will
  public long machineMsAt(long atMs) {
    if (atMs == Long.MAX_VALUE) return atMs;
    if (isPinned) return atMs <= ms ? Long.MIN_VALUE : Long.MAX_VALUE;
    return atMs - ms;
  }

  /// Returns a setting that is moved forward by a duration, or backward if it is negative.
  public ClockSetting plus(long spanMs) {
    return new ClockSetting(isPinned, Math.addExact(ms, spanMs));
  }
}
