package io.skep.partition.time;

/// Another broker's clocks. Times are offsets in milliseconds from this broker's monotonic clock,
/// so they stay valid while time passes and while this broker's system clock jumps.
///
/// @param system its system clock
/// @param trusted the time that it uses
/// @param isConfirmed whether a majority of the brokers has confirmed that time
record PeerClock(int nodeId, long system, long trusted, boolean isConfirmed) {
  /// An unconfirmed time may be a copy of another broker's, which must not count twice.
  long vote() {
    return isConfirmed ? trusted : system;
  }
}
