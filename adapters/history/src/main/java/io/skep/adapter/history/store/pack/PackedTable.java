package io.skep.adapter.history.store.pack;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Table;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// One table of a block. A column is decoded when it is first read. Not thread-safe.
final class PackedTable {
  private final Layout layout;
  private final IntFunction<String> longTexts;
  private final long[] ids;
  private final @Nullable ByteSource[] encoded;
  private final @Nullable Column[] columns;

  private static final class Column {
    static final Column EMPTY = new Column(0);

    /// Which rows have a value; `null` if all have.
    @Nullable BitSet present;

    /// The numbers. For texts, an index of [#texts], or the complement of a long text's number.
    final long[] values;

    final List<String> texts = new ArrayList<>();

    Column(int size) {
      values = new long[size];
      present = size == 0 ? new BitSet() : null;
    }

    boolean has(int row) {
      return present == null || present.get(row);
    }
  }

  /// @param bytes empty if the block has no rows of this table
  PackedTable(Table table, byte[] bytes, IntFunction<String> longTexts) {
    this.longTexts = longTexts;
    layout = Layout.of(table);
    encoded = new ByteSource[table.columns().size()];
    columns = new Column[encoded.length];
    var in = new ByteSource(bytes);
    ids = new long[in.hasMore() ? in.count() : 0];
    for (int row = 0; row < ids.length; row++)
      ids[row] = (row == 0 ? 0 : ids[row - 1]) + in.signed();
    while (in.hasMore()) {
      int column = layout.column(in.signed());
      ByteSource values = in.array();
      if (column >= 0) encoded[column] = values;
    }
  }

  private Column column(int index) {
    Column known = columns[index];
    if (known != null) return known;
    ByteSource in = encoded[index];
    Column column = in == null ? Column.EMPTY : decode(in, (layout.texts & (1L << index)) != 0);
    columns[index] = column;
    return column;
  }

  private Column decode(ByteSource in, boolean isText) {
    var column = new Column(ids.length);
    if (in.unsigned() == 0) {
      var present = new BitSet(ids.length);
      for (int row = 0; row < ids.length; row++) if (in.unsigned() == 1) present.set(row);
      column.present = present;
    }
    long last = 0;
    for (int row = 0; row < ids.length; row++) {
      if (!column.has(row)) continue;
      last = isText ? readText(in, column.texts) : last + in.signed();
      column.values[row] = last;
    }
    return column;
  }

  private static long readText(ByteSource in, List<String> texts) {
    int code = in.count();
    if (code == BlockEncoder.LONG) return ~in.unsigned();
    if (code != BlockEncoder.NEW) return (long) code - BlockEncoder.EARLIER;
    texts.add(in.array().text());
    return texts.size() - 1L;
  }

  int size() {
    return ids.length;
  }

  Item item(int row) {
    return new PackedItem(this, row);
  }

  private record PackedItem(PackedTable of, int row) implements Item {
    @Override
    public Table table() {
      return of.layout.table;
    }

    @Override
    public long id() {
      return of.ids[row];
    }

    @Override
    public long present() {
      long present = 0;
      for (int column = 0; column < of.columns.length; column++)
        if (has(column)) present |= 1L << column;
      return present;
    }

    @Override
    public boolean has(int column) {
      return of.column(column).has(row);
    }

    @Override
    public long number(int index) {
      Column column = of.column(index);
      return column.has(row) ? column.values[row] : 0;
    }

    @Override
    public @Nullable String cell(int index) {
      Column column = of.column(index);
      if (!column.has(row)) return null;
      int code = (int) column.values[row];
      return code < 0 ? of.longTexts.apply(~code) : column.texts.get(code);
    }
  }
}
