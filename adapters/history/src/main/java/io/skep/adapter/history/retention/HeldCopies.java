package io.skep.adapter.history.retention;

import io.skep.adapter.history.retention.ExpiredRows.Found;
import io.skep.adapter.history.store.ArchiveBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

/// Remembers which expired rows a leader has copied to the archive, and since when. They stay in
/// the files until a standby can be expected to have them too.
///
/// Rows are copied in order, so this needs only the last row of each of the [Oldest#lists]. It is
/// in memory: a new leader goes through the rows again, and starts a new hold. Not thread-safe.
public final class HeldCopies {
  private final Deque<Copy> waiting = new ArrayDeque<>();
  private final List<Skipped> copied = none();

  /// The last copy that has been held for long enough.
  private Copy ripe = new Copy(0, 0, none());

  /// The first rows of a list.
  ///
  /// @param count how many of them are in the files. It is too high if users have deleted some
  record Skipped(ArchiveBatch.Instance last, long count) {
    static final Skipped NONE =
        new Skipped(new ArchiveBatch.Instance(Long.MIN_VALUE, 0, Long.MIN_VALUE), 0);

    boolean has(long timeMs, long key) {
      return timeMs < last.endMs() || (timeMs == last.endMs() && key <= last.key());
    }

    boolean has(ArchiveBatch.Instance row) {
      return has(row.endMs(), row.key());
    }
  }

  private record Copy(long mark, long atNanos, List<Skipped> upTo) {}

  private static List<Skipped> none() {
    return new ArrayList<>(Collections.nCopies(Oldest.LISTS, Skipped.NONE));
  }

  /// Returns those of the expired rows that were copied by a time.
  ///
  /// @param byNanos as [System#nanoTime]
  public Oldest ripe(Oldest expired, long byNanos) {
    while (!waiting.isEmpty() && waiting.getFirst().atNanos - byNanos <= 0)
      ripe = waiting.removeFirst();
    var lists = new ArrayList<Found>();
    for (int i = 0; i < Oldest.LISTS; i++) {
      Found found = expired.lists().get(i);
      Skipped all = copied.get(i);
      if (!found.rows().isEmpty() && !all.has(found.rows().getFirst()))
        copied.set(i, new Skipped(all.last, 0));
      List<ArchiveBatch.Instance> rows =
          found.rows().stream().takeWhile(ripe.upTo.get(i)::has).toList();
      lists.add(new Found(rows, found.isFull() && rows.size() == found.rows().size()));
    }
    return new Oldest(lists);
  }

  /// The mark from which on the archive has the [#ripe] rows.
  public long ripeMark() {
    return ripe.mark;
  }

  /// Returns a view of the files that finds only rows that are not copied yet.
  public ExpiredRows others(ExpiredRows rows) {
    return rows.skipping(List.copyOf(copied));
  }

  /// Notes a committed move.
  ///
  /// @param nowNanos as [System#nanoTime]
  public void moved(Oldest leaving, Oldest ahead, long mark, long nowNanos) {
    for (int i = 0; i < Oldest.LISTS; i++) {
      Skipped before = copied.get(i);
      List<ArchiveBatch.Instance> added = ahead.lists().get(i).rows();
      long staying = Math.max(0, before.count - leaving.lists().get(i).rows().size());
      copied.set(
          i, new Skipped(added.isEmpty() ? before.last : added.getLast(), staying + added.size()));
    }
    if (!ahead.batch().isEmpty()) waiting.add(new Copy(mark, nowNanos, List.copyOf(copied)));
  }
}
