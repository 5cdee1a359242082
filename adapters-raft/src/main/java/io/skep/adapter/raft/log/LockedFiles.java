package io.skep.adapter.raft.log;

import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.raft.snapshot.SnapshotStore;
import io.skep.adapter.raft.storage.RaftNames;
import io.skep.disk.Disk;
import io.skep.port.out.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.SizeInBytes;

/// The files of a partition that has one replica. No other process can open them until [#close].
final class LockedFiles {
  private final SnapshotStore store;
  private final LogGuard guard;
  private RaftStorage storage;
  private long logEnd;
  private long term;

  LockedFiles(SnapshotStore store, LogGuard guard) {
    this.store = store;
    this.guard = guard;
  }

  /// Restores the newest snapshot, repairs the log after it, and begins a term.
  ///
  /// @return the snapshot's term and index, or `null` if there is no snapshot
  TermIndex open(Path directory, Replica replica, InternalApiSettings settings, Disk disk)
      throws IOException {
    Files.createDirectories(directory);
    storage =
        RaftStorage.newBuilder()
            .setDirectory(directory.toFile())
            .setOption(StartupOption.RECOVER)
            .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
            .setLogCorruptionPolicy(CorruptionPolicy.EXCEPTION)
            .build();
    storage.initialize();
    // If the partition gets more members again, Ratis must not use the outdated member list.
    Files.deleteIfExists(log().resolve("raft-meta.conf"));
    store.init(storage);
    guard.inspect(storage);
    TermIndex restored = store.restore(replica);
    LogTail tail = guard.mend(restored);
    logEnd = tail.next();
    long lastTerm = Math.max(tail.term(), restored == null ? 0 : restored.getTerm());
    term = Math.max(lastTerm, storage.getMetadataFile().getMetadata().getTerm()) + 1;
    storage
        .getMetadataFile()
        .persist(RaftStorageMetadata.valueOf(term, RaftNames.peer(settings.nodeId())));
    // All that was made on the way there as well.
    Path top = settings.dataDirectory().toAbsolutePath().normalize();
    Path path = log().toAbsolutePath().normalize();
    for (; path != null && path.startsWith(top); path = path.getParent()) disk.syncDirectory(path);
    return restored;
  }

  Path log() {
    return storage.getStorageDir().getCurrentDir().toPath();
  }

  /// The index behind the last entry that was found.
  long logEnd() {
    return logEnd;
  }

  long term() {
    return term;
  }

  void close() throws IOException {
    if (storage != null) storage.close();
  }
}
