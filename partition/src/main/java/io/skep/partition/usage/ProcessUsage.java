package io.skep.partition.usage;

import io.skep.domain.engine.process.queue.ProcessName;

/// What one process takes of a partition, as its leader has measured since it began to lead.
///
/// @param instances the number of running instances
/// @param elements the number of active elements within them
/// @param nanos the engine's time in total
/// @param variableBytes the variables written in total
/// @param recentNanos the engine's time, of which half is forgotten each second
/// @param growth the instances and elements added, of which half is forgotten in ten seconds;
///   negative if the process shrinks
/// @param backgroundGrowth the part of that growth that came from its queue or its timers
/// @param atNanos the time to which the last three refer, by the monotonic clock
public record ProcessUsage(
    ProcessName process,
    long instances,
    long elements,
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

  /// The number of instances and elements.
  public long size() {
    return instances + elements;
  }

  /// The same at a later time, without further work.
  ProcessUsage at(long nowNanos) {
    double kept = Math.pow(0.5, (nowNanos - atNanos) / GROWTH_HALF_LIFE_NANOS);
    return new ProcessUsage(
        process,
        instances,
        elements,
        nanos,
        variableBytes,
        recentNanos * Math.pow(0.5, (nowNanos - atNanos) / TIME_HALF_LIFE_NANOS),
        growth * kept,
        backgroundGrowth * kept,
        nowNanos);
  }
}
