package io.skep.adapter.history.store.pack;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Items of one table that have values in the same columns, agree in the [Layout#grouping] columns,
/// and belong to instances of one process version in one state. For each number, the group has the
/// lowest and the highest value.
///
/// A slot is a column's index, or one of the negative constants.
public final class Group {
  /// The row ID.
  public static final int ID = -1;

  /// The key of the root instance.
  public static final int ROOT = -2;

  /// The place of the process instance.
  public static final int OWNER_PLACE = -3;

  /// The state of the process instance.
  public static final int OWNER_STATE = -4;

  private static final int EXTRA = 4;

  private final Layout layout;
  private final long[] low;
  private final long[] high;
  private final @Nullable String[] texts;
  private long present;
  private long count;

  /// Creates a group without items.
  public Group(Layout layout) {
    this.layout = layout;
    low = new long[EXTRA + layout.table.columns().size()];
    high = new long[low.length];
    texts = new String[(layout.grouping & layout.texts) == 0 ? 0 : layout.table.columns().size()];
  }

  public Table table() {
    return layout.table;
  }

  /// The number of items.
  public long count() {
    return count;
  }

  /// Whether the items have a value in a slot.
  public boolean has(int slot) {
    return slot < 0 || (present & (1L << slot)) != 0;
  }

  public long lowest(int slot) {
    return low[EXTRA + slot];
  }

  public long highest(int slot) {
    return high[EXTRA + slot];
  }

  /// The text that all items have in a column, `null` if it is not known.
  public @Nullable String text(int column) {
    return texts.length == 0 ? null : texts[column];
  }

  /// Makes this the group of a single row.
  ///
  /// @param owner the row of its process instance
  void set(Row row, Row owner) {
    begin(
        row.id(),
        row.present(),
        owner.has(Layout.ROOT) ? owner.number(Layout.ROOT) : owner.id(),
        owner.number(Layout.INSTANCES.placeColumn()),
        owner.number(Layout.STATE));
    for (long left = present; left != 0; left &= left - 1) {
      int column = Long.numberOfTrailingZeros(left);
      if (!layout.isText(column)) setNumber(column, row.number(column));
      else if (layout.isGrouping(column)) setText(column, row.text(column));
    }
  }

  /// Makes this the group of a single item. Its numbers and grouping texts have to be set next.
  ///
  /// @param present see [Item#present]
  public void begin(long id, long present, long root, long ownerPlace, long ownerState) {
    count = 1;
    this.present = present;
    setNumber(ID, id);
    setNumber(ROOT, root);
    setNumber(OWNER_PLACE, ownerPlace);
    setNumber(OWNER_STATE, ownerState);
    Arrays.fill(texts, null);
  }

  public void setText(int column, @Nullable String text) {
    texts[column] = text;
  }

  /// Counts one item less. The bounds stay.
  public void subtractOne() {
    count--;
  }

  public void setNumber(int slot, long value) {
    low[EXTRA + slot] = value;
    high[EXTRA + slot] = value;
  }

  /// A hash that is equal for groups that are [#isAlike].
  long shape() {
    long hash = (present * 31 + lowest(OWNER_PLACE)) * 31 + lowest(OWNER_STATE);
    for (long left = present & layout.grouping; left != 0; left &= left - 1) {
      int column = Long.numberOfTrailingZeros(left);
      hash = hash * 0x9e3779b97f4a7c15L + lowest(column) + Objects.hashCode(text(column));
    }
    return hash;
  }

  /// Whether two groups can be merged.
  boolean isAlike(Group other) {
    if (present != other.present
        || lowest(OWNER_PLACE) != other.lowest(OWNER_PLACE)
        || lowest(OWNER_STATE) != other.lowest(OWNER_STATE)) return false;
    for (long left = present & layout.grouping; left != 0; left &= left - 1) {
      int column = Long.numberOfTrailingZeros(left);
      if (lowest(column) != other.lowest(column)
          || !Objects.equals(text(column), other.text(column))) return false;
    }
    return true;
  }

  Group copy() {
    var copy = new Group(layout);
    copy.present = present;
    copy.count = count;
    System.arraycopy(low, 0, copy.low, 0, low.length);
    System.arraycopy(high, 0, copy.high, 0, high.length);
    System.arraycopy(texts, 0, copy.texts, 0, texts.length);
    return copy;
  }

  void merge(Group other) {
    count += other.count;
    widen(ID, other);
    widen(ROOT, other);
    for (long left = present & ~layout.texts & ~layout.grouping; left != 0; left &= left - 1)
      widen(Long.numberOfTrailingZeros(left), other);
  }

  private void widen(int slot, Group other) {
    low[EXTRA + slot] = Math.min(lowest(slot), other.lowest(slot));
    high[EXTRA + slot] = Math.max(highest(slot), other.highest(slot));
  }

  /// Writes groups of one table: the hashes of their columns, and then each group.
  public static void write(Layout layout, List<Group> groups, ByteSink out) {
    long columns = 0;
    for (Group group : groups) columns |= group.present;
    out.unsigned(Long.bitCount(columns));
    for (long left = columns; left != 0; left &= left - 1) {
      int column = Long.numberOfTrailingZeros(left);
      out.signed(layout.hash(column));
      out.unsigned((layout.texts >>> column) & 1);
    }
    for (Group group : groups) group.write(columns, out);
  }

  private void write(long columns, ByteSink out) {
    out.unsigned(count);
    out.unsigned(Long.compress(present, columns));
    for (int slot = -EXTRA; slot < low.length - EXTRA; slot++) {
      if (!has(slot)) continue;
      if (slot >= 0 && (layout.texts & (1L << slot)) != 0) {
        String text = text(slot);
        out.unsigned(text == null ? 0 : 1);
        if (text != null) out.array(text.getBytes(UTF_8));
      } else {
        out.signed(lowest(slot));
        out.unsigned(highest(slot) - lowest(slot));
      }
    }
  }

  /// Reads what [#write] has written.
  public static List<Group> read(Layout layout, ByteSource in) {
    var columns = new int[in.count()];
    long areTexts = 0;
    for (int i = 0; i < columns.length; i++) {
      columns[i] = layout.column(in.signed());
      areTexts |= in.unsigned() << i;
    }
    var groups = new ArrayList<Group>();
    while (in.hasMore()) groups.add(new Group(layout).read(columns, areTexts, in));
    return groups;
  }

  /// @param columns the index of each stored column, -1 for one that this release lacks
  private Group read(int[] columns, long areTexts, ByteSource in) {
    count = in.unsigned();
    long stored = in.unsigned();
    for (int slot = -EXTRA; slot < 0; slot++) setRange(slot, in.signed(), in.unsigned());
    for (long left = stored; left != 0; left &= left - 1) {
      int column = columns[Long.numberOfTrailingZeros(left)];
      if (column >= 0) present |= 1L << column;
      if ((areTexts & Long.lowestOneBit(left)) == 0) {
        long lowest = in.signed();
        long width = in.unsigned();
        if (column >= 0) setRange(column, lowest, width);
      } else if (in.unsigned() == 1) {
        String text = in.array().text();
        if (column >= 0 && texts.length > 0) texts[column] = text;
      }
    }
    return this;
  }

  private void setRange(int slot, long lowest, long width) {
    low[EXTRA + slot] = lowest;
    high[EXTRA + slot] = lowest + width;
  }
}
