package io.skep.partition.time;

import io.skep.port.in.ClockReport;
import io.skep.port.in.NodeStatus.Check;
import java.util.StringJoiner;
import java.util.stream.Stream;

/// What `/health` says about a broker's clock.
public final class ClockChecks {
  /// A partition makes up for a smaller difference by itself within about an hour.
  private static final long AHEAD_MS = 60_000;

  private ClockChecks() {}

  /// No check if all is well. A partition whose time is ahead is only a detail: it serves requests,
  /// and every leader would report the same.
  public static Stream<Check> of(ClockReport report) {
    Stream.Builder<Check> checks = Stream.builder();
    if (!report.problem().isEmpty()) checks.add(new Check("clock", false, report.problem()));
    var ahead = new StringJoiner(", ", "", ": if the clock is right, run skep cluster reset-time");
    ahead.setEmptyValue("");
    report
        .aheadMs()
        .forEach(
            (partitionId, ms) -> {
              if (ms > AHEAD_MS)
                ahead.add(
                    "the time of partition %d is %s ahead of the clock"
                        .formatted(partitionId, GuardedClock.span(ms)));
            });
    if (ahead.length() > 0) checks.add(new Check("partitionTime", true, ahead.toString()));
    return checks.build();
  }
}
