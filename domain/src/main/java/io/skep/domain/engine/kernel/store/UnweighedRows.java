package io.skep.domain.engine.kernel.store;

import java.util.ArrayList;
import org.jspecify.annotations.NullMarked;

/// Keeps the weight of each process instance equal to the sum of its rows' weights. A table hands
/// out a row before it is changed, so the row waits here until someone needs a weight.
///
/// A rollback needs no notes of its own: a row takes its weight along when it enters or leaves its
/// table.
@NullMarked
final class UnweighedRows {
  /// A longer list, which the load of a large instance needed, is not kept.
  private static final int KEPT_ROWS = 1 << 14;

  private final ArrayList<Row> rows = new ArrayList<>();

  /// Notes that a row is about to change.
  void add(Row row) {
    if (row.isUnweighed) return;
    row.isUnweighed = true;
    rows.add(row);
  }

  int size() {
    return rows.size();
  }

  /// Weighs all changed rows. No event may be partly applied.
  void weigh() {
    if (!rows.isEmpty()) weighFrom(0, false);
  }

  /// Weighs the rows of a loaded aggregate. Its process and its root instance already count them.
  ///
  /// @param first the [#size] before the load
  void weighLoaded(int first) {
    weighFrom(first, true);
  }

  private void weighFrom(int first, boolean areLoaded) {
    boolean isLong = rows.size() > KEPT_ROWS;
    while (rows.size() > first) {
      Row row = rows.removeLast();
      // Otherwise it has left its table.
      if (!row.isUnweighed) continue;
      row.isUnweighed = false;
      int before = row.weight;
      row.weight = (int) Math.min(row.weigh(), Integer.MAX_VALUE);
      if (areLoaded) row.owner.weight += row.weight;
      else if (row.weight != before) row.owner.gain(row.weight - before);
    }
    if (isLong) rows.trimToSize();
  }
}
