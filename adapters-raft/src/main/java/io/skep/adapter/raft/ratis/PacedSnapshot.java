package io.skep.adapter.raft.ratis;

import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntToLongFunction;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.jspecify.annotations.Nullable;

/// The requests that send one snapshot to one follower, delayed by the bandwidth limit.
///
/// Ratis sends a follower no heartbeats during a snapshot: the pieces take their place. So while a
/// piece waits, this class sends pieces without data, which every release accepts. The timeout of a
/// request begins when it is sent, and does not include the wait.
final class PacedSnapshot implements Iterator<InstallSnapshotRequestProto> {
  /// The time that Ratis allows for a response.
  private static final long RESPONSE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long LOOK_MS = 5;

  private final Iterator<InstallSnapshotRequestProto> requests;
  private final IntToLongFunction reserve;
  private final BooleanSupplier hasResponded;
  private final long heartbeatNanos;

  /// Read, but not sent yet.
  private @Nullable InstallSnapshotRequestProto waiting;

  private boolean isReserved;
  private long dueNanos;
  private int sent;

  /// @param reserve takes the bytes of a piece, and returns the nanoseconds to wait
  /// @param hasResponded whether the follower has responded since this transfer began
  /// @param heartbeatNanos the longest pause between two requests
  PacedSnapshot(
      Iterator<InstallSnapshotRequestProto> requests,
      IntToLongFunction reserve,
      BooleanSupplier hasResponded,
      long heartbeatNanos) {
    this.requests = requests;
    this.reserve = reserve;
    this.hasResponded = hasResponded;
    this.heartbeatNanos = heartbeatNanos;
  }

  /// The bytes of files in a request.
  static int bytesOf(InstallSnapshotRequestProto request) {
    return request.getSnapshotChunk().getFileChunksList().stream()
        .mapToInt(piece -> piece.getData().size())
        .sum();
  }

  @Override
  public boolean hasNext() {
    return waiting != null || requests.hasNext();
  }

  /// Blocks until the next request is due.
  ///
  /// @throws IllegalStateException if the follower does not respond to the first request, or the
  ///   thread is interrupted; Ratis ends the transfer then
  @Override
  public InstallSnapshotRequestProto next() {
    InstallSnapshotRequestProto piece = waiting == null ? requests.next() : waiting;
    waiting = piece;
    // Ratis keeps retrying a follower that is down, which must not use up the bandwidth.
    if (sent == 0) return numbered(withoutData(piece));
    try {
      if (sent == 1) awaitResponse();
      if (!awaitTurn(piece)) return numbered(withoutData(piece));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("no longer a leader", e);
    }
    waiting = null;
    isReserved = false;
    return numbered(piece);
  }

  private void awaitResponse() throws InterruptedException {
    long start = System.nanoTime();
    while (!hasResponded.getAsBoolean()) {
      if (System.nanoTime() - start > RESPONSE_NANOS)
        throw new IllegalStateException("the follower does not respond");
      Thread.sleep(LOOK_MS);
    }
  }

  /// @return `false` if a heartbeat is due first
  private boolean awaitTurn(InstallSnapshotRequestProto piece) throws InterruptedException {
    if (!isReserved) dueNanos = reserve.applyAsLong(bytesOf(piece)) + System.nanoTime();
    isReserved = true;
    long leftNanos = dueNanos - System.nanoTime();
    TimeUnit.NANOSECONDS.sleep(Math.min(leftNanos, heartbeatNanos));
    return leftNanos <= heartbeatNanos;
  }

  /// Writes nothing, at the offset where the piece belongs.
  private static InstallSnapshotRequestProto withoutData(InstallSnapshotRequestProto piece) {
    var empty = piece.toBuilder();
    FileChunkProto.Builder chunk =
        empty.getSnapshotChunkBuilder().setDone(false).getFileChunksBuilder(0);
    chunk.clearData().clearFileDigest().setDone(false);
    return empty.build();
  }

  /// The follower refuses a request whose number is not the next.
  private InstallSnapshotRequestProto numbered(InstallSnapshotRequestProto request) {
    var copy = request.toBuilder();
    copy.getSnapshotChunkBuilder().setRequestIndex(sent++);
    return copy.build();
  }
}
