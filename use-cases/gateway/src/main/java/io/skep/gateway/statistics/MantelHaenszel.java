package io.skep.gateway.statistics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The one-sided exact Cochran-Mantel-Haenszel test, which is Fisher's exact test for one stratum.
/// If two groups do not differ, the first group's hits in each stratum are hypergeometric, and the
/// test compares their sum with the observed one.
final class MantelHaenszel {
  /// Above this variance, the normal distribution is close enough, and far cheaper.
  private static final double MAX_EXACT_VARIANCE = 400;

  /// Probabilities below this are dropped, to keep the distributions short.
  private static final double NEGLIGIBLE = 1e-14;

  private final List<Table> tables = new ArrayList<>();
  private long observed;

  /// @param drawn the instances of the first group
  /// @param hits of both groups
  /// @param all the instances of both groups
  private record Table(long drawn, long hits, long all) {
    double mean() {
      return (double) drawn * hits / all;
    }

    double variance() {
      return mean() * (all - hits) / all * (all - drawn) / (all - 1);
    }

    /// The probability of `k + 1` hits divided by that of `k`.
    double ratio(long k) {
      return (double) (hits - k) * (drawn - k) / (k + 1) / (all - hits - drawn + k + 1);
    }

    Distribution distribution() {
      long mode = (long) ((drawn + 1.0) * (hits + 1) / (all + 2));
      long lowest = mode;
      double weight = 1;
      while (lowest > Math.max(0, drawn + hits - all) && weight > NEGLIGIBLE)
        weight /= ratio(--lowest);
      var weights = new ArrayList<Double>(List.of(weight));
      for (long k = lowest; k < Math.min(drawn, hits) && (k < mode || weight > NEGLIGIBLE); k++) {
        weight *= ratio(k);
        weights.add(weight);
      }
      double sum = weights.stream().mapToDouble(each -> each).sum();
      return new Distribution(lowest, weights.stream().mapToDouble(each -> each / sum).toArray());
    }
  }

  /// The probabilities of consecutive numbers of hits.
  private static final class Distribution {
    private final long lowest;
    private final double[] chances;

    Distribution(long lowest, double[] chances) {
      this.lowest = lowest;
      this.chances = chances;
    }

    Distribution plus(Distribution other) {
      double[] sum = new double[chances.length + other.chances.length - 1];
      for (int i = 0; i < chances.length; i++)
        for (int j = 0; j < other.chances.length; j++) sum[i + j] += chances[i] * other.chances[j];
      int from = 0;
      int to = sum.length;
      while (sum[from] < NEGLIGIBLE) from++;
      while (sum[to - 1] < NEGLIGIBLE) to--;
      return new Distribution(lowest + other.lowest + from, Arrays.copyOfRange(sum, from, to));
    }

    double atLeast(long hits) {
      return Arrays.stream(chances).skip(Math.max(0, hits - lowest)).sum();
    }
  }

  /// Adds a stratum. A group has at most as many hits as instances.
  void add(long firstHits, long firstInstances, long secondHits, long secondInstances) {
    var table = new Table(firstInstances, firstHits + secondHits, firstInstances + secondInstances);
    boolean isCertain = table.hits() == 0 || table.hits() == table.all();
    if (firstInstances == 0 || secondInstances == 0 || isCertain) return;
    observed += firstHits;
    tables.add(table);
  }

  /// The probability, from 0 to 1, of at least the first group's hits if the groups do not differ.
  double chance() {
    double variance = tables.stream().mapToDouble(Table::variance).sum();
    if (variance > MAX_EXACT_VARIANCE) {
      double mean = tables.stream().mapToDouble(Table::mean).sum();
      return normalTail((observed - 0.5 - mean) / Math.sqrt(variance));
    }
    var sum = new Distribution(0, new double[] {1});
    for (Table table : tables) sum = sum.plus(table.distribution());
    return sum.atLeast(observed);
  }

  /// An upper bound of the probability above `z`, which is within 1 % of it from 2 on.
  private static double normalTail(double z) {
    if (z < 0) return 1;
    double density = Math.exp(-z * z / 2) / Math.sqrt(2 * Math.PI);
    return 4 * density / (3 * z + Math.sqrt(z * z + 8));
  }
}
