package io.skep.domain.cluster;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Assigns correlation keys and business IDs to slots, and slots to partitions.
///
/// The assignment depends only on two partition counts, so no table is stored. With the initial
/// partitions, it is that of [Routing#ofCorrelationKey]. Each further partition takes an equal
/// share from all the others, and no other slot moves. Logs depend on these functions: they must
/// never change.
///
/// @param initialPartitions how many partitions the cluster was created with, 1 or more
@NullMarked
public record Slots(int initialPartitions) {
  private static final int LEAST_COUNT = 65_536;
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  /// How many slots there are: the same number for each initial partition.
  public int count() {
    return Math.ceilDiv(LEAST_COUNT, initialPartitions) * initialPartitions;
  }

  /// The slot of a correlation key or business ID, 1 to [#count].
  public int of(String key) {
    int hash = Routing.hash(key);
    int share = (int) ((mixed(hash) >>> 1) % (count() / initialPartitions));
    return share * initialPartitions + Math.abs(hash % initialPartitions) + 1;
  }

  /// The partition that owns a slot. This is the jump consistent hash of Lamping and Veach, which
  /// begins at the initial partitions.
  ///
  /// @param partitionCount how many partitions share the slots, at least the initial ones
  public int owner(int slot, int partitionCount) {
    int owner = (slot - 1) % initialPartitions + 1;
    long random = mixed(slot);
    for (long count = initialPartitions; count < partitionCount; ) {
      random += GOLDEN_RATIO;
      count = (count << 31) / ((mixed(random) >>> 33) + 1) + 1;
      if (count <= partitionCount) owner = (int) count;
    }
    return owner;
  }

  /// How many slots each partition owns, in the order of the partition IDs.
  ///
  /// @param partitionCount as in [#owner]
  public List<Integer> shares(int partitionCount) {
    int[] shares = new int[partitionCount];
    for (int slot = count(); slot >= 1; slot--) shares[owner(slot, partitionCount) - 1]++;
    return Arrays.stream(shares).boxed().toList();
  }

  /// The finalizer of SplitMix64.
  private static long mixed(long value) {
    long bits = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
    bits = (bits ^ bits >>> 27) * 0x94d049bb133111ebL;
    return bits ^ bits >>> 31;
  }
}
