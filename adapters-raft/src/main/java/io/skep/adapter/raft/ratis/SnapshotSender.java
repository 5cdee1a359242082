package io.skep.adapter.raft.ratis;

import io.skep.adapter.raft.snapshot.SentSnapshot;
import io.skep.crypto.tls.Credentials;
import io.skep.port.in.TransferLimit;
import io.skep.port.out.PartitionMetrics.Transfer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Iterator;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides what Ratis sends of a snapshot to one follower (ADR 74): only the manifest if the
/// follower can be sent the records that it lacks, and otherwise all files. For the thread of the
/// [Appender] only.
final class SnapshotSender {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);

  /// One in so many attempts in a row sends all files, so that no fault of deltas can keep a
  /// follower behind for good.
  private static final int FULL_TRANSFER_EVERY = 4;

  private final RaftServer.Division server;
  private final FollowerInfo follower;
  private final Settings settings;
  private final long heartbeatNanos;

  /// Returns whether the follower has all records.
  private @Nullable FutureTask<Boolean> delta;

  /// The attempts that have reached the follower since it installed this snapshot.
  private int attempts;

  private long installedIndex = -1;

  /// What all senders of a broker share.
  ///
  /// @param credentials for TLS, `null` without
  record Settings(TransferLimit limit, @Nullable Credentials credentials) {
    /// The name under which Ratis passes it on.
    static final String PARAMETER = "skep.snapshotSenders";
  }

  /// @param heartbeatNanos the longest pause between two requests
  SnapshotSender(
      RaftServer.Division server, FollowerInfo follower, Settings settings, long heartbeatNanos) {
    this.server = server;
    this.follower = follower;
    this.settings = settings;
    this.heartbeatNanos = heartbeatNanos;
  }

  /// Begins an attempt.
  ///
  /// @param reader returns the requests by which Ratis sends some files
  Iterator<InstallSnapshotRequestProto> send(
      SentSnapshot snapshot, Function<SnapshotInfo, Iterator<InstallSnapshotRequestProto>> reader) {
    var manifest = reader.apply(snapshot.manifestOnly());
    InstallSnapshotRequestProto heartbeat = PacedSnapshot.withoutData(manifest.next());
    // Ratis closes a file only at its end.
    manifest.forEachRemaining(_ -> {});
    return new PacedSnapshot(heartbeat, new Attempt(snapshot, heartbeat, reader), heartbeatNanos);
  }

  /// Stops the work for an attempt that Ratis has given up.
  void cancel() {
    if (delta != null) delta.cancel(true);
    delta = null;
  }

  private boolean isFullTransferDue() {
    if (follower.getSnapshotIndex() != installedIndex) attempts = 0;
    installedIndex = follower.getSnapshotIndex();
    return ++attempts % FULL_TRANSFER_EVERY == 0;
  }

  private final class Attempt implements PacedSnapshot.Source {
    private final SentSnapshot snapshot;
    private final InstallSnapshotRequestProto heartbeat;
    private final Function<SnapshotInfo, Iterator<InstallSnapshotRequestProto>> reader;
    private final Timestamp began = Timestamp.currentTime();
    private final AtomicLong sentBytes = new AtomicLong();

    Attempt(
        SentSnapshot snapshot,
        InstallSnapshotRequestProto heartbeat,
        Function<SnapshotInfo, Iterator<InstallSnapshotRequestProto>> reader) {
      this.snapshot = snapshot;
      this.heartbeat = heartbeat;
      this.reader = reader;
    }

    @Override
    public boolean hasResponded() {
      return follower.getLastRpcResponseTime().compareTo(began) > 0;
    }

    @Override
    public @Nullable Iterator<InstallSnapshotRequestProto> pieces(long waitNanos)
        throws InterruptedException {
      retain();
      if (delta == null) {
        if (isFullTransferDue()) return new SnapshotPieces(reader.apply(snapshot));
        delta = new FutureTask<>(this::sendDelta);
        Thread.ofPlatform().daemon().name("snapshot-delta-" + snapshot.partitionId()).start(delta);
      }
      try {
        boolean hasRecords = delta.get(waitNanos, TimeUnit.NANOSECONDS);
        return new SnapshotPieces(reader.apply(hasRecords ? snapshot.manifestOnly() : snapshot));
      } catch (TimeoutException _) {
        return null;
      } catch (ExecutionException e) {
        LOG.info(
            "Partition {}: sending {} to broker {} was interrupted, and will be retried: {}",
            snapshot.partitionId(),
            snapshot,
            follower.getId(),
            String.valueOf(e.getCause()));
        throw new IllegalStateException("the transfer was interrupted", e);
      }
    }

    private boolean sendDelta() throws InterruptedIOException {
      var properties = server.getRaftServer().getProperties();
      int pieceBytes =
          RaftServerConfigKeys.Log.Appender.snapshotChunkSizeMax(properties).getSizeInt();
      String target = follower.getPeer().getAddress();
      try (var link = new DeltaChannel(target, settings.credentials(), heartbeat, this::reserve)) {
        ((ReplicaStateMachine) server.getStateMachine()).sendDelta(snapshot, link, pieceBytes);
        return true;
      } catch (InterruptedIOException e) {
        throw e;
      } catch (IOException e) {
        if (!Thread.currentThread().isInterrupted())
          LOG.info(
              "Partition {}: broker {} gets all files of {}: {}",
              snapshot.partitionId(),
              follower.getId(),
              snapshot,
              e.getMessage());
        return false;
      }
    }

    private void retain() {
      snapshot.retainFiles();
      if (settings.limit().bytesPerSecond() != TransferLimit.NONE) snapshot.retainLog();
    }

    @Override
    public long reserve(int bytes) {
      retain();
      sentBytes.addAndGet(bytes);
      return settings.limit().reserve(snapshot.partitionId(), Transfer.SNAPSHOT, bytes);
    }

    @Override
    public void ended() {
      settings.limit().snapshotSent(snapshot.partitionId(), snapshot.bytes());
      LOG.info(
          "Partition {}: sent {} to broker {} in {} ms: {} bytes for a snapshot of {} bytes",
          snapshot.partitionId(),
          snapshot,
          follower.getId(),
          began.elapsedTimeMs(),
          sentBytes.get(),
          snapshot.bytes());
    }
  }
}
