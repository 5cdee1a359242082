package io.skep.adapter.history.store;

import io.skep.domain.view.Entity;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A stored item, wherever it is: in memory, in a run, in a block, or in a row of an earlier
/// release. Columns are those of its [Table]. Methods can throw [UncheckedSqlException].
public interface Item {
  Table table();

  long id();

  /// A bit mask of the columns that have a value.
  long present();

  /// The number in a column, 0 if it has none.
  long number(int column);

  /// The text in a column in its stored form, `null` if it has none: a `String`, a `Supplier` of
  /// one, or a [Difference].
  @Nullable Object cell(int column);

  /// Whether a column has a value.
  default boolean has(int column) {
    return (present() & 1L << column) != 0;
  }

  /// The text in a column, `null` if it has none. Former values need [FormerValues#text].
  default @Nullable String text(int column) {
    Object cell = cell(column);
    return (String) (cell instanceof Supplier<?> later ? later.get() : cell);
  }

  /// The key of the item's process instance, 0 if it has none.
  default long instanceKey() {
    Table table = table();
    if (table.entity() == Entity.PROCESS_INSTANCE) return id();
    return table.instanceColumn() < 0 ? 0 : number(table.instanceColumn());
  }
}
