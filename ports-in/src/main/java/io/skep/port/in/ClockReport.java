package io.skep.port.in;

import java.util.Map;

/// The state of a broker's clock.
///
/// @param offsetMs how far the system clock is ahead of the time that the broker uses; negative if
///   it is behind
/// @param problem for operators; empty if the clock is right
/// @param aheadMs by the id of each partition that the broker leads: how far the partition's time
///   is ahead of the broker's, 0 or more
public record ClockReport(long offsetMs, String problem, Map<Integer, Long> aheadMs) {
  /// The report of a process that does not check its clock.
  public static final ClockReport NONE = new ClockReport(0, "", Map.of());
}
