package io.skep.adapter.history.store.pack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.github.luben.zstd.ZstdCompressCtx;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.EncodedBlock.Bounds;
import io.skep.domain.view.Entity;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.Object2IntHashMap;
import org.jspecify.annotations.Nullable;

/// Packs rows into one block. The bytes follow from the rows and their order alone. `formats.md`
/// describes the format, and [PackedTable] reads it.
final class BlockEncoder {
  /// A text of this many characters is stored once in the block, whichever columns have it.
  private static final int LONG_TEXT = 128;

  /// The codes of a text: its bytes follow, or its number among the long texts. Any higher code is
  /// the number of an earlier text of the column, plus [#EARLIER].
  static final int NEW = 0;

  static final int LONG = 1;
  static final int EARLIER = 2;

  /// A block takes no further family at these sizes, because a lookup decodes a whole table.
  private static final int FULL_CHARS = 2 << 20;

  private static final int FULL_ROWS = 8_192;
  private static final int FILTER_BITS_PER_ROW = 10;
  private static final int FILTER_BITS_PER_TEXT = 16;

  private final Map<Entity, List<Row>> rows = new EnumMap<>(Entity.class);
  private final Long2ObjectHashMap<Row> instances = new Long2ObjectHashMap<>();
  private final Object2IntHashMap<String> longTexts = new Object2IntHashMap<>(-1);
  private final ByteSink longBytes = new ByteSink();
  private final LongArrayList textHashes = new LongArrayList();
  private final ByteSink table = new ByteSink();
  private final ByteSink column = new ByteSink();
  private int rowCount;
  private long chars;

  /// Adds a family that [Family#canBePacked].
  void add(Family family) {
    chars += family.chars();
    family.rows().forEach(this::add);
  }

  /// Adds a row. The row of its process instance has to be added too.
  void add(Row row) {
    rows.computeIfAbsent(row.table().entity(), _ -> new ArrayList<>()).add(row);
    if (row.table().equals(Layout.INSTANCES)) instances.put(row.id(), row);
    rowCount++;
  }

  boolean isEmpty() {
    return rowCount == 0;
  }

  boolean isFull() {
    return chars >= FULL_CHARS || rowCount >= FULL_ROWS;
  }

  /// Encodes the rows. To be called once.
  EncodedBlock encode() {
    var parts = new LinkedHashMap<String, byte[]>();
    var summary = new Summary.Builder();
    var keys = ValueFilter.ofBits((long) FILTER_BITS_PER_ROW * rowCount);
    try (var compressor = new ZstdCompressCtx().setLevel(1).setChecksum(true)) {
      rows.forEach(
          (entity, ofTable) -> {
            Layout layout = Layout.of(Table.of(entity));
            summarize(layout, ofTable, summary.of(layout.table));
            writeTable(layout, ofTable, keys);
            parts.put(layout.table.name(), table.compress(compressor));
          });
      if (longBytes.size() > 0) parts.put(EncodedBlock.LONG_TEXTS, longBytes.compress(compressor));
    }
    parts.put(EncodedBlock.KEY_FILTER, keys.bytes());
    var texts = ValueFilter.ofBits((long) FILTER_BITS_PER_TEXT * textHashes.size());
    textHashes.forEachOrderedLong(texts::add);
    return new EncodedBlock(bounds(summary), summary.toBytes(), texts.bytes(), parts);
  }

  private void summarize(Layout layout, List<Row> ofTable, Summary.Groups groups) {
    var single = new Group(layout);
    Row owner = null;
    for (Row row : ofTable) {
      long key = row.instanceKey();
      if (owner == null || owner.id() != key) owner = requireNonNull(instances.get(key));
      single.set(row, owner);
      groups.add(single);
    }
  }

  private Bounds bounds(Summary.Builder summary) {
    var ends = new LongSummaryStatistics();
    long firstRootEnd = Long.MAX_VALUE;
    for (Row instance : requireNonNull(rows.get(Entity.PROCESS_INSTANCE))) {
      ends.accept(instance.number(Layout.END));
      if (!instance.has(Layout.ROOT) || !instances.containsKey(instance.number(Layout.ROOT)))
        firstRootEnd = Math.min(firstRootEnd, instance.number(Layout.END));
    }
    var keys = new LongSummaryStatistics();
    for (Entity entity : rows.keySet()) {
      if (!Layout.isKeyed(entity)) continue;
      for (Group group : summary.of(Table.of(entity)).list()) {
        for (int slot : new int[] {Group.ID, Group.ROOT}) {
          keys.accept(group.lowest(slot));
          keys.accept(group.highest(slot));
        }
      }
    }
    return new Bounds(
        ends.getCount(), ends.getMin(), firstRootEnd, ends.getMax(), keys.getMin(), keys.getMax());
  }

  private void writeTable(Layout layout, List<Row> ofTable, ValueFilter keys) {
    table.unsigned(ofTable.size());
    long some = 0;
    long all = -1;
    long last = 0;
    for (Row row : ofTable) {
      some |= row.present();
      all &= row.present();
      table.signed(row.id() - last);
      last = row.id();
      keys.add(last);
    }
    for (long left = some; left != 0; left &= left - 1) {
      int index = Long.numberOfTrailingZeros(left);
      long bit = Long.lowestOneBit(left);
      column.unsigned((all & bit) == 0 ? 0 : 1);
      if ((all & bit) == 0) for (Row row : ofTable) column.unsigned(row.has(index) ? 1 : 0);
      if ((layout.texts & bit) != 0) writeTexts(ofTable, index);
      else writeNumbers(ofTable, index, (layout.keys & bit) == 0 ? null : keys);
      table.signed(layout.hash(index));
      table.drain(column);
    }
  }

  private void writeNumbers(List<Row> ofTable, int index, @Nullable ValueFilter keys) {
    long last = 0;
    for (Row row : ofTable) {
      if (!row.has(index)) continue;
      long number = row.number(index);
      column.signed(number - last);
      if (keys != null && (number != last || number == 0)) keys.add(number);
      last = number;
    }
  }

  private void writeTexts(List<Row> ofTable, int index) {
    var earlier = new Object2IntHashMap<String>(-1);
    for (Row row : ofTable) {
      if (!row.has(index)) continue;
      String text = requireNonNull(row.text(index));
      boolean isLong = text.length() >= LONG_TEXT;
      Object2IntHashMap<String> known = isLong ? longTexts : earlier;
      int number = known.getValue(text);
      if (isLong) {
        column.unsigned(LONG);
        column.unsigned(number < 0 ? known.size() : number);
      } else {
        column.unsigned(number < 0 ? NEW : number + EARLIER);
      }
      if (number >= 0) continue;
      known.put(text, known.size());
      byte[] bytes = text.getBytes(UTF_8);
      (isLong ? longBytes : column).array(bytes);
      textHashes.addLong(ValueFilter.hash(bytes));
    }
  }
}
