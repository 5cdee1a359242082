package io.skep.gateway.backup;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.port.out.Clock;
import io.skep.port.out.backup.BackupStore;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Backups of one partition. Tests say what becomes of them.
final class FakeBackupStore implements BackupStore {
  private final TreeMap<Long, Backup> backups = new TreeMap<>();
  private final TreeMap<String, ClusterNote> notes = new TreeMap<>();
  private final TreeMap<Long, Set<String>> deletions = new TreeMap<>();
  private final Clock clock;
  final List<Long> locked = new ArrayList<>();
  boolean isBroken;
  boolean shipsLogs;

  /// Of the last part that has ended.
  long position;

  /// Runs once.
  Runnable beforeBegin = () -> {};

  FakeBackupStore(Clock clock) {
    this.clock = clock;
  }

  @Override
  public boolean isOpen() {
    return true;
  }

  @Override
  public List<Long> ids() throws IOException {
    if (isBroken) throw new IOException("the disk is gone");
    return new ArrayList<>(backups.keySet());
  }

  @Override
  public boolean begin(
      long backupId,
      int partitionCount,
      ClusterLayout layout,
      ClusterIdentity cluster,
      boolean isAutomatic) {
    Runnable before = beforeBegin;
    beforeBegin = () -> {};
    before.run();
    var begunAt = Instant.ofEpochMilli(clock.nowMs());
    var backup =
        new Backup(
            backupId, partitionCount, begunAt, List.of(), isAutomatic, false, cluster, layout, "");
    if (!backups.containsKey(backupId)) deletions.remove(backupId);
    return backups.putIfAbsent(backupId, backup) == null;
  }

  @Override
  public void write(ClusterNote note) {
    notes.put(note.cluster().id(), note);
  }

  @Override
  public List<ClusterNote> notes() {
    return List.copyOf(notes.values());
  }

  @Override
  public List<String> clusterIds() {
    return List.copyOf(notes.keySet());
  }

  @Override
  public void requireStore() throws IOException {
    if (isBroken) throw new IOException("the disk is gone");
  }

  @Override
  public Map<Long, Set<String>> deletions() {
    return new TreeMap<>(deletions);
  }

  @Override
  public void forgetDeletion(long backupId, String clusterId) {
    deletions.remove(backupId);
  }

  /// Removes the last backup without a record of the deletion.
  void loseLast() {
    backups.pollLastEntry();
  }

  /// The last backup has come to its end.
  void end(Progress progress) {
    Backup last = backups.lastEntry().getValue();
    String failure = progress == Progress.FAILED ? "no room" : "";
    var part =
        new Part(
            1, progress, failure, "", ++position, 0, 0, 0, "1", last.createdAt(), last.createdAt());
    backups.put(
        last.id(),
        new Backup(
            last.id(),
            1,
            last.createdAt(),
            List.of(part),
            last.isAutomatic(),
            shipsLogs,
            last.cluster(),
            last.layout(),
            ""));
  }

  @Override
  public boolean store(long backupId, int partitionId, long base, long position, Source source) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void recordErasure(ErasureRecord erasure, String clusterId) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void check(long backupId) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Backup find(long backupId) {
    return backups.get(backupId);
  }

  @Override
  public void delete(long backupId, String clusterId) throws IOException {
    deletions.put(backupId, Set.of(clusterId));
    if (locked.contains(backupId)) throw new IOException("it is locked");
    backups.remove(backupId);
  }

  @Override
  public ClusterLayout layout(long backupId) {
    return null;
  }
}
