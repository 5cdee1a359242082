package io.skep.adapter.raft.log;

import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.raft.snapshot.SnapshotStore;
import io.skep.adapter.raft.snapshot.Snapshots;
import io.skep.disk.Disk;
import io.skep.port.out.Replica;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.apache.ratis.server.protocol.TermIndex;

/// Loads a partition's snapshot and applies its log, without a cluster. The replica never leads.
public final class LogReplay {
  private LogReplay() {}

  /// Returns after the last entry, or throws what the replica has thrown.
  ///
  /// @param directory of the partition; checkpoints are written to it when memory is short
  public static void run(
      int partitionId, UUID group, Path directory, Replica replica, InternalApiSettings settings)
      throws IOException {
    var store = new SnapshotStore(partitionId, group);
    var guard = new LogGuard(partitionId, settings.appendBytes());
    var files = new LockedFiles(store, guard);
    var snapshots = new Snapshots(store, Runnable::run, replica, partitionId, settings, 0);
    try {
      TermIndex restored = files.open(directory, replica, settings, Disk.REAL);
      LogReader.read(
          files.log(),
          restored == null ? 0 : restored.getIndex() + 1,
          files.logEnd(),
          (term, index, content) -> {
            replica.apply(index, content, null);
            replica.committed(index);
            snapshots.applied(content.length);
            if (snapshots.isUrgent())
              snapshots.makeRoom(TermIndex.valueOf(term, index), _ -> {}, replica::failed);
            return true;
          });
    } finally {
      snapshots.close();
      store.close();
      guard.close();
      files.close();
    }
  }
}
