package io.skep.adapter.history.store.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.ByteSink;
import io.skep.adapter.history.store.pack.Group;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.adapter.history.store.pack.Summary;
import io.skep.adapter.history.store.pack.ValueFilter;
import io.skep.adapter.history.store.value.Difference;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;

/// Collects the rows of one [Slice], and encodes it.
final class SliceEncoder {
  /// A search that cannot exclude a slice tests all its rows, and one that can reads its summary.
  private static final int FULL_ROWS = 2_048;

  private static final int FULL_TEXT_BYTES = 1 << 20;
  private static final int FILTER_BITS_PER_KEY = 12;
  private static final int FILTER_BITS_PER_TEXT = 16;

  private final Layout layout;
  private final RunWriter run;
  private final int width;
  private final long[] lowest;
  private final long[] highest;
  private long[] cells;
  private int rows;

  private final Summary.Groups groups = new Summary.Groups();
  private final Group single;
  private final IntArrayList groupOfRow = new IntArrayList();
  private final ByteSink texts = new ByteSink();
  private final Map<String, Integer> knownTexts = new HashMap<>();
  private final LongArrayList keys = new LongArrayList();
  private final LongArrayList textHashes = new LongArrayList();

  /// The text of a difference is not known here, so a filter would lack it.
  private boolean hasDifference;

  SliceEncoder(Table table, RunWriter run) {
    this.run = run;
    layout = Layout.of(table);
    single = new Group(layout);
    width = Slice.OWN_CELLS + table.columns().size();
    cells = new long[4 * width];
    lowest = new long[width];
    highest = new long[width];
    Arrays.fill(lowest, Long.MAX_VALUE);
    Arrays.fill(highest, Long.MIN_VALUE);
  }

  int rows() {
    return rows;
  }

  long firstId() {
    return lowest[Slice.ID];
  }

  long lastId() {
    return highest[Slice.ID];
  }

  boolean isFull() {
    return rows == FULL_ROWS || texts.size() >= FULL_TEXT_BYTES;
  }

  /// Adds a row.
  ///
  /// @param owner see [RunItem#owner]
  /// @return its [RunItem#bytes]
  long add(Item item, long owner) throws IOException {
    if (cells.length < (rows + 1) * width) cells = Arrays.copyOf(cells, 4 * cells.length);
    long before = run.size() + texts.size();
    long present = item.present();
    single.begin(item.id(), present, 0, RunItem.placeOf(owner), RunItem.stateOf(owner));
    for (long left = present; left != 0; left &= left - 1) {
      int column = Long.numberOfTrailingZeros(left);
      if (layout.isText(column)) {
        set(Slice.OWN_CELLS + column, entryOf(requireNonNull(item.cell(column))));
        if (layout.isGrouping(column)) single.setText(column, item.text(column));
        continue;
      }
      long number = item.number(column);
      int cell = Slice.OWN_CELLS + column;
      if (layout.isKey(column)
          && (rows == 0 || number == 0 || cells[(rows - 1) * width + cell] != number))
        keys.addLong(number);
      set(cell, number);
      single.setNumber(column, number);
    }
    long textBytes = run.size() + texts.size() - before;
    set(Slice.ID, item.id());
    set(Slice.PRESENT, present);
    set(Slice.OWNER, owner);
    set(Slice.TEXT_BYTES, textBytes);
    keys.addLong(item.id());
    groupOfRow.addInt(groups.add(single));
    rows++;
    return RunItem.ROW_BYTES + textBytes;
  }

  private void set(int cell, long value) {
    cells[rows * width + cell] = value;
    lowest[cell] = Math.min(lowest[cell], value);
    highest[cell] = Math.max(highest[cell], value);
  }

  /// Returns the offset of a text among those of the slice.
  private int entryOf(Object cell) throws IOException {
    int offset = texts.size();
    if (cell instanceof Difference difference) {
      hasDifference = true;
      addEntry(Slice.DIFFERENCE, difference.bytes());
    } else if (cell instanceof LongText stored) {
      addLong(stored);
    } else {
      String text = (String) (cell instanceof Supplier<?> later ? later.get() : cell);
      if (text.length() >= LongText.LEAST_CHARS) {
        addLong(run.compressed(text));
        return offset;
      }
      Integer known = knownTexts.putIfAbsent(text, offset);
      if (known != null) return known;
      byte[] bytes = text.getBytes(UTF_8);
      addEntry(Slice.PLAIN, bytes);
      textHashes.addLong(ValueFilter.hash(bytes));
    }
    return offset;
  }

  private void addLong(LongText text) throws IOException {
    var entry = ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES);
    addEntry(
        Slice.LONG,
        entry.putInt(run.place(text)).putInt(text.frame().limit()).putLong(text.hash()).array());
    textHashes.addLong(text.hash());
  }

  private void addEntry(int kind, byte[] content) {
    texts.unsigned(kind);
    texts.array(content);
  }

  /// To be called once, after at least one row.
  byte[] encode() {
    var widths = new int[width];
    int rowBytes = 0;
    for (int cell = 0; cell < width; cell++) {
      long range = lowest[cell] > highest[cell] ? 0 : highest[cell] - lowest[cell];
      widths[cell] = Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(range), Byte.SIZE);
      rowBytes += widths[cell];
    }
    var summary = new ByteSink();
    Group.write(layout, groups.list(), summary);
    List<byte[]> rest =
        List.of(
            texts.take(),
            filter(keys, FILTER_BITS_PER_KEY),
            hasDifference ? new byte[0] : filter(textHashes, FILTER_BITS_PER_TEXT),
            summary.take());

    int rowsAt = Slice.HEADER_BYTES + width * Slice.CELL_BYTES;
    int end = rowsAt + rows * (rowBytes + Short.BYTES);
    var out = ByteBuffer.allocate(end + rest.stream().mapToInt(part -> part.length).sum());
    out.putInt(rowBytes).putInt(rowsAt).putInt(rowsAt + rows * rowBytes).putInt(end);
    for (byte[] part : rest) {
      end += part.length;
      out.putInt(end);
    }
    for (int cell = 0, offset = 0; cell < width; offset += widths[cell++])
      out.putLong(lowest[cell]).putShort((short) offset).putShort((short) widths[cell]);
    writeRows(widths, out);
    for (int row = 0; row < rows; row++) out.putShort((short) groupOfRow.getInt(row));
    rest.forEach(out::put);
    return out.array();
  }

  /// Each cell is written as eight bytes, of which the next overwrites the surplus. The filter of
  /// the keys leaves room for that after the last row.
  private void writeRows(int[] widths, ByteBuffer out) {
    int at = out.position();
    for (int row = 0; row < rows; row++) {
      for (int cell = 0; cell < width; cell++) {
        if (widths[cell] == 0) continue;
        out.putLong(
            at,
            (cells[row * width + cell] - lowest[cell]) << (Long.SIZE - Byte.SIZE * widths[cell]));
        at += widths[cell];
      }
    }
    out.position(at);
  }

  private static byte[] filter(LongArrayList values, int bitsPerValue) {
    var filter = ValueFilter.ofBits((long) bitsPerValue * values.size());
    values.forEachOrderedLong(filter::add);
    return filter.bytes();
  }
}
