package io.skep.adapter.history.store.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.pack.ByteSource;
import io.skep.adapter.history.store.pack.Group;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.adapter.history.store.pack.ValueFilter;
import io.skep.adapter.history.store.value.Difference;
import java.nio.ByteBuffer;
import java.util.List;

/// Up to a few thousand rows of one table in a [Run], in the order of their IDs. Rows have a fixed
/// width, so any cell is read without decoding others. `formats.md` describes the format, and
/// [SliceEncoder] writes it. An object serves one lookup or scan, see [Section.Reader].
final class Slice {
  /// The cells that precede the table's columns in each row.
  static final int ID = 0;

  static final int PRESENT = 1;

  /// See [RunItem#owner].
  static final int OWNER = 2;

  /// The bytes of the texts that were stored for this row first.
  static final int TEXT_BYTES = 3;

  static final int OWN_CELLS = 4;

  /// The header has the width of a row, and then the offsets of these sections.
  static final int ROWS = 1;

  static final int GROUPS = 2;
  static final int TEXTS = 3;
  static final int KEY_FILTER = 4;
  static final int TEXT_FILTER = 5;
  static final int SUMMARY = 6;
  static final int END = 7;
  static final int HEADER_BYTES = 8 * Integer.BYTES;

  /// For each cell: its lowest value, its offset in a row, and its width.
  static final int CELL_BYTES = Long.BYTES + 2 * Short.BYTES;

  /// The kinds of text. An entry is its kind, its length, and its bytes.
  static final int PLAIN = 0;

  static final int DIFFERENCE = 1;

  /// Its bytes are the offset and length of the frame in the run, and the text's hash.
  static final int LONG = 2;

  final RunTable table;

  /// The run's number for the first row.
  final int firstRow;

  final int rows;
  private final Run run;
  private final Section.Reader bytes;

  /// The header and the descriptions of the cells.
  private final ByteBuffer head;

  private final int rowsAt;
  final int rowBytes;

  Slice(Run run, Section.Reader bytes, RunTable table, int firstRow, int rows) {
    this.run = run;
    this.bytes = bytes;
    this.table = table;
    this.firstRow = firstRow;
    this.rows = rows;
    rowsAt = bytes.getInt(ROWS * Integer.BYTES);
    head = bytes.range(0, rowsAt);
    rowBytes = head.getInt(0);
  }

  private int section(int section) {
    return head.getInt(section * Integer.BYTES);
  }

  /// @param row from 0 within the slice
  long cell(int row, int cell) {
    int described = HEADER_BYTES + cell * CELL_BYTES;
    long lowest = head.getLong(described);
    int place = head.getInt(described + Long.BYTES);
    int width = place & 0xffff;
    if (width == 0) return lowest;
    return lowest
        + (bytes.getLong(rowsAt + row * rowBytes + (place >>> 16))
            >>> (Long.SIZE - Byte.SIZE * width));
  }

  /// See [Item#cell].
  Object text(int row, int cell) {
    int entry = section(TEXTS) + (int) cell(row, cell);
    int kind = bytes.get(entry++);
    int length = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = bytes.get(entry++);
      length |= (next & 0x7f) << shift;
      if (next >= 0) break;
    }
    if (kind == LONG)
      return run.longText(
          bytes.getInt(entry),
          bytes.getInt(entry + Integer.BYTES),
          bytes.getLong(entry + 2 * Integer.BYTES));
    var content = new byte[length];
    bytes.get(entry, content);
    return kind == PLAIN ? new String(content, UTF_8) : new Difference(content);
  }

  /// Returns the row with an ID, or -1.
  int indexOf(long id) {
    int low = 0;
    for (int high = rows - 1; low <= high; ) {
      int middle = (low + high) >>> 1;
      long found = cell(middle, ID);
      if (found == id) return middle;
      if (found < id) low = middle + 1;
      else high = middle - 1;
    }
    return -1;
  }

  /// @param filter [#KEY_FILTER] or [#TEXT_FILTER]; an empty one excludes nothing
  boolean mayHave(int filter, long value) {
    int from = section(filter);
    int length = section(filter + 1) - from;
    return length == 0
        || ValueFilter.mayContain(bytes.getLong(from + ValueFilter.offsetOf(value, length)), value);
  }

  /// Decodes the groups, which count dead rows too.
  List<Group> groups() {
    var summary = new byte[section(END) - section(SUMMARY)];
    bytes.get(section(SUMMARY), summary);
    return Group.read(Layout.of(table.table), new ByteSource(summary));
  }

  /// The index of a row's group among the [#groups].
  int groupOf(int row) {
    return bytes.getShort(section(GROUPS) + row * Short.BYTES);
  }
}
