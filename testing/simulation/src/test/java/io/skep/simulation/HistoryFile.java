package io.skep.simulation;

import io.skep.domain.search.HistoryGap;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// A partition's history on the disk of a simulated broker. Survives the process, but for
/// transactions that were not synced: of those any number from the end may be lost.
final class HistoryFile {
  /// The last that was synced, and those since.
  private final List<Content> transactions = new ArrayList<>(List.of(Content.EMPTY));

  boolean isDamaged;

  /// An element instance, or a process instance.
  ///
  /// @param startMs 0 if it is not known
  /// @param endMs 0 while it runs
  record Row(long instanceKey, long startMs, long endMs) {}

  /// @param position up to which it has everything but its gaps
  /// @param rows by key; not to be changed
  record Content(long position, TreeMap<Long, Row> rows, List<HistoryGap> gaps) {
    static final Content EMPTY = new Content(0, new TreeMap<>(), List.of());
  }

  Content content() {
    return transactions.getLast();
  }

  long syncedPosition() {
    return transactions.getFirst().position;
  }

  void write(Content content, boolean isSynced) {
    if (isSynced) transactions.clear();
    transactions.add(content);
  }

  /// The process or the machine dies.
  void crash(SplittableRandom random) {
    write(transactions.get(random.nextInt(transactions.size())), true);
  }
}
