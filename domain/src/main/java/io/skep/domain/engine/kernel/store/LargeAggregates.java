package io.skep.domain.engine.kernel.store;

import io.skep.domain.limit.Footprint;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.agrona.collections.LongHashSet;

/// Tracks the stored sizes of large instances and messages, so that a broker can avoid loading too
/// many at once. The sizes are estimates that differ between replicas, and are not replicated
/// state.
public final class LargeAggregates {
  /// From this stored size on, an aggregate takes megabytes in memory.
  private static final int HUGE_BYTES = 256 << 10;

  private LongMap bytesByKey = new LongMap(0);
  private final LongHashSet hugeKeys = new LongHashSet();
  private final Set<String> jobTypes = new LinkedHashSet<>();
  private int changes;
  private long totalBytes;
  private long largestBytes;
  private long loadedBytes;

  LargeAggregates() {}

  /// The total size of all stored large aggregates, in memory or not.
  public long totalBytes() {
    return totalBytes;
  }

  /// The size of the largest aggregate that was stored since [#totalBytes] was last 0.
  public long largestBytes() {
    return largestBytes;
  }

  /// Returns the bytes of the large aggregates loaded since the last call, including definitions.
  public long takeLoadedBytes() {
    long bytes = loadedBytes;
    loadedBytes = 0;
    return bytes;
  }

  /// The keys of the stored aggregates of 256 KiB or more, ascending.
  public long[] hugeKeys() {
    return hugeKeys.stream().mapToLong(Long::longValue).sorted().toArray();
  }

  /// A copy of the types of the jobs in large instances, since [#totalBytes] was last 0.
  public List<String> jobTypes() {
    return List.copyOf(jobTypes);
  }

  /// A number that changes with [#hugeKeys] and [#jobTypes].
  public int changes() {
    return changes;
  }

  /// Notes a job of an instance that is being stored or restored.
  public void noteJob(long processInstanceKey, String type) {
    if (totalBytes > 0 && bytesByKey.get(processInstanceKey) > 0 && jobTypes.add(type)) changes++;
  }

  void loaded(int bytes) {
    if (bytes >= Footprint.ORDINARY_BYTES) loadedBytes += bytes;
  }

  void stored(long key, Aggregate.Kind kind, int bytes) {
    forget(key);
    if (bytes < Footprint.ORDINARY_BYTES || kind.isDefinition()) return;
    bytesByKey.put(key, bytes);
    totalBytes += bytes;
    if (bytes >= HUGE_BYTES && hugeKeys.add(key)) changes++;
    largestBytes = Math.max(largestBytes, bytes);
  }

  void forget(long key) {
    long bytes = totalBytes == 0 ? 0 : bytesByKey.get(key);
    if (bytes == 0) return;
    bytesByKey.remove(key);
    totalBytes -= bytes;
    if (hugeKeys.remove(key)) changes++;
    if (totalBytes > 0) return;
    largestBytes = 0;
    jobTypes.clear();
  }

  void clear() {
    bytesByKey = new LongMap(0);
    hugeKeys.clear();
    jobTypes.clear();
    changes++;
    totalBytes = 0;
    largestBytes = 0;
  }
}
