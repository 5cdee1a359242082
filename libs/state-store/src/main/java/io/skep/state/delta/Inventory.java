package io.skep.state.delta;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.skep.disk.Disk;
import io.skep.state.Places;
import io.skep.state.RecordScan;
import io.skep.state.StateFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Lists the live records of some state files with their fingerprints, in key order, so that a
/// leader and a follower can compare their states.
///
/// A broker with a full heap must still send and receive snapshots, so the list is sorted in runs
/// in a temporary file: 25 bytes on disk for each record, and a few megabytes of heap in all.
final class Inventory implements AutoCloseable {
  private static final int RUN_ENTRIES = 1 << 15;
  private static final int READ_ENTRIES = 128;
  private static final int ENTRY_BYTES = 8 + 1 + 8 + 8;

  /// Of the entries with one key, the newest comes first.
  private static final Comparator<Entry> ORDER =
      (one, other) -> {
        if (one.key() != other.key()) return Long.compare(one.key(), other.key());
        if (one.isSalvaged() != other.isSalvaged()) return one.isSalvaged() ? -1 : 1;
        return Long.compare(other.place(), one.place());
      };

  private final Fingerprints fingerprints;
  private final FileChannel runs;
  private final List<Entry> unsorted = new ArrayList<>();
  private long writtenBytes;

  /// A record, or a tombstone.
  ///
  /// @param isSalvaged whether it is in a file of an interrupted transfer
  /// @param place see [Places]. A tombstone has offset 0 in the file with which its key was
  ///   deleted, which sorts it between the records that it hides and those that it does not
  record Entry(long key, boolean isSalvaged, long place, long fingerprint) {
    private boolean isTombstone() {
      return Places.offset(place) == 0;
    }
  }

  /// @param temporary an existing directory
  Inventory(Path temporary, Fingerprints fingerprints) throws IOException {
    this.fingerprints = fingerprints;
    Path file = Files.createTempFile(temporary, "inventory", "");
    runs = FileChannel.open(file, READ, WRITE, DELETE_ON_CLOSE);
  }

  /// Reads a file of a snapshot to its end.
  ///
  /// @throws IOException if it is damaged
  void add(StateFile file, BooleanSupplier cancelled) throws IOException {
    ByteBuffer tombstones = file.tombstones();
    while (tombstones.hasRemaining())
      add(new Entry(tombstones.getLong(), false, Places.of(tombstones.getInt(), 0), 0), cancelled);
    RecordScan scan = file.scan();
    while (scan.next()) add(entry(file, scan, false), cancelled);
  }

  /// Reads a file of an interrupted transfer as far as it is intact. Its tombstones are ignored:
  /// they do not apply to the files of the snapshot.
  void salvage(StateFile file, BooleanSupplier cancelled) throws IOException {
    RecordScan scan = file.scan();
    while (hasIntactRecord(scan)) add(entry(file, scan, true), cancelled);
  }

  private static boolean hasIntactRecord(RecordScan scan) {
    try {
      return scan.next();
    } catch (IOException _) {
      // The leader sends the rest.
      return false;
    }
  }

  private Entry entry(StateFile file, RecordScan scan, boolean isSalvaged) {
    long place = Places.of(file.entry().sequence(), scan.offset());
    return new Entry(scan.key(), isSalvaged, place, fingerprints.of(scan.key(), scan.bytes()));
  }

  private void add(Entry entry, BooleanSupplier cancelled) throws IOException {
    if (cancelled.getAsBoolean()) throw new InterruptedIOException("the transfer was canceled");
    unsorted.add(entry);
    if (unsorted.size() == RUN_ENTRIES) writeRun();
  }

  private void writeRun() throws IOException {
    unsorted.sort(ORDER);
    var run = ByteBuffer.allocate(unsorted.size() * ENTRY_BYTES);
    for (Entry entry : unsorted) {
      run.putLong(entry.key()).put((byte) (entry.isSalvaged() ? 1 : 0));
      run.putLong(entry.place()).putLong(entry.fingerprint());
    }
    unsorted.clear();
    Disk.REAL.write(runs, run.flip(), writtenBytes);
    writtenBytes += run.limit();
  }

  /// Starts at the lowest key. No file may be added afterwards.
  Cursor cursor() throws IOException {
    writeRun();
    return new Cursor();
  }

  @Override
  public void close() throws IOException {
    runs.close();
  }

  /// Iterates over the newest record of each key, and skips deleted keys.
  final class Cursor {
    private final PriorityQueue<Run> merged =
        new PriorityQueue<>(Comparator.comparing(run -> run.first, ORDER));

    private Cursor() throws IOException {
      long runBytes = (long) RUN_ENTRIES * ENTRY_BYTES;
      for (long at = 0; at < writtenBytes; at += runBytes)
        merged.add(new Run(at, Math.min(at + runBytes, writtenBytes)));
    }

    /// The next record, or `null` if there is none with a key up to `lastKey`.
    @Nullable Entry nextUpTo(long lastKey) throws IOException {
      for (Run run; (run = merged.peek()) != null && run.first.key() <= lastKey; ) {
        Entry newest = run.first;
        skip(newest.key());
        if (!newest.isTombstone()) return newest;
      }
      return null;
    }

    private void skip(long key) throws IOException {
      for (Run run; (run = merged.peek()) != null && run.first.key() == key; ) {
        merged.remove();
        if (run.advance()) merged.add(run);
      }
    }
  }

  /// A sorted part of the file that is not empty.
  private final class Run {
    private final ByteBuffer buffer = ByteBuffer.allocate(READ_ENTRIES * ENTRY_BYTES).limit(0);
    private final long end;
    private long at;
    private Entry first;

    Run(long at, long end) throws IOException {
      this.at = at;
      this.end = end;
      first = read();
    }

    /// @return whether there is another entry
    boolean advance() throws IOException {
      if (at == end && !buffer.hasRemaining()) return false;
      first = read();
      return true;
    }

    private Entry read() throws IOException {
      if (!buffer.hasRemaining()) {
        buffer.clear().limit((int) Math.min(buffer.capacity(), end - at));
        while (buffer.hasRemaining())
          if (runs.read(buffer, at + buffer.position()) < 0)
            throw new IOException("the temporary list of records is truncated");
        at += buffer.flip().limit();
      }
      return new Entry(buffer.getLong(), buffer.get() != 0, buffer.getLong(), buffer.getLong());
    }
  }
}
