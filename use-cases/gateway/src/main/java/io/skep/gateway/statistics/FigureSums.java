package io.skep.gateway.statistics;

import io.skep.port.in.query.TimeStatistics.Figures;
import io.skep.port.in.query.TimeStatistics.Percentiles;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Adds groups up to [Figures]. Percentiles cannot be added, so they are read from the summed
/// histogram at the end.
final class FigureSums {
  /// Counts by the lowest value of their bin, in milliseconds.
  private final TreeMap<Long, Long> histogram = new TreeMap<>();

  private long completed;
  private long canceled;
  private long active;
  private long incidents;

  /// @param binMs the histogram bin of their duration, `null` if their start is not known
  void addEnded(boolean isCompleted, @Nullable Long binMs, long count) {
    if (isCompleted) completed += count;
    else canceled += count;
    if (isCompleted && binMs != null) histogram.merge(binMs, count, Long::sum);
  }

  void addActive(long count) {
    active += count;
  }

  void addIncidents(long count) {
    incidents += count;
  }

  Figures figures() {
    Percentiles duration =
        histogram.isEmpty()
            ? null
            : new Percentiles(percentile(50), percentile(95), histogram.lastKey());
    return new Figures(completed, canceled, active, incidents, duration);
  }

  /// The lowest value of the bin at a percentile of the completed instances, in milliseconds. There
  /// must be at least one.
  long percentile(int percent) {
    long total = histogram.values().stream().mapToLong(Long::longValue).sum();
    long left = Math.ceilDiv(total * percent, 100);
    for (Map.Entry<Long, Long> bin : histogram.entrySet()) {
      left -= bin.getValue();
      if (left <= 0) return bin.getKey();
    }
    return histogram.lastKey();
  }
}
