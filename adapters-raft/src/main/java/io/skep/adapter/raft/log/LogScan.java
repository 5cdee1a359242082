package io.skep.adapter.raft.log;

import io.skep.adapter.raft.log.Housekeeping.Cancellable;
import io.skep.adapter.raft.snapshot.Snapshots;
import io.skep.adapter.raft.storage.SegmentName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies the entries of a log again and again, one file at a time. A quiet partition keeps them
/// for months, and would otherwise find their damage only when it starts.
///
/// A snapshot has all entries that are verified, so a damaged file can be dropped once it is full.
public final class LogScan {
  private static final Logger LOG = LoggerFactory.getLogger(LogScan.class);

  /// The pause between two files.
  private static final long STEP_MS = 10_000;

  private static final long STEPS_BETWEEN_ROUNDS = 360;

  private final int partitionId;
  private final Path directory;
  private final Snapshots snapshots;

  /// The first index of the file that this round has verified last.
  private long doneFirst = -1;

  private long idleSteps = STEPS_BETWEEN_ROUNDS;

  private LogScan(int partitionId, Path partition, Snapshots snapshots) {
    this.partitionId = partitionId;
    directory = partition.resolve("current");
    this.snapshots = snapshots;
  }

  /// Scans in the background until it is canceled.
  ///
  /// @param partition the directory of the partition
  public static Cancellable start(
      int partitionId, Path partition, Snapshots snapshots, Housekeeping housekeeping) {
    long stepMs = Long.getLong("skep.test.logScanStepMs", STEP_MS);
    return housekeeping.every(stepMs, new LogScan(partitionId, partition, snapshots)::advance);
  }

  /// Verifies the next file, if one is due.
  private synchronized void advance() {
    if (idleSteps > 0 && --idleSteps > 0) return;
    long upTo = snapshots.latestIndex();
    try {
      for (SegmentName segment : SegmentName.allIn(directory)) {
        if (segment.first() <= doneFirst || segment.first() > upTo) continue;
        doneFirst = segment.first();
        verify(segment, segment.isOpen() ? upTo : Math.min(upTo, segment.last()));
        return;
      }
    } catch (IOException e) {
      LOG.warn("Partition {}: could not list '{}' to verify its log", partitionId, directory, e);
    }
    doneFirst = -1;
    idleSteps = STEPS_BETWEEN_ROUNDS;
  }

  private void verify(SegmentName segment, long last) {
    // It may have been renamed or dropped meanwhile.
    if (isIntact(segment, last) || !Files.exists(segment.file())) return;
    LOG.error(
        "Partition {}: '{}' is damaged. Check the disk. A snapshot has its entries, so {}",
        partitionId,
        segment.file(),
        segment.isOpen()
            ? "the file is dropped when it is full. Until then, a restart needs the other replicas or a backup: without them, take a backup now"
            : "the file is dropped");
    if (!segment.isOpen()) snapshots.dropLogUpTo(segment.last());
  }

  private static boolean isIntact(SegmentName segment, long last) {
    try (var file = new SegmentFile(segment.file())) {
      long offset = SegmentFile.HEADER_BYTES;
      for (long index = segment.first(); index <= last; index++) {
        SegmentFile.Entry entry = file.entryAt(offset);
        if (entry == null || entry.index() != index) return false;
        offset = entry.end();
      }
      return file.hasHeader();
    } catch (IOException _) {
      return false;
    }
  }
}
