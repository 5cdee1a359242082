package io.skep.domain.engine.kernel.store;

import io.skep.domain.limit.Footprint;

/// The stored sizes of large instances and messages, so that a broker can keep too many of them
/// from being loaded at once. An estimate that differs between replicas, and no part of the state.
public final class LargeAggregates {
  private LongMap bytesByKey = new LongMap(0);
  private long totalBytes;
  private long largestBytes;
  private long loadedBytes;

  LargeAggregates() {}

  /// Of all that are stored, in memory or not.
  public long totalBytes() {
    return totalBytes;
  }

  /// Of the largest that was stored since there were none.
  public long largestBytes() {
    return largestBytes;
  }

  /// The bytes of those that were loaded since the last call, definitions included.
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
