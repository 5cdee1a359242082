package io.skep.partition.backup;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Engine;
import io.skep.partition.leader.LeaderDuty;
import io.skep.partition.state.PartitionOrigin;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.RecordSink;
import io.skep.port.out.Scheduler;
import io.skep.port.out.backup.BackupAddition;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.DamagedFileException;
import io.skep.port.out.history.HistoryFeed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Saves a partition to the backup store when a backup mark is committed in its log. Only the
/// leader does this. The backup contains the state, records and history as of the mark.
public final class BackupWriter implements LeaderDuty {
  /// The directory of the history's files in a backup.
  private static final String HISTORY = "history";

  private final int partitionId;
  private final long base;
  private final Optional<BackupStore> store;
  private final RecordSink records;
  private final Set<BackupAddition> additions;
  private final HistoryFeed feed;
  private final Supplier<HistoryFeed.Copy> history;
  private final Supplier<@Nullable ClusterLayout> layout;
  private final OperatorLog log;
  private final Scheduler scheduler;

  /// The ID of the last marked backup. Used only by the thread that applies entries.
  private long marked;

  /// @param history pins a copy of the history as of the last committed turn
  /// @param layout supplies the newest layout that the replica follows
  public BackupWriter(
      PartitionOrigin origin,
      Scheduler scheduler,
      RecordSink recordSink,
      HistoryFeed feed,
      OperatorLog operatorLog,
      Optional<BackupStore> store,
      Set<BackupAddition> additions,
      Supplier<HistoryFeed.Copy> history,
      Supplier<@Nullable ClusterLayout> layout) {
    this.layout = layout;
    this.feed = feed;
    this.history = history;
    this.scheduler = scheduler;
    this.partitionId = origin.partitionId();
    this.base = origin.base();
    this.store = store;
    this.records = recordSink;
    this.additions = additions;
    this.log = operatorLog;
  }

  /// Skips earlier marks: the leader at that time was responsible for storing their backups.
  @Override
  public void prepare(Engine engine) {
    notice(engine.state().backupMark().backupId());
  }

  /// Records the ID of the last backup that is marked in the log.
  ///
  /// @return whether the ID has changed
  public boolean notice(long backupId) {
    boolean isNew = backupId != marked;
    marked = backupId;
    return isNew;
  }

  /// Starts saving the partition in the background.
  ///
  /// @param index the index of the committed log entry that contains the mark
  /// @param position the position of that entry's last record
  /// @param isRetired whether the partition has retired since the backup began
  public void take(
      long backupId, long index, long position, boolean isRetired, PartitionLog partition) {
    if (isRetired) {
      log.warn(
          "Expected partition %d to be in backup %d, but it is being deleted: take another backup"
              .formatted(partitionId, backupId));
      return;
    }
    if (store.isEmpty()) return;
    if (!store.get().isOpen()) {
      log.warn(
          "Expected a backup store for partition %d of backup %d, but this broker has none: set zeebe.broker.data.backup.* on all brokers"
              .formatted(partitionId, backupId));
      return;
    }
    var files = new LinkedHashMap<String, BackupAddition.Held>();
    files.put("records", directory -> records.copy(partitionId, position, directory));
    for (BackupAddition each : additions)
      files.put(each.directory(), each.at(partitionId, position));
    // The history is last: its copy can be written only once, and the others may be retried.
    if (feed.isOpen()) files.put(HISTORY, held(history.get()));
    // Start immediately, because the log after the last snapshot is eventually deleted.
    scheduler.runBlocking(
        "backup-%d-%d".formatted(partitionId, backupId),
        () -> store(backupId, index, position, partition, files));
  }

  private BackupAddition.Held held(HistoryFeed.Copy copy) {
    return new BackupAddition.Held() {
      @Override
      public void copyInto(Path directory) {
        try {
          copy.writeTo(directory.resolve("partition-%d.db".formatted(partitionId)));
        } catch (IOException e) {
          throw new UncheckedIOException(
              "Expected to copy the history into '%s', but: %s"
                  .formatted(directory, e.getMessage()),
              e);
        }
      }

      @Override
      public void close() {
        copy.close();
      }
    };
  }

  private static void copy(Map<String, BackupAddition.Held> files, Path parent) throws IOException {
    for (var each : files.entrySet())
      each.getValue().copyInto(Files.createDirectory(parent.resolve(each.getKey())));
  }

  /// False for the mark of a backup that the lost cluster took, which can reach a restored
  /// partition.
  private boolean isOfThisHistory(long backupId) throws IOException {
    ClusterLayout now = layout.get();
    return now == null || BackupLayouts.isSameHistory(store.orElseThrow().layout(backupId), now);
  }

  private void store(
      long backupId,
      long index,
      long position,
      PartitionLog partition,
      Map<String, BackupAddition.Held> files) {
    try {
      BackupStore.Source source = () -> partition.copy(index, parent -> copy(files, parent));
      if (isOfThisHistory(backupId)
          && store.get().store(backupId, partitionId, base, position, source))
        log.info("Partition %d was saved to backup %d".formatted(partitionId, backupId));
      else
        log.info(
            "Partition %d is not part of backup %d: it was added or restored after the backup started, or this broker's store has no such backup"
                .formatted(partitionId, backupId));
    } catch (IOException | RuntimeException e) {
      log.error("Failed to save partition %d to backup %d".formatted(partitionId, backupId), e);
      // Otherwise each later backup would fail on the same file, or on the next damaged one.
      if (e instanceof DamagedFileException damaged && damaged.name().startsWith(HISTORY + "/"))
        feed.verifySegments(partitionId);
    } finally {
      files.values().forEach(BackupAddition.Held::close);
    }
  }
}
