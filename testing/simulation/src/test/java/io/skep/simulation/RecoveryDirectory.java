package io.skep.simulation;

import io.skep.domain.cluster.admission.CommitPoint;
import io.skep.domain.cluster.admission.DataClaim;
import io.skep.domain.cluster.admission.Lineage;
import io.skep.simulation.Disk.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;

/// The data directory of a [RecoveryBroker], with one partition.
final class RecoveryDirectory {
  UUID id;
  boolean isAdmitted;
  boolean isCatchingUp;
  long backupId;
  Map<Integer, UUID> seen = Map.of();
  CommitPoint mark = CommitPoint.NONE;
  Disk disk = new Disk();

  // The rest is known to the simulation only.

  /// All entries that were ever applied from this directory.
  final List<Entry> committed = new ArrayList<>();

  /// Whether it took the place of a lost one.
  boolean isReplacement;

  /// Whether the operator has given up its history by a restore.
  boolean isAbandoned;

  /// An empty one.
  RecoveryDirectory(SplittableRandom random) {
    id = newId(random);
  }

  /// Version 4 and the variant `10x`, as [UUID#randomUUID] gives. Both matter to [DataClaim].
  static UUID newId(SplittableRandom random) {
    long high = (random.nextLong() & ~0xF000L) | 0x4000;
    return new UUID(high, (random.nextLong() >>> 2) | Long.MIN_VALUE);
  }

  /// What `skep restore` creates.
  static RecoveryDirectory restored(long backupId, List<Entry> log, SplittableRandom random) {
    var directory = new RecoveryDirectory(random);
    directory.id = DataClaim.asRestored(directory.id, Objects.hash(backupId, log.size()));
    directory.isAdmitted = true;
    directory.backupId = backupId;
    directory.replaceLog(log, log.getLast().term());
    return directory;
  }

  /// Replaces the partition's directory by a copy of another broker's.
  void copyPartitionOf(RecoveryDirectory other) {
    replaceLog(other.disk.from(1, Integer.MAX_VALUE / 2), other.disk.term);
    disk.votedFor = other.disk.votedFor;
    mark = other.mark;
    isCatchingUp = other.isCatchingUp;
  }

  private void replaceLog(List<Entry> log, long term) {
    disk = new Disk();
    log.forEach(disk::append);
    disk.syncedIndex = disk.lastIndex();
    disk.term = term;
    committed.clear();
  }

  Lineage lineage(int nodeId) {
    return new Lineage(nodeId, new DataClaim(id, isAdmitted && !isCatchingUp, seen), backupId);
  }

  /// Whether it belongs to an empty cluster that was founded after disks were lost.
  boolean isFoundedAgain() {
    return isReplacement && lineage(0).claim().isFirst();
  }
}
