package io.skep.domain.cluster.layout;

/// Limits the steps of a [ClusterChange] that run at the same time.
///
/// @param total how many partitions may change their replicas at once, 1 or more
/// @param perBroker for how many of these partitions one broker may send or receive a replica, 1 or
///   more
public record StepLimits(int total, int perBroker) {
  /// One step at a time, in the order of the plan. Brokers of every release can read such layouts.
  public static final StepLimits SEQUENTIAL = new StepLimits(1, 1);

  public static final StepLimits DEFAULT = new StepLimits(16, 4);

  /// @throws IllegalArgumentException if a limit is below 1
  public StepLimits {
    if (total < 1 || perBroker < 1)
      throw new IllegalArgumentException(
          "Expected step limits of 1 or more, but they are %d and %d".formatted(total, perBroker));
  }

  boolean isSequential() {
    return total == 1;
  }
}
