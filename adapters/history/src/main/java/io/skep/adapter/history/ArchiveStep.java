package io.skep.adapter.history;

import io.skep.adapter.history.postgres.Move;
import io.skep.adapter.history.retention.Oldest;
import io.skep.adapter.history.store.ArchiveLedger;
import io.skep.adapter.history.store.ArchiveLedger.EntryKind;
import io.skep.adapter.history.store.ArchiveMark;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Removals;
import io.skep.domain.engine.admin.history.Expiry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/// A leader's next [Move], and the entries that record its outcome in each replica's
/// [ArchiveLedger].
///
/// @param heads see [ArchiveLedger#heads]
record ArchiveStep(Move move, Oldest leaving, List<Long> heads) {

  /// Reads the pending deletions and the ledger, in the transaction that has found the rows.
  ///
  /// @param limit the most deletions
  static ArchiveStep of(Connection live, Oldest leaving, Oldest ahead, int limit)
      throws SQLException {
    var ledger = new ArchiveLedger(live);
    var move =
        new Move(leaving.batch(), ahead.batch(), Removals.read(live, limit), ledger.writers());
    return new ArchiveStep(move, leaving, ledger.heads());
  }

  /// The entries for the expiry that drops the leaving rows.
  ///
  /// @param copiedMark the mark with which they were copied ahead; 0 if they were not
  List<Expiry.Erased> entries(Move.Done done, long copiedMark) {
    var entries = new ArrayList<>(move.removals().stream().map(Removal::erased).toList());
    if (done.mark() == 0) return entries;
    if (!entries.isEmpty()) {
      for (long head : heads) entries.add(EntryKind.IMPLIED.of(head));
      entries.add(EntryKind.DELETED.of(done.mark()));
    }
    LongSummaryStatistics times = leaving.times();
    // A failover loses the latest marks, which matters only if they came with these rows.
    boolean isCopied = ArchiveMark.writerOf(copiedMark) == ArchiveMark.writerOf(done.mark());
    long mark = isCopied ? Math.max(copiedMark, done.lateMark()) : done.mark();
    if (times.getCount() > 0) entries.addAll(moved(mark, times.getMin(), times.getMax()));
    return entries;
  }

  /// The entries for rows that depend on a mark, with their times in epoch milliseconds.
  static List<Expiry.Erased> moved(long mark, long fromMs, long toMs) {
    return List.of(EntryKind.FROM.of(fromMs), EntryKind.TO.of(toMs), EntryKind.MOVED.of(mark));
  }

  /// The expiry that drops nothing, and records on all replicas what the archive has.
  static Expiry expiry(Move.Diverged diverged) {
    return Expiry.ofEntries(diverged.kept().stream().map(EntryKind.KEPT::of).toList());
  }
}
