package io.skep.adapter.export;

import io.skep.adapter.export.host.ExporterStates;
import io.skep.adapter.export.stream.Gap;
import io.skep.adapter.export.stream.RecordFiles;
import io.skep.adapter.export.stream.RecordTransfer;
import io.skep.adapter.export.stream.StoredRecord;
import io.skep.domain.engine.admin.clock.ClockEvent.ClockMoved;
import io.skep.domain.engine.admin.erasure.ErasureCommand.ScrubFiles;
import io.skep.domain.engine.admin.export.ExportCommand;
import io.skep.domain.engine.admin.purge.PurgeEvent.PartitionPurged;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.limit.Footprint;
import io.skep.domain.protocol.PeerCall.ReadRecords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Converts the records of one partition and writes them to its record files, on a dedicated
/// thread. The partition's thread only queues them, and exporters read the files.
final class PartitionRecords {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionRecords.class);

  /// The queue's capacity in bytes, measured by [Footprint]: 100,000 small records, or fewer in a
  /// small heap.
  private static final long MOST_WAITING =
      Math.min(100_000L * Footprint.RECORD_BYTES, Runtime.getRuntime().maxMemory() / 16);

  /// The number of buffered bytes that triggers a write.
  private static final int PLENTY = 1 << 18;

  /// The polling interval. Records arrive in bursts, so a few polls are cheaper for the producer
  /// than waking the writer. Each poll that finds records causes a write, and wakes every exporter.
  /// A longer interval would delay exporters noticeably.
  private static final long LOOK_NANOS = 20_000_000;

  /// How often the producer checks for room in a full queue.
  private static final long ROOM_NANOS = 4_000_000;

  private static final int LOOKS = 2;
  private static final long RETRY_NANOS = 1_000_000_000;

  private final int partitionId;
  private final RecordFiles files;
  private final ExporterStates states;
  private final List<String> exporterIds;
  private final ProtocolRecordMapper words;
  private final Runnable written;
  private final Runnable missing;
  private final Thread thread;
  private final Queue<Item> items = new ConcurrentLinkedQueue<>();

  /// The total bytes queued. Only the producer writes it.
  private volatile long broughtBytes;

  /// The total bytes taken from the queue. Only the writer thread writes it.
  private volatile long takenBytes;

  /// The last position that was seen, whether or not its record is exported.
  private long seen;

  private volatile boolean asleep;
  private volatile boolean closed;

  /// Why writes to the disk fail, or `null` while they succeed.
  private volatile String failure;

  /// How many records were replaced by `ERROR` records.
  private final AtomicLong fallbacks = new AtomicLong();

  /// Whether records were skipped, so that a replay of the log must regenerate them.
  private volatile boolean incomplete;

  private sealed interface Item {}

  private record Brought(List<Record> records, long bytes) implements Item {}

  /// A task that runs after all earlier queued records.
  private record Step(IoStep work, CompletableFuture<Void> done) implements Item {}

  @FunctionalInterface
  private interface IoStep {
    void run() throws IOException;
  }

  /// @param written called when there are new records to read
  /// @param missing called when a gap in the records is found
  PartitionRecords(
      int partitionId,
      RecordFiles files,
      ExporterStates states,
      List<String> exporterIds,
      Runnable written,
      Runnable missing) {
    this.partitionId = partitionId;
    this.files = files;
    this.states = states;
    this.exporterIds = exporterIds;
    this.written = written;
    this.missing = missing;
    this.words = new ProtocolRecordMapper(partitionId, fallbacks::incrementAndGet);
    this.seen = files.last();
    thread = Thread.ofPlatform().daemon().name("records-" + partitionId).start(this::run);
  }

  /// Why records cannot be written to disk, or an empty string if they can.
  String problem() {
    if (incomplete)
      return "its records could not be written and are skipped; free disk space and restart the broker";
    String cause = failure;
    return cause == null ? "" : "its records cannot be written: " + cause;
  }

  /// How many records could not be converted since the start.
  long fallbacks() {
    return fallbacks.get();
  }

  /// Queues the records of a turn. Blocks only if the queue is full.
  @SuppressWarnings("NonAtomicVolatileUpdate") // Only the partition's thread writes the count.
  void accept(List<Record> records) {
    if (records.isEmpty() || incomplete) return;
    long bytes = Footprint.ofRecords(records);
    items.add(new Brought(records, bytes));
    broughtBytes = broughtBytes + bytes;
    // A pause or a switch has been answered, so it takes effect without waiting for the next poll.
    if (asleep || records.getFirst().content() instanceof ExportCommand) LockSupport.unpark(thread);
    if (broughtBytes - takenBytes > MOST_WAITING) awaitRoom();
  }

  private void awaitRoom() {
    // The writer may be between two polls.
    LockSupport.unpark(thread);
    while (broughtBytes - takenBytes > MOST_WAITING && !closed) {
      if (failure != null) {
        giveUp();
        return;
      }
      LockSupport.parkNanos(ROOM_NANOS);
    }
  }

  private void giveUp() {
    incomplete = true;
    LOG.error(
        "Partition {}: records cannot be written and are skipped from now on. The log is kept: once the disk is writable, restart the broker to regenerate them",
        partitionId);
  }

  /// Runs work on the writer thread once all records queued so far are written.
  void afterwards(Runnable work) {
    then(work::run)
        .exceptionally(
            e -> {
              LOG.error("Partition {}: a task on its record files has failed", partitionId, e);
              return null;
            });
  }

  private CompletableFuture<Void> then(IoStep work) {
    var step = new Step(work, new CompletableFuture<>());
    items.add(step);
    LockSupport.unpark(thread);
    return step.done;
  }

  /// Waits until all records up to a position are synced to disk. They must already be queued.
  ///
  /// @throws UncheckedIOException if they cannot be written
  void persist(long position) {
    CompletableFuture<Void> done = then(() -> persistHere(position));
    try {
      done.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof IOException io ? new UncheckedIOException(io) : e;
    }
  }

  /// Waits until all queued records are written, and any gap up to a position is recorded.
  ///
  /// @param restored see [io.skep.port.out.RecordSink#isWhole]
  void settle(long restored) {
    then(() -> missUpTo(restored)).join();
  }

  /// See [io.skep.port.out.RecordSink#restored]. The next record would reveal the gap too, but
  /// exporters that had started by then would read across it.
  void restored(long position) {
    afterwards(() -> missUpTo(position));
  }

  private void missUpTo(long position) {
    if (position <= seen) return;
    miss(new Gap(seen, position));
    seen = position;
  }

  /// See [RecordFiles#leaveDamaged]. Waits for the writer thread.
  void leaveDamagedFile() {
    then(files::leaveDamaged).join();
  }

  /// See [io.skep.port.out.RecordSink#copy].
  void copy(long position, Path directory) throws IOException {
    then(() -> {}).join();
    files.copy(position, directory);
    states.copy(directory.resolve(ExporterStates.FILE), position);
  }

  private void persistHere(long position) throws IOException {
    if (incomplete)
      throw new IOException(
          "Expected all records of partition %d to be on disk, but some were skipped"
              .formatted(partitionId));
    files.mark(position);
    files.write();
    files.sync();
    states.store();
    seen = Math.max(seen, position);
  }

  // ---- the thread

  private void run() {
    int looks = 0;
    while (true) {
      Item item = items.poll();
      if (item != null) {
        take(item);
        looks = 0;
        continue;
      }
      write();
      if (closed) break;
      if (looks++ < LOOKS) LockSupport.parkNanos(LOOK_NANOS);
      else sleep();
    }
    files.close();
  }

  private void sleep() {
    asleep = true;
    if (items.isEmpty() && !closed) LockSupport.park(this);
    asleep = false;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Only the writer's thread writes the count.
  private void take(Item item) {
    switch (item) {
      case Brought(var records, long bytes) -> {
        for (Record record : records) {
          take(record);
          // Also within a turn, because the record of each deployed process has the whole file.
          if (files.waitingBytes() >= PLENTY) write();
        }
        takenBytes = takenBytes + bytes;
      }
      case Step(var work, var done) -> {
        write();
        try {
          work.run();
          done.complete(null);
        } catch (IOException | RuntimeException e) {
          done.completeExceptionally(e);
        }
      }
    }
  }

  private void take(Record record) {
    long position = record.position();
    if (record.content() instanceof ExportCommand command && record.rejection() == null) {
      states.apply(command, position);
      written.run();
    }
    if (record.content() instanceof ClockMoved moved) states.moveClock(moved.setting(), position);
    words.follow(record);
    // A replay from a checkpoint regenerates records that the files already have.
    if (position <= seen) return;
    missUpTo(position - 1);
    seen = position;
    if (record.content() instanceof PartitionPurged) purged(position);
    if (record.content() instanceof ScrubFiles) untilDone(() -> endFileBefore(position));
    StoredRecord stored = words.of(record);
    if (stored != null) untilDone(() -> files.append(stored));
  }

  /// Starts a new file, so that records before an erasure can be deleted once they are exported.
  private void endFileBefore(long position) throws IOException {
    files.mark(position - 1);
    files.leaveGap(position);
  }

  /// Stores the purge before any later record, because a replay skips what the files already have.
  private void purged(long position) {
    states.purge(exporterIds, position);
    untilDone(states::store);
    written.run();
  }

  /// Records a gap: records that were produced while no exporter was configured, or on other
  /// brokers while this one was down.
  private void miss(Gap gap) {
    untilDone(
        () -> {
          // Records that fill the gap must follow this mark, or recovery would treat them as torn.
          files.mark(gap.after());
          files.leaveGap(gap.upTo() + 1);
          states.miss(gap);
          states.store();
        });
    missing.run();
  }

  /// Reads records for another replica that lacks them.
  ///
  /// @param answer receives the exporters' state, followed by a piece of the records
  void give(ReadRecords wanted, int maxBytes, Consumer<byte[]> answer) {
    afterwards(
        () -> {
          long upTo = Math.min(wanted.upTo(), seen);
          Thread.startVirtualThread(
              () -> answer.accept(read(wanted, Math.max(upTo, wanted.after()), maxBytes)));
        });
  }

  private byte[] read(ReadRecords wanted, long upTo, int maxBytes) {
    try {
      byte[] told = wanted.skippedBytes() > 0 ? new byte[0] : states.told();
      long whole = states.wholeUpTo(new Gap(wanted.after(), upTo));
      byte[] piece =
          whole <= wanted.after()
              ? new byte[0]
              : RecordTransfer.read(
                  files,
                  new Gap(wanted.after(), whole),
                  wanted.skippedBytes(),
                  maxBytes - told.length - Integer.BYTES);
      return ByteBuffer.allocate(Integer.BYTES + told.length + piece.length)
          .putInt(told.length)
          .put(told)
          .put(piece)
          .array();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void write() {
    if (files.waitingBytes() == 0) return;
    untilDone(files::write);
    written.run();
  }

  private void untilDone(IoStep step) {
    while (!incomplete) {
      try {
        step.run();
        if (failure != null) LOG.info("Partition {}: records can be written again", partitionId);
        failure = null;
        return;
      } catch (IOException e) {
        if (failure == null)
          LOG.error(
              "Partition {}: expected to write records, but: {}. Retrying",
              partitionId,
              e.toString());
        failure = e.toString();
        // Later records are skipped too: a replay regenerates everything after the last one.
        if (closed) incomplete = true;
        else LockSupport.parkNanos(RETRY_NANOS);
      }
    }
  }

  /// Writes the queued records, and stops the thread.
  void close() {
    closed = true;
    LockSupport.unpark(thread);
    try {
      if (!thread.join(java.time.Duration.ofSeconds(5)))
        LOG.warn("Partition {}: could not write the last records to disk", partitionId);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
