package io.skep.adapter.raft.ratis;

import io.skep.state.delta.IncomingSnapshots;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies and syncs the files of a received snapshot before Ratis gets the last chunk. After that
/// chunk, Ratis requests the whole snapshot while the member can neither vote nor hear the leader.
/// That pause must not last as long as reading a state.
public final class SnapshotChecks {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotChecks.class);

  private static final long LOOK_MS = 10;

  /// After this, Ratis refuses the snapshot and the leader sends it again.
  private static final long MAX_RESTORE_MS = 120_000;

  private final Map<ByteString, Group> groups = new ConcurrentHashMap<>();

  private record Group(IncomingSnapshots incoming, BooleanSupplier isRestoring) {}

  /// @param isRestoring whether the replica has yet to load a snapshot that it has received
  void open(RaftGroupId id, IncomingSnapshots incoming, BooleanSupplier isRestoring) {
    groups.put(id.toByteString(), new Group(incoming, isRestoring));
  }

  /// @param id `null` if it was never opened
  void close(RaftGroupId id) {
    if (id != null) groups.remove(id.toByteString());
  }

  public <Q> ServerCall.Listener<Q> before(ServerCall.Listener<Q> next) {
    return new SimpleForwardingServerCallListener<>(next) {
      @Override
      public void onMessage(Q message) {
        if (message instanceof InstallSnapshotRequestProto install) inspect(install);
        super.onMessage(message);
      }
    };
  }

  /// `null` if the partition is not open.
  @Nullable IncomingSnapshots recipientOf(InstallSnapshotRequestProto request) {
    Group group = groupOf(request);
    return group == null ? null : group.incoming();
  }

  private @Nullable Group groupOf(InstallSnapshotRequestProto request) {
    return groups.get(request.getServerRequest().getRaftGroupId().getId());
  }

  /// Ratis reports a snapshot as installed before the replica has loaded it, and would install the
  /// next one in the middle of that.
  private void awaitRestore(InstallSnapshotRequestProto request) throws InterruptedException {
    for (long waitedMs = 0; waitedMs < MAX_RESTORE_MS; waitedMs += LOOK_MS) {
      Group group = groupOf(request);
      if (group == null || !group.isRestoring().getAsBoolean()) return;
      Thread.sleep(LOOK_MS);
    }
  }

  private void inspect(InstallSnapshotRequestProto request) {
    IncomingSnapshots incoming = recipientOf(request);
    if (incoming == null) return;
    incoming.heardFrom(request.getLeaderTerm());
    if (!request.getSnapshotChunk().getDone()) return;
    try {
      awaitRestore(request);
      incoming.inspect();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      // It will be looked at once more, and refused then.
      LOG.debug("Expected to read what a leader has sent, but it failed", e);
    }
  }
}
