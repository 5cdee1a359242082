package io.skep.domain.engine.admin.clock;

/// The relation between the engine's clock and the system clock.
///
/// @param isPinned whether time stands still
/// @param ms if it does, the time, epoch milliseconds; otherwise how far it is ahead of the
///   machines', which may be negative
public record ClockSetting(boolean isPinned, long ms) {
  /// The machines' time.
  public static final ClockSetting MACHINE = new ClockSetting(false, 0);

  public boolean isMoved() {
    return isPinned || ms != 0;
  }

  /// The time of processes when machines have a time.
  public long at(long machineMs) {
    return isPinned ? ms : machineMs + ms;
  }

  /// When machines have the time at which processes have another.
  ///
  /// @return [Long#MIN_VALUE] if that is over, [Long#MAX_VALUE] if it never comes
  public long machineMsAt(long atMs) {
    if (atMs == Long.MAX_VALUE) return atMs;
    if (isPinned) return atMs <= ms ? Long.MIN_VALUE : Long.MAX_VALUE;
    return atMs - ms;
  }

  /// The time moved on by a span, or back if that is negative.
  public ClockSetting plus(long spanMs) {
    return new ClockSetting(isPinned, Math.addExact(ms, spanMs));
  }
}
