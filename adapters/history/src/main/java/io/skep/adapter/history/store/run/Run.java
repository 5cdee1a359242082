package io.skep.adapter.history.store.run;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.ByteSource;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.domain.view.Entity;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The immutable bytes of a run: items of many tables, each sorted by row ID. They are an array in
/// memory, or a file that is mapped into memory. Each use verifies what it reads, see [Section].
/// Thread-safe.
public final class Run implements AutoCloseable {
  /// `SKEPRUN1` in ASCII.
  static final long MAGIC = 0x534b455052554e31L;

  /// The length and checksum of the footer, and [#MAGIC].
  static final int TRAILER_BYTES = 2 * Integer.BYTES + Long.BYTES;

  private final ByteBuffer bytes;
  private final @Nullable Arena mapping;
  private final Supplier<SQLException> damage;
  private final long itemBytes;
  private final Section instanceSection;
  private final Map<Entity, RunTable> tables = new EnumMap<>(Entity.class);
  private final Part[] slices;
  private final int rows;

  /// Where a slice is.
  private record Part(
      Entity entity, int firstRow, int rows, long firstId, long lastId, Section section) {}

  private Run(ByteBuffer bytes, @Nullable Arena mapping, Supplier<SQLException> damage) {
    this.bytes = bytes;
    this.mapping = mapping;
    this.damage = damage;
    ByteSource footer = footer();
    itemBytes = footer.unsigned();
    instanceSection = readSection(footer);
    var parts = new ArrayList<Part>();
    int row = 0;
    for (ByteSource in = footer.array(); in.hasMore(); ) row = readTable(in, parts, row);
    rows = row;
    slices = parts.toArray(Part[]::new);
  }

  static Run inMemory(byte[] bytes) {
    return new Run(
        ByteBuffer.wrap(bytes), null, () -> DatabaseDamage.of("a run in memory is damaged"));
  }

  /// Maps a file into memory until the run is closed.
  ///
  /// @param damage records that the file is damaged, and returns the exception to throw
  @SuppressWarnings("MustBeClosedChecker") // The run closes the arena.
  public static Run map(Path file, Supplier<SQLException> damage) throws IOException {
    Arena arena = Arena.ofShared();
    try (FileChannel channel = FileChannel.open(file)) {
      return new Run(
          channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena).asByteBuffer(),
          arena,
          damage);
    } catch (IOException | RuntimeException e) {
      arena.close();
      throw e;
    }
  }

  /// Whether a file ends like a run, as opposed to a segment.
  public static boolean isOne(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      var end = ByteBuffer.allocate(Long.BYTES);
      return channel.size() >= Long.BYTES
          && channel.read(end, channel.size() - Long.BYTES) == Long.BYTES
          && end.getLong(0) == MAGIC;
    }
  }

  private ByteSource footer() {
    int trailer = bytes.limit() - TRAILER_BYTES;
    int length = trailer < 0 ? -1 : bytes.getInt(trailer);
    if (length < 0 || length > trailer || bytes.getLong(trailer + 2 * Integer.BYTES) != MAGIC)
      throw new UncheckedSqlException(damage.get());
    var footer = new byte[length];
    verified(trailer - length, length, bytes.getInt(trailer + Integer.BYTES)).get(footer);
    return new ByteSource(footer);
  }

  /// Returns the number of the row after the table's last.
  private int readTable(ByteSource in, List<Part> parts, int firstRow) {
    Table table = Layout.tableOf(in.signed());
    if (table == null) throw new UncheckedSqlException(damage.get());
    var columns = new long[in.count()];
    Arrays.setAll(columns, _ -> in.signed());
    int firstSlice = parts.size();
    int row = firstRow;
    for (ByteSource each = in.array(); each.hasMore(); row += parts.getLast().rows)
      parts.add(
          new Part(
              table.entity(), row, each.count(), each.signed(), each.signed(), readSection(each)));
    tables.put(
        table.entity(), new RunTable(table, columns, firstSlice, parts.size(), firstRow, row));
    return row;
  }

  private Section readSection(ByteSource in) {
    return new Section(bytes, in.count(), in.count(), (int) in.signed(), damage);
  }

  private ByteBuffer verified(int at, int length, int checksum) {
    return new Section(bytes, at, length, checksum, damage).verified();
  }

  boolean isInMemory() {
    return mapping == null;
  }

  /// The bytes of a run in memory.
  @SuppressWarnings("ByteBufferBackingArray") // It wraps a whole array.
  byte[] array() {
    return bytes.array();
  }

  int size() {
    return bytes.limit();
  }

  int rows() {
    return rows;
  }

  /// The sum of all [RunItem#bytes].
  long itemBytes() {
    return itemBytes;
  }

  @Nullable RunTable table(Entity entity) {
    return tables.get(entity);
  }

  /// Begins one use of a slice.
  Slice slice(int index) {
    Part part = slices[index];
    return new Slice(
        this,
        part.section.reader(),
        requireNonNull(tables.get(part.entity)),
        part.firstRow,
        part.rows);
  }

  /// Verifies all of a slice now.
  void verifySlice(int index) {
    if (mapping != null) slices[index].section.verified();
  }

  /// The slice with a row number.
  Slice sliceOfRow(int row) {
    int low = 0;
    for (int high = slices.length - 1; low < high; ) {
      int middle = (low + high + 1) >>> 1;
      if (slices[middle].firstRow <= row) low = middle;
      else high = middle - 1;
    }
    return slice(low);
  }

  /// The only slice that may have an item, `null` if there is none.
  @Nullable Slice sliceOfId(Entity entity, long id) {
    RunTable table = tables.get(entity);
    if (table == null || id > slices[table.endSlice - 1].lastId) return null;
    int low = table.firstSlice;
    for (int high = table.endSlice - 1; low < high; ) {
      int middle = (low + high) >>> 1;
      if (slices[middle].lastId < id) low = middle + 1;
      else high = middle;
    }
    if (id < slices[low].firstId) return null;
    Slice slice = slice(low);
    return slice.mayHave(Slice.KEY_FILTER, id) ? slice : null;
  }

  /// Begins one use of the index.
  InstanceIndex instances() {
    return new InstanceIndex(instanceSection.reader());
  }

  /// The frame is followed by its checksum, so that a merge copies no damage.
  LongText longText(int at, int length, long hash) {
    return new LongText(verified(at, length, bytes.getInt(at + length)), hash);
  }

  /// Unmaps the file. Further reads throw [IllegalStateException].
  @Override
  public void close() {
    if (mapping != null) mapping.close();
  }
}
