package io.skep.partition.usage;

import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.process.queue.ProcessName;

/// What one process takes of a partition, as its leader has measured since it began to lead.
///
/// @param instances the number of running instances
/// @param elements the number of active elements within them
/// @param weightBytes the [Weight] of both
/// @param nanos the engine's time in total
/// @param variableBytes the variables written in total
/// @param recentNanos the engine's time, of which half is forgotten each second
/// @param growth the increase of its [#size], of which half is forgotten in ten seconds; negative
///   if the process shrinks
/// @param backgroundGrowth the part of that growth that came from its queue or its timers
/// @param atNanos the time to which the last three refer, by the monotonic clock
public record ProcessUsage(
    ProcessName process,
    long instances,
    long elements,
    long weightBytes,
    long nanos,
    long variableBytes,
    double recentNanos,
    double growth,
    double backgroundGrowth,
    long atNanos) {
  private static final double TIME_HALF_LIFE_NANOS = 1e9;
  private static final double GROWTH_HALF_LIFE_NANOS = 10e9;

  /// The share of its time that the engine has recently spent on this process, 0 to about 1.
  public double timeShare() {
    return recentNanos * StrictMath.log(2) / TIME_HALF_LIFE_NANOS;
  }

  /// The number of instances and elements, or the kilobytes that their values take if that is more.
  /// An ordinary element takes about one kilobyte.
  public long size() {
    return sizeOf(instances + elements, weightBytes);
  }

  static long sizeOf(long count, long weightBytes) {
    return Math.max(count, weightBytes / Weight.of(1_000));
  }

  /// The same at a later time, without further work.
  ProcessUsage at(long nowNanos) {
    double kept = Math.pow(0.5, (nowNanos - atNanos) / GROWTH_HALF_LIFE_NANOS);
    return new ProcessUsage(
        process,
        instances,
        elements,
        weightBytes,
        nanos,
        variableBytes,
        recentNanos * Math.pow(0.5, (nowNanos - atNanos) / TIME_HALF_LIFE_NANOS),
        growth * kept,
        backgroundGrowth * kept,
        nowNanos);
  }
}
