package io.skep.domain.engine.kernel.store;

import io.skep.domain.limit.Footprint;

/// Tracks the stored sizes of large instances and messages, so that a broker can avoid loading too
/// many at once. The sizes are estimates that differ between replicas, and are not replicated
/// state.
public final class LargeAggregates {
  private LongMap bytesByKey = new LongMap(0);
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

  void loaded(int bytes) {
    if (bytes >= Footprint.ORDINARY_BYTES) loadedBytes += bytes;
  }

  void stored(long key, Aggregate.Kind kind, int bytes) {
    forget(key);
    if (bytes < Footprint.ORDINARY_BYTES || kind.isDefinition()) return;
    bytesByKey.put(key, bytes);
    totalBytes += bytes;
    largestBytes = Math.max(largestBytes, bytes);
  }

  void forget(long key) {
    long bytes = totalBytes == 0 ? 0 : bytesByKey.get(key);
    if (bytes == 0) return;
    bytesByKey.remove(key);
    totalBytes -= bytes;
    if (totalBytes == 0) largestBytes = 0;
  }

  void clear() {
    bytesByKey = new LongMap(0);
    totalBytes = 0;
    largestBytes = 0;
  }
}
