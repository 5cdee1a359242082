package io.skep.state.delta;

import io.skep.state.StateDirectory;
import io.skep.state.StateStore;
import io.skep.state.delta.DeltaProtocol.Offer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Receives the snapshots that leaders send to one replica, as deltas or as whole files, until they
/// replace the replica's own. Changes nothing outside the temporary directory. Thread-safe.
public final class IncomingSnapshots {
  private static final Logger LOG = LoggerFactory.getLogger(IncomingSnapshots.class);

  private static final long LOOK_MS = 20;

  private final StateDirectory directory;
  private final StateStore states;
  private final Leftovers leftovers;
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicLong newestTerm = new AtomicLong();

  /// Incremented to make a request that holds the lock return soon.
  private final AtomicLong cancellations = new AtomicLong();

  private volatile long heardAtNanos = System.nanoTime();
  private volatile boolean mayHaveLeftovers;
  private volatile boolean isClosed;

  /// Guarded by the lock.
  private @Nullable IncomingDelta delta;

  public IncomingSnapshots(StateDirectory directory, StateStore states) {
    this.directory = directory;
    this.states = states;
    leftovers = new Leftovers(directory.temporary());
  }

  /// Records a leader's activity. Call it before each request of a transfer, including Ratis's.
  public void heardFrom(long leaderTerm) {
    newestTerm.accumulateAndGet(leaderTerm, Math::max);
    heardAtNanos = System.nanoTime();
    mayHaveLeftovers = true;
  }

  /// See [StateDirectory#inspectReceived].
  public void inspect() throws IOException {
    directory.inspectReceived();
  }

  /// Processes a request of a [DeltaLink]. May take as long as it takes to read the state.
  ///
  /// @param abandoned whether the leader no longer waits for the response
  /// @throws InterruptedIOException if another attempt may succeed
  /// @throws IOException if the leader has to send all files; the message says why
  public byte[] answer(long leaderTerm, ByteBuffer request, BooleanSupplier abandoned)
      throws IOException {
    if (request.remaining() < DeltaProtocol.HEADER_BYTES)
      throw new IOException("the request is truncated");
    if (leaderTerm < newestTerm.get()) throw new InterruptedIOException("it has a newer leader");
    byte type = request.get();
    long id = request.getLong();
    boolean begins = type == DeltaProtocol.BEGIN;
    if (begins) awaitRestore(abandoned);
    long ticket = begins ? cancellations.incrementAndGet() : cancellations.get();
    BooleanSupplier cancelled =
        () -> isClosed || cancellations.get() != ticket || abandoned.getAsBoolean();
    lock.lock();
    try {
      if (cancelled.getAsBoolean() || states.isBeingReplaced())
        throw new InterruptedIOException("the transfer was canceled");
      return process(type, id, request, cancelled);
    } finally {
      lock.unlock();
    }
  }

  /// Waits until the previous snapshot is restored, because a leader sends the next snapshot as
  /// soon as the previous one has arrived.
  private void awaitRestore(BooleanSupplier abandoned) throws InterruptedIOException {
    try {
      while (states.isBeingReplaced() && !isClosed && !abandoned.getAsBoolean())
        Thread.sleep(LOOK_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the broker is stopping");
    }
  }

  private byte[] process(byte type, long id, ByteBuffer content, BooleanSupplier cancelled)
      throws IOException {
    try {
      if (type == DeltaProtocol.BEGIN) {
        closeDelta();
        delta = new IncomingDelta(directory, leftovers, id, Offer.decode(content));
        return new byte[0];
      }
      if (delta == null || delta.id() != id)
        throw new InterruptedIOException("it does not know the transfer");
      return delta.answer(type, content, cancelled);
    } catch (InterruptedIOException e) {
      if (delta != null && delta.id() == id) closeDelta();
      throw e;
    } catch (IOException | RuntimeException e) {
      // The full transfer needs the disk space.
      closeDelta();
      leftovers.deleteDelta();
      throw e instanceof IOException failure ? failure : new IOException(e.toString(), e);
    }
  }

  private void closeDelta() throws IOException {
    IncomingDelta open = delta;
    delta = null;
    if (open != null) open.close();
  }

  /// Completes and verifies a received snapshot. Called when Ratis has received a manifest, and is
  /// about to replace this replica's snapshots with the directory that contains it.
  ///
  /// @throws IOException if that directory is not a complete snapshot; it is deleted then
  public void accept() throws IOException {
    cancellations.incrementAndGet();
    lock.lock();
    try {
      try {
        if (delta != null) delta.complete();
      } finally {
        closeDelta();
      }
      directory.receive();
      if (!leftovers.exist())
        throw new IOException("Expected a snapshot from the leader, but its files were deleted");
      states.expectReplacement();
    } finally {
      lock.unlock();
    }
  }

  /// Deletes the leftovers of transfers, unless a leader has sent a request since the given time.
  ///
  /// @param sinceNanos by [System#nanoTime]
  /// @return whether nothing is left
  public boolean deleteIfSilentSince(long sinceNanos) throws IOException {
    if (!mayHaveLeftovers) return true;
    if (!lock.tryLock()) return false;
    try {
      if (isClosed || states.isBeingReplaced()) return false;
      if (heardAtNanos - sinceNanos > 0) return !leftovers.exist();
      closeDelta();
      leftovers.deleteAll();
      mayHaveLeftovers = false;
      // In this order, a request that has arrived meanwhile is not overlooked.
      if (heardAtNanos - sinceNanos > 0) mayHaveLeftovers = true;
      return true;
    } finally {
      lock.unlock();
    }
  }

  /// Cancels the transfer, and returns when no request uses the directory any more.
  public void close() {
    isClosed = true;
    lock.lock();
    try {
      closeDelta();
    } catch (IOException e) {
      LOG.warn("Could not close the files of an incoming snapshot", e);
    } finally {
      lock.unlock();
    }
  }
}
