package io.skep.partition.resources;

import io.skep.port.out.HeapMemory;

/// Estimates how much heap the broker's state takes, excluding large commands in flight, so that
/// [HeapRoom] can decide what to refuse. Thread-safe.
///
/// A garbage collection during a large command also counts the command's trees and copies, and an
/// idle broker may not collect again for a minute. If such a measurement would cause a refusal,
/// this class requests a full collection once the large commands are done. No limit starts to
/// refuse work without a full collection, so garbage does not count as used heap.
public final class StateSize {
  private static final long MB = 1 << 20;

  /// Reserved for ordinary commands and the garbage collector.
  private static final long SPARE_BYTES = 4 * MB;

  /// Commands smaller than the heap divided by this number are not checked against the state's
  /// size.
  private static final int LARGE_PART = 16;

  /// If the state is really too large, client retries must not cause a full collection every
  /// second.
  private static final int LOOKS_BETWEEN_COLLECTIONS = 3;

  /// A small heap that refuses or holds work is collected after this many checks.
  static final int LOOKS_WHILE_REFUSING = 10;

  /// Up to this size the garbage of one expression can make a heap look full, and a full collection
  /// is short.
  private static final long SMALL_HEAP_BYTES = 400 * MB;

  private static final int MAX_COST = 6;

  private final HeapMemory heap;

  /// What large commands may have taken at the latest collection.
  private long passingBytes;

  private long measuredBytes;

  /// An estimate of what deployments have added since the last full collection.
  private long deployedBytes;

  private boolean hasRefused;

  /// Whether the heap was over the limit after a full collection, and at every check since.
  private boolean isKnownFull;

  private int looksUntilCollection;

  /// Keeps a large heap whose garbage often looks like a shortage from being collected constantly.
  private int looksAfterFalseAlarm;

  private boolean isConfirmed;

  /// The number of checks since the last full collection at which work was refused or held.
  private int refusingLooks;

  StateSize(HeapMemory heap) {
    this.heap = heap;
  }

  /// Measures the state, after a full collection if necessary. Call it regularly, from one thread.
  ///
  /// @param peakBytes the most that large commands have taken since the last call
  /// @param mostBytes the size beyond which the state is too large
  /// @param closingBytes the size beyond which this check would start refusals
  /// @return the size of the state in bytes
  long look(long peakBytes, long mostBytes, long closingBytes) {
    boolean collects = wantsCollection(peakBytes, mostBytes, closingBytes);
    if (collects) heap.collect();
    return measure(collects, peakBytes, mostBytes);
  }

  /// Whether the last [#look] has collected all garbage first.
  synchronized boolean isConfirmed() {
    return isConfirmed;
  }

  /// Call this before [#look] while work is refused or held. Freed memory counts as used until a
  /// full collection, and such a broker creates too little garbage to trigger one.
  synchronized void refusing() {
    refusingLooks++;
  }

  private synchronized boolean wantsCollection(long peakBytes, long mostBytes, long closingBytes) {
    looksUntilCollection = Math.max(0, looksUntilCollection - 1);
    looksAfterFalseAlarm = Math.max(0, looksAfterFalseAlarm - 1);
    // Large commands may never pause, so the check that would start refusals does not wait for
    // that.
    if (heap.usedBytes() > closingBytes) return looksAfterFalseAlarm == 0;
    boolean mayBeGarbage = passingBytes > 0 || (cost() == 1 && !isKnownFull);
    boolean isInDoubt =
        hasRefused
            || refusingLooks >= LOOKS_WHILE_REFUSING * cost()
            || (mayBeGarbage && heap.usedBytes() > mostBytes);
    return isInDoubt && peakBytes == 0 && looksUntilCollection == 0;
  }

  /// How many times longer a full collection takes than in a small heap: 1 to 6.
  private int cost() {
    return Math.clamp(Math.ceilDiv(heap.maxBytes(), SMALL_HEAP_BYTES), 1, MAX_COST);
  }

  private synchronized long measure(boolean hasCollected, long peakBytes, long mostBytes) {
    long used = heap.usedBytes();
    boolean isExact = hasCollected && peakBytes == 0;
    isConfirmed = hasCollected;
    if (hasCollected && used <= mostBytes) looksAfterFalseAlarm = HeapRoom.LOOKS * (cost() - 1);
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

  /// Adds the size of newly deployed definitions, which stay in memory until they are evicted.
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
