package io.skep.partition.backup;

import io.skep.domain.engine.Engine;
import io.skep.partition.leader.LeaderDuty;
import io.skep.port.in.DiskRoom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Ships a partition's committed log to the backup store while this broker leads it. It reads the
/// log's files on a thread of its own, so the store never holds up the partition (ADR 81).
public final class LogShipper implements LeaderDuty {
  private static final long RETRY_MS = 1_000;

  /// How long a closing replica waits for its last entries to be shipped.
  private static final long FLUSH_MS = 3_000;

  /// With a greater lag an erasure no longer waits for the log to be shipped.
  private static final long ERASURE_LAG_MS = 30_000;

  private final ShippingParts parts;
  private final DiskRoom disk;
  private final Semaphore wakeUps = new Semaphore(0);

  /// `null` unless this broker leads.
  private volatile @Nullable Shipment shipment;

  private final AtomicReference<@Nullable CountDownLatch> flush = new AtomicReference<>();
  private volatile boolean isHolding;

  /// Guarded by this. A thread that is blocked on the store is reused, so threads do not pile up.
  private boolean hasThread;

  public LogShipper(ShippingParts parts, DiskRoom disk) {
    this.parts = parts;
    this.disk = disk;
  }

  public LogNotes notes() {
    return parts.notes();
  }

  @Override
  public void prepare(Engine engine) {
    // The notes have begun unless no entry was applied after the snapshot.
    parts.notes().begin(engine, parts.replica().log().progress().snapshotIndex());
  }

  @Override
  public synchronized void start(Engine engine) {
    var begun = new Shipment(parts);
    shipment = begun;
    parts.backup().lags().add(parts.partitionId(), begun);
    if (hasThread) wakeUps.release();
    else parts.scheduler().runBlocking("log-shipping-" + parts.partitionId(), this::run);
    hasThread = true;
  }

  @Override
  public synchronized void stop() {
    Shipment ended = shipment;
    if (ended == null) return;
    shipment = null;
    parts.backup().lags().remove(parts.partitionId(), ended);
    wakeUps.release();
  }

  /// Ships what is committed without waiting for the interval.
  public void wake() {
    wakeUps.release();
  }

  /// Waits a few seconds at most until all that is committed is shipped.
  public void flush() {
    if (shipment == null) return;
    var done = new CountDownLatch(1);
    flush.set(done);
    wake();
    try {
      var _ = done.await(FLUSH_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try {
      for (Shipment current; (current = currentOrEnd()) != null; ) {
        var _ = wakeUps.tryAcquire(round(current), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized @Nullable Shipment currentOrEnd() {
    wakeUps.drainPermits();
    hasThread = shipment != null;
    return shipment;
  }

  /// @return nanoseconds until the next round
  @SuppressWarnings("ReferenceEquality") // each leadership has its own object
  private long round(Shipment current) {
    long startNanos = parts.clock().nanoTime();
    CountDownLatch flushed = flush.getAndSet(null);
    boolean isShipped = current.ship(flushed != null, () -> shipment == current);
    if (flushed != null) flushed.countDown();
    long intervalMs = parts.backup().intervalMs();
    long pauseMs = isShipped ? intervalMs : Math.min(intervalMs, RETRY_MS);
    return TimeUnit.MILLISECONDS.toNanos(pauseMs) - (parts.clock().nanoTime() - startNanos);
  }

  /// See [io.skep.port.out.Replica#droppableIndex]. Retains the unshipped log within limits: a gap
  /// in the shipped log is better than a full disk, or than keeping erased personal data.
  public long droppableIndex() {
    Shipment current = shipment;
    isHolding =
        current != null
            && disk.isEnoughToProcess()
            && current.unshippedBytes() <= parts.backup().heldBytes()
            && (current.lagMs() <= ERASURE_LAG_MS || !parts.replica().log().keepsErased());
    // The last shipped entry stays: it shows that the store has this log and no other.
    return current != null && isHolding ? Math.max(-1, current.shippedIndex() - 1) : Long.MAX_VALUE;
  }

  /// Whether a checkpoint should compact the log that was kept for the store, as the disk is full.
  public boolean wantsCheckpoint() {
    return isHolding && !disk.isEnoughToProcess();
  }
}
