package io.skep.adapter.history.store.run;

import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Layout;
import java.util.Arrays;

/// Where a [Run] has the rows of one table, and which columns they have. A later release may add
/// columns and reorder them, so the run names them by their hashes.
final class RunTable {
  final Table table;

  /// The indexes of its slices in the run, and the numbers of its rows. The ends are exclusive.
  final int firstSlice;

  final int endSlice;
  final int firstRow;
  final int endRow;

  /// The stored column for each of the table's, -1 if there is none.
  private final int[] stored;

  private final boolean isSame;

  RunTable(
      Table table, long[] columnHashes, int firstSlice, int endSlice, int firstRow, int endRow) {
    this.table = table;
    this.firstSlice = firstSlice;
    this.endSlice = endSlice;
    this.firstRow = firstRow;
    this.endRow = endRow;
    stored = new int[table.columns().size()];
    Arrays.fill(stored, -1);
    boolean areInPlace = true;
    for (int i = 0; i < columnHashes.length; i++) {
      int column = Layout.of(table).column(columnHashes[i]);
      if (column >= 0) stored[column] = i;
      areInPlace &= column == i;
    }
    isSame = areInPlace;
  }

  /// The cell of a column that has a value.
  int cellOf(int column) {
    return Slice.OWN_CELLS + stored[column];
  }

  /// Translates a stored mask of columns.
  long present(long mask) {
    if (isSame) return mask;
    long present = 0;
    for (int column = 0; column < stored.length; column++)
      if (stored[column] >= 0) present |= (mask >>> stored[column] & 1) << column;
    return present;
  }
}
