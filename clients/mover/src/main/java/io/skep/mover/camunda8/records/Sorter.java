package io.skep.mover.camunda8.records;

import io.skep.mover.camunda8.records.Spool.Entry;
import io.skep.mover.camunda8.records.Spool.Span;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/// Sorts any number of entries by owner, partition and position, on disk, and drops repeats.
final class Sorter implements AutoCloseable {
  /// How much is sorted in memory at once.
  static final int RUN_BYTES = 16 << 20;

  private static final int ENTRY_OVERHEAD_BYTES = 64;
  private static final Comparator<Entry> ORDER =
      Comparator.comparingLong(Entry::owner)
          .thenComparingInt(Entry::partition)
          .thenComparingLong(Entry::position);

  private record Head(Entry entry, Iterator<Entry> rest) {}

  private final Spool spool;
  private final int runBytes;
  private final List<Entry> unsorted = new ArrayList<>();
  private final List<Span> runs = new ArrayList<>();
  private final PriorityQueue<Head> heads =
      new PriorityQueue<>(Comparator.comparing(Head::entry, ORDER));
  private long unsortedBytes;

  Sorter(Path directory, int runBytes) {
    this.spool = new Spool(directory);
    this.runBytes = runBytes;
  }

  void add(Entry entry) {
    unsorted.add(entry);
    unsortedBytes += entry.content().length + ENTRY_OVERHEAD_BYTES;
    if (unsortedBytes < runBytes) return;
    long from = spool.size();
    unsorted.sort(ORDER);
    unsorted.forEach(spool::append);
    runs.add(new Span(from, spool.size()));
    unsorted.clear();
    unsortedBytes = 0;
  }

  /// All entries have been added, and [#peek] and [#take] may be called.
  void finish() {
    spool.flush();
    unsorted.sort(ORDER);
    advance(unsorted.iterator());
    for (Span run : runs) advance(spool.read(run));
  }

  /// The next entry, which stays the next; `null` behind the last.
  @Nullable Entry peek() {
    return heads.isEmpty() ? null : heads.element().entry();
  }

  /// The next entry if it is of this owner, else `null`.
  @Nullable Entry take(long owner) {
    Entry next = peek();
    if (next == null || next.owner() != owner) return null;
    while (!heads.isEmpty() && ORDER.compare(heads.element().entry(), next) == 0)
      advance(heads.remove().rest());
    return next;
  }

  /// Drops the next entries as long as they are of this owner.
  void skip(long owner) {
    while (!heads.isEmpty() && heads.element().entry().owner() == owner)
      advance(heads.remove().rest());
  }

  private void advance(Iterator<Entry> run) {
    if (run.hasNext()) heads.add(new Head(run.next(), run));
  }

  @Override
  public void close() {
    spool.close();
  }
}
