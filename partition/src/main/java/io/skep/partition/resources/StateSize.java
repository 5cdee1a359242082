package io.skep.partition.resources;

import io.skep.port.out.HeapMemory;

/// Estimates the heap that state takes, as opposed to large commands under way. Thread-safe.
///
/// A collection during a large command counts its trees and copies, and an idle broker has no
/// further one for a minute. So where that figure would decide a refusal, a full collection is
/// asked for once the large commands are gone.
public final class StateSize {
  private static final long MB = 1 << 20;

  /// For ordinary commands and the collector.
  private static final long SPARE_BYTES = 4 * MB;

  /// Commands of less than this part of the heap are not held against the state.
  private static final int LARGE_PART = 16;

  /// A state that is too large stays so: its clients' retries must not stop the broker each second.
  private static final int LOOKS_BETWEEN_COLLECTIONS = 3;

  /// While a small heap is too full for new instances, it is collected after so many looks.
  static final int LOOKS_WHILE_REFUSING = 10;

  /// Up to this size the garbage of one expression can make a heap look full, and a full collection
  /// is short.
  private static final long SMALL_HEAP_BYTES = 400 * MB;

  private final HeapMemory heap;

  /// What large commands may have taken at the latest collection.
  private long passingBytes;

  private long measuredBytes;

  /// An estimate of what deployments have added since the last full collection.
  private long deployedBytes;

  private boolean hasRefused;

  /// Whether a full collection has found too much, and no look has found less since.
  private boolean isKnownFull;

  private int looksUntilCollection;

  /// How many looks have refused instances since the last full collection.
  private int refusingLooks;

  StateSize(HeapMemory heap) {
    this.heap = heap;
  }

  /// To be called regularly, by one thread.
  ///
  /// @param peakBytes the most that large commands have taken since the last look
  /// @param mostBytes beyond which the state is too large
  /// @return the bytes of the state
  long look(long peakBytes, long mostBytes) {
    boolean collects = wantsCollection(peakBytes, mostBytes);
    if (collects) heap.collect();
    return measure(collects, peakBytes, mostBytes);
  }

  /// To be called before a look while no instances are created. What has left the heap since counts
  /// until a full collection, and a broker that refuses makes too little garbage to have one.
  synchronized void refusing() {
    if (heap.maxBytes() <= SMALL_HEAP_BYTES) refusingLooks++;
  }

  private synchronized boolean wantsCollection(long peakBytes, long mostBytes) {
    looksUntilCollection = Math.max(0, looksUntilCollection - 1);
    boolean mayBeGarbage =
        passingBytes > 0 || (heap.maxBytes() <= SMALL_HEAP_BYTES && !isKnownFull);
    boolean isInDoubt =
        hasRefused
            || refusingLooks >= LOOKS_WHILE_REFUSING
            || (mayBeGarbage && heap.usedBytes() > mostBytes);
    return isInDoubt && peakBytes == 0 && looksUntilCollection == 0;
  }

  private synchronized long measure(boolean isExact, long peakBytes, long mostBytes) {
    long used = heap.usedBytes();
    isKnownFull = used > mostBytes && (isExact || isKnownFull);
    if (isExact) {
      measuredBytes = 0;
      deployedBytes = 0;
      hasRefused = false;
      refusingLooks = 0;
      looksUntilCollection = LOOKS_BETWEEN_COLLECTIONS;
    }
    if (isExact || used <= mostBytes / 2) passingBytes = 0;
    passingBytes = Math.max(passingBytes, peakBytes);
    measuredBytes = Math.max(measuredBytes, used - passingBytes);
    return used - passingBytes;
  }

  /// Whether a large command was refused since the last full collection.
  synchronized boolean hasRefused() {
    return hasRefused;
  }

  /// Definitions have come that stay in memory until they are evicted.
  public synchronized void deployed(long bytes) {
    deployedBytes += bytes;
  }

  /// Why a command of this footprint does not fit beside the state; `null` if it does.
  public String refusal(long footprint) {
    return footprint == 0 || footprint < heap.maxBytes() / LARGE_PART ? null : ofLarge(footprint);
  }

  private synchronized String ofLarge(long footprint) {
    long state = measuredBytes + deployedBytes;
    if (state + footprint + SPARE_BYTES <= heap.maxBytes()) return null;
    hasRefused = true;
    return "Expected about %d MB of heap for a large command, but the state takes about %d of %d MB: try again later, or increase SKEP_MEMORY"
        .formatted(footprint / MB, state / MB, heap.maxBytes() / MB);
  }
}
