package io.skep.adapter.raft.log;

import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.raft.settings.LogCache;
import io.skep.disk.Disk;
import io.skep.domain.cluster.layout.Recovery;
import io.skep.state.SnapshotFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.SizeInBytes;

/// The files of a partition whose replica is closed for a forced recovery. No other process can
/// open them until [#close].
public final class ClosedLog implements AutoCloseable {
  private final Path partition;
  private final UUID group;
  private final InternalApiSettings settings;
  private final RaftStorage storage;
  private final LogGuard guard;

  /// Locks nothing yet.
  ///
  /// @param partition the partition's directory
  public ClosedLog(int partitionId, Path partition, UUID group, InternalApiSettings settings)
      throws IOException {
    this.partition = partition;
    this.group = group;
    this.settings = settings;
    guard = new LogGuard(partitionId, settings.appendBytes());
    storage =
        RaftStorage.newBuilder()
            .setDirectory(partition.toFile())
            .setOption(StartupOption.RECOVER)
            .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
            .build();
  }

  /// Locks the files, cuts off what a crash has torn, and syncs the rest, so that the end stays as
  /// it is.
  ///
  /// @return the index after the last entry, 0 if there never was one
  /// @throws io.skep.port.out.LogException if the log is damaged
  public long repair() throws IOException {
    storage.initialize();
    guard.inspect(storage);
    SnapshotFiles snapshot = LogEnd.snapshot(partition, group);
    return guard
        .mend(snapshot == null ? null : TermIndex.valueOf(snapshot.term(), snapshot.index()))
        .next();
  }

  /// Appends an entry that names the new members, unless it exists. Ratis uses the last such entry,
  /// whether or not it is committed.
  ///
  /// The longest logs get the same entry, in the fork's term. A shorter log gets it in the term
  /// before, which no leader ever has: the first leader replaces it with the entries that it lacks.
  public void continueFrom(Recovery.Fork fork, RaftConfigurationProto members) throws IOException {
    long logEnd = repair();
    LogEnd end = LogEnd.read(partition, group);
    if (end.term() >= fork.term() - 1) return;
    boolean isLongest = end.term() == fork.lastTerm() && end.index() == fork.lastIndex();
    storage.getMetadataFile().persist(RaftStorageMetadata.valueOf(fork.term(), null));
    Path log = storage.getStorageDir().getCurrentDir().toPath();
    long next = end.index() + 1;
    LogReader.Found found = LogReader.read(log, next, logEnd, (_, _, _) -> true);
    try (var writer =
        LogWriter.open(log, Disk.REAL, found, next, LogCache.of(settings).segmentBytes())) {
      writer.appendMembers(isLongest ? fork.term() : fork.term() - 1, members);
      writer.sync();
      writer.trim();
    }
  }

  @Override
  public void close() throws IOException {
    guard.close();
    storage.close();
  }
}
