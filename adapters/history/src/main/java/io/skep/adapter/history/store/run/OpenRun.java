package io.skep.adapter.history.store.run;

import io.skep.adapter.history.store.Item;
import io.skep.domain.view.Entity;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A [Run] with its dead rows. The writer changes its own objects, and gives copies to searches.
public final class OpenRun {
  final Run run;

  /// Both are empty for a run in memory.
  final long number;

  final String file;

  final DeadRows dead;

  /// The sum of the dead rows' [RunItem#bytes].
  long deadBytes;

  /// No process instance with a dead row ended before this time, in epoch milliseconds.
  long oldestMs = Long.MAX_VALUE;

  /// From when the file has to be replaced because it has deleted or expired items, by the system
  /// clock in epoch milliseconds. It is 0 if it has none, and [#AT_ONCE] for a deletion.
  long staleAtMs;

  static final long AT_ONCE = 1;

  /// Counts the changes of [#staleAtMs], so that a merge notices those that it has missed.
  int staleMarks;

  /// The dead rows that the live file has.
  DeadRows saved;

  /// The last copy, `null` if rows have died since.
  private @Nullable OpenRun copy;

  OpenRun(Run run, long number, String file) {
    this(run, number, file, new DeadRows(run.rows()));
  }

  private OpenRun(Run run, long number, String file, DeadRows dead) {
    this.run = run;
    this.number = number;
    this.file = file;
    this.dead = dead;
    saved = dead.count() == 0 ? dead.copy() : dead;
  }

  /// A copy that does not change.
  OpenRun frozen() {
    if (copy == null) copy = changeable();
    return copy;
  }

  OpenRun changeable() {
    var other = new OpenRun(run, number, file, dead.copy());
    other.deadBytes = deadBytes;
    return other;
  }

  /// @param timeMs see [#oldestMs]
  void remove(RunItem item, long timeMs) {
    int row = item.slice().firstRow + item.row();
    if (dead.has(row)) return;
    dead.add(row);
    deadBytes += item.bytes();
    oldestMs = Math.min(oldestMs, timeMs);
    copy = null;
  }

  void markStale(long atMs) {
    staleAtMs = staleAtMs == 0 ? atMs : Math.min(staleAtMs, atMs);
    staleMarks++;
  }

  int liveRows() {
    return run.rows() - dead.count();
  }

  /// The share of the file that searches see.
  long liveBytes() {
    return (long) ((double) run.size() * (run.itemBytes() - deadBytes) / run.itemBytes());
  }

  /// Finds an item, whether or not it is dead.
  @Nullable RunItem stored(Entity entity, long id) {
    Slice slice = run.sliceOfId(entity, id);
    int row = slice == null ? -1 : slice.indexOf(id);
    return slice == null || row < 0 ? null : RunItem.of(this, slice, row);
  }

  @Nullable RunItem find(Entity entity, long id) {
    RunItem item = stored(entity, id);
    return item == null || dead.has(item.slice().firstRow + item.row()) ? null : item;
  }

  /// The item with a row number.
  RunItem item(int row) {
    Slice slice = run.sliceOfRow(row);
    return RunItem.of(this, slice, row - slice.firstRow);
  }

  /// Visits the live rows of an instance that have numbers in a range, see [Items#ofInstance].
  boolean ofInstance(long key, int fromRow, int endRow, Predicate<Item> visitor) {
    InstanceIndex index = run.instances();
    int instance = index.indexOf(key);
    if (instance < 0) return true;
    for (int entry = index.first(instance, fromRow), end = index.end(instance);
        entry < end;
        entry++) {
      int row = index.row(entry);
      if (row >= endRow) break;
      if (!dead.has(row) && !visitor.test(item(row))) return false;
    }
    return true;
  }
}
