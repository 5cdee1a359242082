package io.skep.adapter.history.store.run;

import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.disk.Disk;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/// Writes the live items of several runs as one.
///
/// @param inputs copies that do not change
record RunMerge(List<OpenRun> inputs) {
  /// Runs are merged when this many have about the same size. An item is then written once more for
  /// each such factor of growth, and a lookup reads up to this many runs for each.
  private static final int FAN_IN = 6;

  /// Smaller runs all count as having the same size.
  private static final long SMALL_BYTES = 64 << 10;

  /// The index of instances is built in memory, with about 16 bytes for each row.
  private static final int MOST_ROWS =
      Math.clamp(Runtime.getRuntime().maxMemory() / 512, 1 << 17, 1 << 22);

  /// A deletion rewrites the runs with its items, so they grow only as far as limits their number.
  private static final long USUAL_MOST_BYTES = 128 << 20;

  private static final long MOST_BYTES = 1 << 30;
  private static final int FULL_RUNS = 32;

  /// Chooses runs of about the same size, the smallest first.
  ///
  /// @return empty if no merge is due
  static List<OpenRun> choose(List<OpenRun> runs) {
    long mostBytes =
        Math.clamp(new Runs(runs).liveBytes() / FULL_RUNS, USUAL_MOST_BYTES, MOST_BYTES);
    var tiers = new TreeMap<Integer, List<OpenRun>>();
    for (OpenRun run : runs)
      if (run.liveBytes() < mostBytes / 2 && run.liveRows() < MOST_ROWS / 2)
        tiers.computeIfAbsent(tierOf(run.liveBytes()), _ -> new ArrayList<>()).add(run);
    for (List<OpenRun> tier : tiers.values()) {
      if (tier.size() < FAN_IN) continue;
      tier.sort(Comparator.comparingLong(OpenRun::liveBytes));
      long bytes = 0;
      long rows = 0;
      int count = 0;
      for (OpenRun run : tier) {
        bytes += run.liveBytes();
        rows += run.liveRows();
        if (bytes <= mostBytes && rows <= MOST_ROWS) count++;
      }
      return tier.subList(0, count);
    }
    return List.of();
  }

  private static int tierOf(long bytes) {
    int tier = 0;
    for (long limit = SMALL_BYTES; bytes > limit; limit *= FAN_IN) tier++;
    return tier;
  }

  /// The next live row of a table in one run.
  private static final class Cursor {
    private final OpenRun run;
    private final RunTable table;
    private int index;
    private Slice slice;
    private int row = -1;
    long id;

    Cursor(OpenRun run, RunTable table) {
      this.run = run;
      this.table = table;
      index = table.firstSlice;
      slice = run.run.slice(index);
    }

    boolean advance() {
      do {
        if (++row < slice.rows) continue;
        // A page may have been read from the disk again while the slice was copied.
        run.run.verifySlice(index);
        if (++index == table.endSlice) return false;
        slice = run.run.slice(index);
        row = 0;
      } while (run.dead.has(slice.firstRow + row));
      id = slice.cell(row, Slice.ID);
      return true;
    }
  }

  /// Writes the run, and returns its number of rows.
  ///
  /// @throws InterruptedIOException if it is no longer wanted
  int write(OutputStream out, BooleanSupplier isWanted) throws IOException {
    try (var writer = new RunWriter(out)) {
      for (Table table : Table.OF_RUNS) {
        var cursors = new PriorityQueue<Cursor>(Comparator.comparingLong(cursor -> cursor.id));
        for (OpenRun run : inputs) {
          RunTable stored = run.run.table(table.entity());
          Cursor cursor = stored == null ? null : new Cursor(run, stored);
          if (cursor != null && cursor.advance()) cursors.add(cursor);
        }
        for (Cursor next = cursors.poll(); next != null; next = cursors.poll()) {
          if (!isWanted.getAsBoolean()) throw new InterruptedIOException("the merge was cancelled");
          long before = cursors.isEmpty() ? Long.MAX_VALUE : cursors.element().id;
          int left = 1_000;
          boolean isMore;
          do {
            RunItem item = RunItem.of(next.run, next.slice, next.row);
            writer.add(item, item.owner());
            isMore = next.advance();
          } while (isMore && next.id < before && --left > 0);
          if (isMore) cursors.add(next);
        }
      }
      writer.finish();
      return writer.rows();
    }
  }

  Run inMemory() {
    var out = new ByteArrayOutputStream(Math.toIntExact(new Runs(inputs).liveBytes() + 1_024));
    try {
      write(out, () -> true);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Run.inMemory(out.toByteArray());
  }

  /// A complete and synced file, which is not under its name yet.
  record Written(Path path, long number, String name) {}

  /// Writes the run to a temporary file, and leaves none behind on failure.
  Written toFile(SegmentFiles files, long number, BooleanSupplier isWanted) throws IOException {
    files.createDirectory();
    Path path = files.path("run-" + number + ".unfinished");
    Files.deleteIfExists(path);
    try (FileChannel channel = Disk.REAL.create(path)) {
      var checked = new CheckedOutputStream(Channels.newOutputStream(channel), new CRC32C());
      var out = new BufferedOutputStream(checked, 1 << 16);
      OpenRun first = inputs.getFirst();
      boolean isReady = inputs.size() == 1 && first.run.isInMemory() && first.dead.count() == 0;
      if (isReady) writeInPieces(first.run.array(), out);
      int rows = isReady ? first.run.rows() : write(out, isWanted);
      out.flush();
      Disk.REAL.sync(channel);
      return new Written(
          path, number, SegmentFiles.name(number, rows, (int) checked.getChecksum().getValue()));
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(path);
      throw e;
    }
  }

  /// A channel keeps a native buffer of the size of its largest write.
  private static void writeInPieces(byte[] bytes, OutputStream out) throws IOException {
    for (int at = 0; at < bytes.length; at += 1 << 16)
      out.write(bytes, at, Math.min(1 << 16, bytes.length - at));
  }
}
