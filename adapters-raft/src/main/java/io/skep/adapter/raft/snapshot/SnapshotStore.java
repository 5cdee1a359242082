package io.skep.adapter.raft.snapshot;

import io.skep.adapter.raft.storage.RaftNames;
import io.skep.disk.Directories;
import io.skep.disk.FullDisk;
import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.engine.kernel.store.ArchiveException;
import io.skep.port.out.Checkpoint;
import io.skep.port.out.LogException;
import io.skep.port.out.Replica;
import io.skep.state.CheckpointSize;
import io.skep.state.KeptState;
import io.skep.state.Manifest;
import io.skep.state.SnapshotName;
import io.skep.state.StateDirectory;
import io.skep.state.StateStore;
import io.skep.state.delta.DeltaLink;
import io.skep.state.delta.DeltaSender;
import io.skep.state.delta.IncomingSnapshots;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A partition's snapshots, as Ratis sees them.
public final class SnapshotStore implements StateMachineStorage {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotStore.class);

  /// How much of the state files a start compares with their checksums. The rest follows in the
  /// background.
  private static final long CHECKED_AT_START_BYTES = 16 << 20;

  /// How long an interrupted transfer can be resumed. Ratis may wait 48 s before it tries again.
  private static final long RESUMABLE_NANOS = 120_000_000_000L;

  /// The same while an erasure waits for the files. A running transfer is never silent for so long.
  private static final long RESUMABLE_AFTER_ERASURE_NANOS = 10_000_000_000L;

  private final int partitionId;
  private final UUID group;

  /// Those that Ratis has been told of and may be sending, oldest first.
  private final List<SentSnapshot> told = new ArrayList<>();

  private volatile SentSnapshot latest;
  private RaftStorage storage;
  private StateDirectory directory;
  private StateStore states;
  private IncomingSnapshots incoming;

  public SnapshotStore(int partitionId, UUID group) {
    this.partitionId = partitionId;
    this.group = group;
  }

  @Override
  public void init(RaftStorage raftStorage) throws IOException {
    storage = raftStorage;
    var root = raftStorage.getStorageDir();
    directory =
        new StateDirectory(
            root.getStateMachineDir().toPath().toAbsolutePath(), root.getTmpDir().toPath(), group);
    directory.clear();
    // Left behind by a crash.
    Directories.deleteAll(RaftNames.copiesOf(root.getRoot().toPath()));
    states = new StateStore(directory, wayOut());
    incoming = new IncomingSnapshots(directory, states);
  }

  private String wayOut() {
    return LostState.wayOut(storage, partitionId);
  }

  /// The newest that is known to be good, or `null`.
  @Override
  public SentSnapshot getLatestSnapshot() {
    return latest;
  }

  /// See [io.skep.port.out.PartitionLog#stateBytes].
  public long stateBytes() {
    SentSnapshot newest = latest;
    return newest == null ? 0 : newest.manifest().bytes();
  }

  /// How far the log may be dropped, -1 if not at all: not beyond the older snapshot that is kept,
  /// so that it is of use, nor up to one that a follower is receiving slowly.
  public synchronized long purgeable() {
    long now = System.nanoTime();
    long index = states.olderIndex();
    for (SentSnapshot sent : told)
      if (sent.retainsLog(now)) index = Math.min(index, sent.getIndex() - 1);
    return index;
  }

  /// The log has grown by so many bytes since the last call.
  synchronized void logged(long bytes) {
    for (SentSnapshot sent : told) sent.logged(bytes);
  }

  /// Restores the newest snapshot that can be used and that the log goes on from.
  ///
  /// @return as of when, or `null` if there is none and the log begins at the beginning
  /// @throws LogException if snapshots are damaged and the log does not make up for it
  public TermIndex restore(Replica replica) throws IOException {
    var problems = new ArrayList<String>();
    TermIndex restored = null;
    for (Path file : directory.manifests()) {
      try {
        restored = restore(file, replica);
        break;
      } catch (IOException e) {
        LOG.warn(
            "Could not use partition {}'s snapshot '{}': {}. Rebuilding its state from an older snapshot or the log",
            partitionId,
            file,
            e.getMessage());
        problems.add("'%s': %s".formatted(file, e.getMessage()));
      }
    }
    new LostState(storage, directory.directory(), partitionId)
        .checkLogGoesOnFrom(restored, problems);
    if (restored == null) replica.use(states.archive());
    return restored;
  }

  private TermIndex restore(Path manifest, Replica replica) throws IOException {
    KeptState state = KeptState.open(manifest, group, wayOut());
    try {
      state.files().check(CHECKED_AT_START_BYTES);
      replica.restore(state);
      return adopt(state);
    } catch (IOException e) {
      state.close();
      if (!state.hasUsedIndex() || !(e.getCause() instanceof CorruptStateException)) throw e;
      LOG.warn(
          "Could not restore partition {} from its indexes: {}. Reading the state files instead",
          partitionId,
          e.getMessage());
      state.deleteIndexes(directory.directory());
      return restore(manifest, replica);
    }
  }

  /// Whether all state files are known to be intact. Does not wait.
  boolean isChecked() {
    return states.isChecked();
  }

  /// Continues to compare the state files with their checksums. Not while one is being saved.
  ///
  /// @param maxBytes how much to read at most
  /// @throws ArchiveException if one is damaged
  void check(long maxBytes) {
    try {
      states.check(maxBytes);
    } catch (IOException e) {
      throw new ArchiveException(
          "Expected the state files of partition %d to be intact, but %s. When the replica is opened again, as by a restart, it uses an older snapshot if there is one without that file. %s"
              .formatted(partitionId, e.getMessage(), wayOut()),
          e);
    }
  }

  private synchronized TermIndex adopt(KeptState state) {
    states.adopt(state);
    told.clear();
    tell(state.manifest());
    return latest.getTermIndex();
  }

  private void tell(Manifest manifest) {
    latest = new SentSnapshot(partitionId, manifest.withoutHead(), directory.directory());
    told.add(latest);
  }

  /// Sends a follower the records of a snapshot that it lacks, so that it needs only the manifest.
  /// Reads the whole snapshot; interrupt the thread to cancel.
  ///
  /// @param erasedIndex see [Replica#erasedIndex]
  /// @param pieceBytes the most content of a request, 1,024 or more
  /// @throws IOException see [DeltaLink]
  public void sendDelta(SentSnapshot snapshot, long erasedIndex, DeltaLink follower, int pieceBytes)
      throws IOException {
    new DeltaSender(follower, pieceBytes).send(directory, snapshot.manifest(), erasedIndex);
  }

  /// What leaders are sending.
  public IncomingSnapshots incoming() {
    return incoming;
  }

  /// Deletes the files of incoming snapshots that no leader has resumed in time.
  public void deleteAbandonedTransfers() {
    try {
      incoming.deleteIfSilentSince(System.nanoTime() - RESUMABLE_NANOS);
    } catch (IOException e) {
      LOG.warn(
          "Partition {}: expected to delete an abandoned snapshot, but: {}. Retrying",
          partitionId,
          e.toString());
    }
  }

  /// Deletes the files of incoming snapshots for an erasure.
  ///
  /// @return whether they are gone; those of a running transfer stay
  boolean removeIncoming() throws IOException {
    return incoming.deleteIfSilentSince(System.nanoTime() - RESUMABLE_AFTER_ERASURE_NANOS);
  }

  /// A leader has sent a snapshot, and Ratis is about to put it where ours are.
  ///
  /// @throws IOException if it cannot be used
  public void expectInstalled() throws IOException {
    incoming.accept();
  }

  /// Restores the snapshot that a leader has sent.
  public TermIndex restoreInstalled(Replica replica) throws IOException {
    var manifests = directory.manifests();
    if (manifests.isEmpty()) throw new IOException("there is no file");
    KeptState state = KeptState.open(manifests.getFirst(), group, wayOut());
    try {
      replica.restore(state);
    } catch (IOException | RuntimeException e) {
      state.close();
      throw e;
    }
    return adopt(state);
  }

  /// Whether there is no state that could be stored.
  boolean isBeingReplaced() {
    return states.isBeingReplaced();
  }

  /// Stores a checkpoint, and then removes what is no longer needed. Takes as long as it takes: not
  /// for the apply thread.
  CheckpointSize save(
      TermIndex at, Checkpoint checkpoint, boolean rewrites, BooleanSupplier cancelled)
      throws IOException {
    var name = new SnapshotName(at.getTerm(), at.getIndex());
    CheckpointSize size = states.store(name, checkpoint, rewrites, cancelled);
    tidy(name);
    return size;
  }

  /// Whether the disk had no room for what failed.
  boolean isFull(IOException failure) {
    return FullDisk.isCauseOf(failure, directory.directory());
  }

  private synchronized void tidy(SnapshotName name) throws IOException {
    Manifest newest = states.latest();
    // A leader may have sent another meanwhile.
    if (newest == null || !newest.name().equals(name)) return;
    tell(newest);
    long now = System.nanoTime();
    told.removeIf(sent -> sent != latest && !sent.isNeeded(now));
    states.removeOld(told.stream().map(SentSnapshot::manifest).toList());
  }

  /// As of which entry the newest is, -1 if there is none.
  long latestIndex() {
    SentSnapshot newest = latest;
    return newest == null ? -1 : newest.getIndex();
  }

  /// Where the files of the log are.
  Path logDirectory() {
    return storage.getStorageDir().getCurrentDir().toPath();
  }

  /// Removes the snapshots as of before an index, which is [#latestIndex] at most. Not while one is
  /// being saved.
  ///
  /// @return whether they are gone; one that a follower is being sent stays
  synchronized boolean removeBefore(long index) throws IOException {
    long now = System.nanoTime();
    told.removeIf(sent -> sent.getIndex() < index && !sent.isNeeded(now));
    return states.removeBefore(index, told.stream().map(SentSnapshot::manifest).toList())
        && told.stream().allMatch(sent -> sent.getIndex() >= index);
  }

  public void close() {
    if (incoming != null) incoming.close();
    if (states != null) states.close();
  }

  /// Absolute, though the data directory may not be: Ratis tells other members where a file is
  /// below this one.
  @Override
  public File getSnapshotDir() {
    return directory.directory().toFile();
  }

  @Override
  public void format() {}

  /// Done when one has been saved.
  @Override
  public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {}
}
