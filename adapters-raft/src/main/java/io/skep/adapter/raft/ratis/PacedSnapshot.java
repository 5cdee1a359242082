package io.skep.adapter.raft.ratis;

import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.jspecify.annotations.Nullable;

/// The requests that send one snapshot to one follower, as soon as its pieces are known and the
/// bandwidth limit allows.
///
/// Ratis sends a follower no heartbeats during a snapshot: the pieces take their place. So while it
/// waits, this class sends requests without data, which every release accepts. The timeout of a
/// request begins when it is sent, and does not include the wait.
final class PacedSnapshot implements Iterator<InstallSnapshotRequestProto> {
  /// The time that Ratis allows for a response.
  private static final long RESPONSE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long LOOK_MS = 5;

  private final InstallSnapshotRequestProto heartbeat;
  private final Source source;
  private final long heartbeatNanos;

  private @Nullable Iterator<InstallSnapshotRequestProto> pieces;

  /// Read and reserved, but not sent yet.
  private @Nullable InstallSnapshotRequestProto waiting;

  private long dueNanos;
  private int sent;

  /// What is sent, and when.
  interface Source {
    /// Whether the follower has responded since this transfer began.
    boolean hasResponded();

    /// The requests with data, or `null` if they are not known within the given time.
    @Nullable Iterator<InstallSnapshotRequestProto> pieces(long waitNanos)
        throws InterruptedException;

    /// Takes the bytes of a piece, and returns the nanoseconds to wait.
    long reserve(int bytes);

    /// The last piece is being sent.
    void ended();
  }

  /// @param heartbeat see [#withoutData]
  /// @param heartbeatNanos the longest pause between two requests
  PacedSnapshot(InstallSnapshotRequestProto heartbeat, Source source, long heartbeatNanos) {
    this.heartbeat = heartbeat;
    this.source = source;
    this.heartbeatNanos = heartbeatNanos;
  }

  /// The bytes of files in a request.
  static int bytesOf(InstallSnapshotRequestProto request) {
    return request.getSnapshotChunk().getFileChunksList().stream()
        .mapToInt(piece -> piece.getData().size())
        .sum();
  }

  /// A request of the same transfer that writes nothing. That includes the configuration: Ratis
  /// stores it without a lock, and a slow follower may process two attempts at once.
  static InstallSnapshotRequestProto withoutData(InstallSnapshotRequestProto piece) {
    var empty = piece.toBuilder().clearLastRaftConfigurationLogEntryProto();
    empty.getSnapshotChunkBuilder().setDone(false).clearFileChunks();
    return empty.build();
  }

  @Override
  public boolean hasNext() {
    return pieces == null || waiting != null || pieces.hasNext();
  }

  /// Blocks until the next request is due.
  ///
  /// @throws IllegalStateException if the follower does not respond to the first request, or the
  ///   thread is interrupted; Ratis ends the transfer then
  @Override
  public InstallSnapshotRequestProto next() {
    // Ratis keeps retrying a follower that is down, which must not use up the bandwidth.
    if (sent == 0) return numbered(heartbeat);
    try {
      if (sent == 1) awaitResponse();
      return numbered(awaitTurn());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("no longer a leader", e);
    }
  }

  private void awaitResponse() throws InterruptedException {
    long start = System.nanoTime();
    while (!source.hasResponded()) {
      if (System.nanoTime() - start > RESPONSE_NANOS)
        throw new IllegalStateException("the follower does not respond");
      Thread.sleep(LOOK_MS);
    }
  }

  /// @return the next piece, or a heartbeat if that is due first
  private InstallSnapshotRequestProto awaitTurn() throws InterruptedException {
    if (pieces == null) pieces = source.pieces(heartbeatNanos);
    if (pieces == null) return heartbeat;
    if (waiting == null) {
      waiting = pieces.next();
      dueNanos = source.reserve(bytesOf(waiting)) + System.nanoTime();
    }
    InstallSnapshotRequestProto piece = waiting;
    long leftNanos = dueNanos - System.nanoTime();
    TimeUnit.NANOSECONDS.sleep(Math.min(leftNanos, heartbeatNanos));
    if (leftNanos > heartbeatNanos) return heartbeat;
    waiting = null;
    if (!pieces.hasNext()) source.ended();
    return piece;
  }

  /// The follower refuses a request whose number is not the next.
  private InstallSnapshotRequestProto numbered(InstallSnapshotRequestProto request) {
    var copy = request.toBuilder();
    copy.getSnapshotChunkBuilder().setRequestIndex(sent++);
    return copy.build();
  }
}
