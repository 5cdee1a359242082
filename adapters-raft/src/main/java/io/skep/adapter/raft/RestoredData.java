package io.skep.adapter.raft;

import io.skep.adapter.raft.log.LogExtension;
import io.skep.adapter.raft.log.LogReplay;
import io.skep.adapter.raft.membership.RequirementFile;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.raft.settings.LogCache;
import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.disk.Disk;
import io.skep.disk.OwnerOnly;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Founding;
import io.skep.domain.cluster.layout.PartitionLayout;
import io.skep.domain.cluster.layout.ZonePlacement;
import io.skep.domain.cluster.layout.Zones;
import io.skep.port.out.LogException;
import io.skep.port.out.Replica;
import io.skep.port.out.backup.BackupSource;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.DamagedBackupException;
import io.skep.port.out.backup.PendingErasures;
import io.skep.port.out.backup.RestorePoint;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.SizeInBytes;

/// Makes a broker's data directory out of a backup: the partitions that it holds, each as of its
/// mark or of a later entry of the shipped log. The broker starts from it as from a directory of
/// its own.
public final class RestoredData {
  private static final String RECORDS = "records";

  /// Directories of a partition that stay with its log.
  private static final Set<String> OF_LOG = Set.of("sm", "current");

  private final InternalApiSettings settings;
  private final BackupSource backups;
  private final long backupId;
  private final RestorePoint point;
  private final ShippedLogs shipped;
  private final RestoreDirectory directory;

  /// What was restored.
  ///
  /// @param bytes of the partitions' files
  /// @param layout of the restored cluster
  /// @param formerZones of the cluster that took the backup
  public record Result(long bytes, ClusterLayout layout, Zones formerZones) {}

  /// @param settings of the broker, with the directory that is to be made
  public RestoredData(
      InternalApiSettings settings, BackupSource backups, ShippedLogs shipped, RestorePoint point) {
    this.settings = settings;
    this.backups = backups;
    this.shipped = shipped;
    this.point = point;
    this.backupId = point.backupId();
    this.directory = new RestoreDirectory(settings.dataDirectory());
  }

  /// Takes as long as it takes.
  ///
  /// @param configured of the cluster that is to be made
  /// @throws LogException if it cannot be done; the message says what is in the way
  public Result restore(PartitionDistribution configured) {
    Result result = prepare(configured);
    finish();
    return result;
  }

  /// The first part of [#restore], after which no broker starts from the directory yet.
  public Result prepare(PartitionDistribution configured) {
    try {
      directory.checkEmpty();
      Backup backup = backups.find(backupId);
      checkComplete(backup, configured.partitions().size());
      Path logs = directory.unfinished();
      directory.clear();
      long bytes = 0;
      ClusterLayout former = backups.layout(backupId);
      var distribution = ZonePlacement.restored(configured, settings.clusterSize(), former);
      ClusterLayout layout = layout(distribution, former);
      try (BrokerMarker marker = BrokerMarker.claim(logs, settings)) {
        marker.markAsRestored(point.fingerprint());
        new RequirementFile(logs).create();
        marker.keep(layout);
        for (Replicas held : distribution.of(settings.nodeId()))
          bytes += restore(held.partitionId(), marker);
      }
      backups.fetchErasures(directory.added().resolve(PendingErasures.DIRECTORY));
      OwnerOnly.restrict(logs);
      sync(logs);
      return new Result(bytes, layout, Zones.of(former));
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /// The second part of [#restore]. No broker may use the directory.
  public void finish() {
    try {
      directory.publish();
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private LogException failure(IOException cause) {
    return new LogException(
        "Expected to restore backup %d into '%s', but: %s"
            .formatted(backupId, directory.path(), cause.getMessage()),
        cause);
  }

  /// Applies the log of a partition to a replica, after [#restore]. A broker must not start from
  /// the directory afterwards.
  ///
  /// @throws LogException if the files cannot be read
  public void replay(int partitionId, Replica replica) {
    try (BrokerMarker marker = BrokerMarker.claim(directory.logs(), settings)) {
      UUID group = marker.groupOf(partitionId);
      LogReplay.run(partitionId, group, marker.logOf(group), replica, settings);
    } catch (IOException e) {
      throw new LogException(
          "Expected to replay partition %d, but: %s".formatted(partitionId, e.getMessage()), e);
    }
  }

  /// Brokers are as configured; partitions are what they were to each other.
  private ClusterLayout layout(PartitionDistribution distribution, ClusterLayout former)
      throws IOException {
    if (former == null) former = ClusterLayout.first(settings.clusterSize(), distribution);
    var partitions = new ArrayList<PartitionLayout>();
    for (Replicas each : distribution.partitions()) {
      int id = each.partitionId();
      String logId = backups.partition(backupId, id).group().toString();
      partitions.add(new PartitionLayout(id, each.members(), former.partition(id).base(), logId));
    }
    var founding = new Founding(settings.clusterSize(), former.founding().partitions(), backupId);
    return ClusterLayout.restored(founding, partitions, former.nextBase())
        .inZones(distribution.zones())
        .withSlots(former.slotOwners(), null);
  }

  /// The backup may have changed since the restore was planned.
  private void checkComplete(Backup backup, int partitionCount) throws IOException {
    if (backup == null || !backup.isComplete())
      throw new DamagedBackupException(
          "it is " + (backup == null ? "not in the store" : "not complete"), false);
    if (backup.partitionCount() != partitionCount)
      throw new IOException(
          "it has %d partitions, and not %d".formatted(backup.partitionCount(), partitionCount));
  }

  private long restore(int partitionId, BrokerMarker marker) throws IOException {
    BackupSource.Partition partition = backups.partition(backupId, partitionId);
    Path directory = marker.logOf(partition.group());
    Files.createDirectories(directory);
    // Before there is a log: storage without a vote is taken for new, and emptied.
    storeTerm(directory, partition.term());
    partition.fetch(directory);
    long bytes = partition.bytes();
    if (!point.ends().isEmpty()) {
      LogExtension.Added added =
          new LogExtension(shipped, point.ends().get(partitionId - 1), directory)
              .append(LogCache.of(settings).segmentBytes());
      storeTerm(directory, Math.max(partition.term(), added.term()));
      bytes += added.bytes();
    }
    gatherAdded(partitionId, directory, this.directory.added());
    marker.remember(partitionId, partition.group());
    return bytes;
  }

  private static void storeTerm(Path directory, long term) throws IOException {
    try (RaftStorage storage =
        RaftStorage.newBuilder()
            .setDirectory(directory.toFile())
            .setOption(StartupOption.RECOVER)
            .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
            .build()) {
      storage.initialize();
      storage.getMetadataFile().persist(RaftStorageMetadata.valueOf(term, null));
    }
  }

  /// Puts the records, the history and the documents of a partition to those of the others.
  private static void gatherAdded(int partitionId, Path partition, Path added) throws IOException {
    for (Path kind : RestoreDirectory.list(partition)) {
      String name = kind.getFileName().toString();
      if (!Files.isDirectory(kind) || OF_LOG.contains(name)) continue;
      Path to = added.resolve(name);
      merge(kind, name.equals(RECORDS) ? to.resolve(Integer.toString(partitionId)) : to);
    }
  }

  private static void merge(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    for (Path each : RestoreDirectory.list(from)) {
      Path target = to.resolve(each.getFileName());
      if (Files.isDirectory(each)) merge(each, target);
      else Files.move(each, target, StandardCopyOption.REPLACE_EXISTING);
    }
    Files.delete(from);
  }

  private static void sync(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path each : all.toList()) {
        if (Files.isDirectory(each)) {
          Disk.REAL.syncDirectory(each);
        } else {
          try (var file = Disk.REAL.open(each)) {
            Disk.REAL.sync(file);
          }
        }
      }
    }
  }
}
