package io.skep.adapter.history.store.run;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Layout;
import org.jspecify.annotations.Nullable;

/// A row of a run.
///
/// @param row from 0 within the slice
public record RunItem(OpenRun run, Slice slice, int row, long present) implements Item {
  /// The approximate size of a row without its texts, including its entries in filters and indexes.
  static final int ROW_BYTES = 32;

  private static final int STATE_BITS = 8;

  static RunItem of(OpenRun run, Slice slice, int row) {
    return new RunItem(run, slice, row, slice.table.present(slice.cell(row, Slice.PRESENT)));
  }

  @Override
  public Table table() {
    return slice.table.table;
  }

  @Override
  public long id() {
    return slice.cell(row, Slice.ID);
  }

  @Override
  public long number(int column) {
    return has(column) ? slice.cell(row, slice.table.cellOf(column)) : 0;
  }

  @Override
  public @Nullable Object cell(int column) {
    return has(column) ? slice.text(row, slice.table.cellOf(column)) : null;
  }

  /// The approximate size of the item in its run.
  public long bytes() {
    return ROW_BYTES + slice.cell(row, Slice.TEXT_BYTES);
  }

  /// For an element instance, the place and state of its process instance, by which statistics
  /// group. It is 0 for other items, and while the process instance has no row.
  long owner() {
    return slice.cell(row, Slice.OWNER);
  }

  /// The [#owner] for the element instances of a process instance.
  static long ownerFor(@Nullable Item instance) {
    return instance == null
        ? 0
        : instance.number(Layout.INSTANCES.placeColumn()) << STATE_BITS
            | instance.number(Layout.STATE);
  }

  static long placeOf(long owner) {
    return owner >>> STATE_BITS;
  }

  static long stateOf(long owner) {
    return owner & (1 << STATE_BITS) - 1;
  }
}
