package io.skep.adapter.export;

import io.skep.adapter.export.stream.DamagedFile;
import io.skep.adapter.export.stream.RecordFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies the record files of a partition in turn, and replaces the damaged part of a file with
/// the records of another replica. Until then, exporters and backups fail at the damage.
final class RecordRepair {
  private static final Logger LOG = LoggerFactory.getLogger(RecordRepair.class);

  /// The pause between two files, each of which takes some milliseconds.
  private static final Duration SCAN_PAUSE = Duration.ofMinutes(5);

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(5);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

  private final int partitionId;
  private final RecordFiles files;
  private final PartitionRecords records;
  private final Supplier<List<RecordSource>> sources;
  private final Semaphore wakeUps = new Semaphore(0);
  private final Thread thread;
  private volatile boolean isClosed;

  RecordRepair(
      int partitionId,
      RecordFiles files,
      PartitionRecords records,
      Supplier<List<RecordSource>> sources) {
    this.partitionId = partitionId;
    this.files = files;
    this.records = records;
    this.sources = sources;
    files.onDamage(wakeUps::release);
    thread = Thread.ofVirtual().name("record-repair-" + partitionId).start(this::run);
  }

  private void run() {
    try {
      for (Duration pause = SCAN_PAUSE; ; ) {
        boolean isWoken = wakeUps.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
        if (isClosed) return;
        pause = step(!isWoken && pause.equals(SCAN_PAUSE)) ? SCAN_PAUSE : RETRY_PAUSE;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// @return whether no known damage is left
  private boolean step(boolean isScanDue) {
    try {
      if (isScanDue) files.verifyNext();
      if (!files.hasDamage()) return true;
      List<RecordSource> others = sources.get();
      if (others.isEmpty()) return false;
      records.leaveDamagedFile();
      boolean isDone = true;
      for (DamagedFile file : files.damaged()) isDone &= repair(file, others);
      return isDone;
    } catch (IOException | CompletionException e) {
      LOG.warn(
          "Partition {}: could not check or repair its records: {}", partitionId, e.toString());
      return false;
    }
  }

  private boolean repair(DamagedFile file, List<RecordSource> others) throws IOException {
    for (RecordSource source : others) {
      if (!file.repair(wanted -> source.fetch(wanted, () -> isClosed))) continue;
      LOG.info("Partition {}: repaired {} from broker {}", partitionId, file, source.nodeId());
      return true;
    }
    return false;
  }

  /// Stops the work. No file is replaced after this returns, unless the disk hangs.
  void close() {
    isClosed = true;
    wakeUps.release();
    try {
      thread.join(STOP_TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
