package io.skep.gateway.statistics;

import static java.util.Objects.requireNonNull;

import io.skep.domain.search.Tally;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;

/// Numbers of instances for each of the [StartBins]. Immutable.
final class BinCounts {
  static final BinCounts NONE = new BinCounts(new long[0]);

  private final long[] counts;

  private BinCounts(long[] counts) {
    this.counts = counts;
  }

  /// @param groups of a tally with these bins and their condition
  static BinCounts of(StartBins bins, List<Tally.Group> groups) {
    long[] counts = new long[bins.size()];
    for (Tally.Group group : groups)
      counts[bins.indexOf(requireNonNull(group.bin()))] += group.count();
    return new BinCounts(counts);
  }

  private static BinCounts of(int size, IntToLongFunction count) {
    long[] counts = new long[size];
    Arrays.setAll(counts, count);
    return new BinCounts(counts);
  }

  long at(int bin) {
    return bin < counts.length ? counts[bin] : 0;
  }

  long total() {
    return Arrays.stream(counts).sum();
  }

  /// The difference, which is never below 0.
  BinCounts minus(BinCounts other) {
    return of(counts.length, bin -> Math.max(0, at(bin) - other.at(bin)));
  }

  /// Keeps this many bins, from the first.
  BinCounts first(int bins) {
    return new BinCounts(Arrays.copyOf(counts, bins));
  }
}
