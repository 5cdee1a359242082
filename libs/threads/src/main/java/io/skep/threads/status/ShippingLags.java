package io.skep.threads.status;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/// Tracks how far log shipping lags behind on the partitions that this broker leads. Never blocks.
@Singleton
public final class ShippingLags {
  private static final int MAX_PROBLEMS = 3;

  private final Map<Integer, Lag> byPartition = new ConcurrentSkipListMap<>();

  /// The status of one partition's log shipping.
  public interface Lag {
    /// How many milliseconds of committed work a restore would lose at most.
    long lagMs();

    /// What is wrong, for operators; empty if nothing is.
    String problem();
  }

  @Inject
  public ShippingLags() {}

  /// Registers a partition when this broker becomes its leader.
  public void add(int partitionId, Lag lag) {
    byPartition.put(partitionId, lag);
  }

  /// Unregisters a partition when that leadership ends.
  public void remove(int partitionId, Lag lag) {
    byPartition.remove(partitionId, lag);
  }

  /// The highest [Lag#lagMs], 0 if nothing is being shipped.
  public long highestMs() {
    return byPartition.values().stream().mapToLong(Lag::lagMs).max().orElse(0);
  }

  /// The problems of the first few partitions, empty if there are none.
  public String problem() {
    return byPartition.values().stream()
        .map(Lag::problem)
        .filter(problem -> !problem.isEmpty())
        .limit(MAX_PROBLEMS)
        .collect(Collectors.joining("; "));
  }
}
