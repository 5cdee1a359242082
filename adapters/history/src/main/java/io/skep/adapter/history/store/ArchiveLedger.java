package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import io.skep.domain.encoding.Numbered;
import io.skep.domain.engine.admin.history.Expiry.Erased;
import io.skep.domain.search.HistoryGap;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/// The live file's record of what the archive must contain: the [ArchiveMark] of each move and
/// deletion. It changes only through the log, so all replicas, copies and backups have it.
public record ArchiveLedger(Connection live) {
  /// Older moves share one row for each `1 << FOLD_BITS` marks, which keeps the table small.
  private static final int FOLD_BITS = 10;

  /// The moves that the archive has lost, in one group for each writer.
  private static final String LOST_MOVES =
      " FROM archive_writer CROSS JOIN archive_move"
          + " WHERE kept < last AND mark > kept AND mark <= last GROUP BY id ORDER BY 1";

  /// The entries of an expiry that are no [Removal]. They continue the numbers of [Removal.Kind].
  public enum EntryKind implements Numbered {
    /// The mark of the removals that follow.
    DELETED(4),
    /// A mark that searches need not check any more, because a later one implies it.
    IMPLIED(5),
    /// The earliest time of the rows of the next [#MOVED], in epoch milliseconds.
    FROM(6),
    /// Their latest time.
    TO(7),
    /// A mark from which on the archive has rows that leave the files.
    MOVED(8),
    /// The last mark of a writer that the archive has. Its later ones are lost.
    KEPT(9);

    private final int number;

    EntryKind(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }

    /// This entry in its form in the log.
    public Erased of(long what) {
      return new Erased(number, what);
    }
  }

  /// What the ledger knows of one writer.
  ///
  /// @param last its last mark in the log
  /// @param kept the last of those marks that the archive had when it was last compared
  public record Writer(long last, long kept) {}

  static void createTables(Statement statement) throws SQLException {
    for (String table :
        List.of(
            "archive_writer(id INTEGER PRIMARY KEY, last INTEGER, kept INTEGER)",
            "archive_move(mark INTEGER PRIMARY KEY, fromTime INTEGER, toTime INTEGER)",
            "archive_removal(mark INTEGER, kind INTEGER, what INTEGER,"
                + " PRIMARY KEY(mark, kind, what)) WITHOUT ROWID",
            "archive_head(mark INTEGER, isMove INTEGER, PRIMARY KEY(mark, isMove)) WITHOUT ROWID"))
      statement.execute("CREATE TABLE IF NOT EXISTS " + table);
  }

  /// Forgets everything, because a purge makes it irrelevant.
  public void clear() throws SQLException {
    for (String table : List.of("writer", "move", "removal", "head"))
      execute("DELETE FROM archive_" + table);
  }

  /// Applies the entries of an expiry, within the open transaction.
  public void apply(List<Erased> entries) throws SQLException {
    var done = new ArrayList<Removal>();
    long deletedBy = 0;
    long fromMs = 0;
    long toMs = 0;
    for (Erased each : entries) {
      long what = each.what();
      if (each.kind() < EntryKind.DELETED.number) {
        done.add(Removal.of(each));
        continue;
      }
      switch (Numbered.of(each.kind(), EntryKind.values())) {
        case DELETED -> deletedBy = what;
        case IMPLIED -> execute("DELETE FROM archive_head WHERE NOT isMove AND mark = " + what);
        case FROM -> fromMs = what;
        case TO -> toMs = what;
        case MOVED -> addMove(what, fromMs, toMs);
        case KEPT -> keepUpTo(what);
      }
    }
    Removals.done(live, done);
    if (deletedBy != 0) addRemovals(deletedBy, done);
  }

  private void addRemovals(long mark, List<Removal> removals) throws SQLException {
    addMark(mark, false);
    try (PreparedStatement insert =
        live.prepareStatement("INSERT OR IGNORE INTO archive_removal VALUES(?, ?, ?)")) {
      for (Removal removal : removals) {
        insert.setLong(1, mark);
        insert.setInt(2, removal.kind().number());
        insert.setLong(3, removal.what());
        insert.executeUpdate();
      }
    }
  }

  private void addMove(long mark, long fromMs, long toMs) throws SQLException {
    // The first move also stands for those of earlier releases, which have no marks.
    boolean isFirst = Statements.number(live, "SELECT 1 FROM archive_move LIMIT 1") == 0;
    execute("DELETE FROM archive_head WHERE isMove");
    addMark(mark, true);
    execute(
        "INSERT INTO archive_move VALUES(%s, %s, %s) ON CONFLICT DO UPDATE SET fromTime = min(fromTime, excluded.fromTime), toTime = max(toTime, excluded.toTime)"
            .formatted(mark, isFirst ? 0 : fromMs, toMs));
    long first = ((mark >> FOLD_BITS) - 2) << FOLD_BITS;
    String older = " WHERE mark BETWEEN " + first + " AND " + (first + (1 << FOLD_BITS) - 1);
    if (Statements.number(live, "SELECT count(*) FROM archive_move" + older) < 2) return;
    execute(
        "INSERT OR REPLACE INTO archive_move SELECT max(mark), min(fromTime), max(toTime) FROM archive_move"
            + older);
    execute(
        "DELETE FROM archive_move%1$s AND mark < (SELECT max(mark) FROM archive_move%1$s)"
            .formatted(older));
  }

  private void addMark(long mark, boolean isMove) throws SQLException {
    execute("INSERT OR IGNORE INTO archive_head VALUES(" + mark + ", " + isMove + ")");
    execute(
        "INSERT INTO archive_writer VALUES(%1$s, %2$s, %2$s) ON CONFLICT DO UPDATE SET last = max(last, %2$s), kept = max(kept, %2$s)"
            .formatted(ArchiveMark.writerOf(mark), mark));
  }

  /// Makes the lost deletions pending again. The lost moves become [#gaps].
  private void keepUpTo(long mark) throws SQLException {
    long writer = ArchiveMark.writerOf(mark);
    execute("UPDATE archive_writer SET kept = " + mark + " WHERE id = " + writer);
    String lost =
        " FROM archive_removal WHERE mark > %s AND mark < %s"
            .formatted(mark, writer + (1L << ArchiveMark.NUMBER_BITS));
    execute("INSERT OR IGNORE INTO " + Removals.TABLE + " SELECT kind, what" + lost);
    execute("DELETE" + lost);
    execute("DELETE FROM archive_head");
    execute(
        "INSERT INTO archive_head SELECT max(mark), FALSE FROM archive_removal GROUP BY mark >> "
            + ArchiveMark.NUMBER_BITS);
  }

  /// Returns lists of entries that give another partition's ledger these deletions and gaps. Purges
  /// are left out, because each partition has its own.
  ///
  /// @param most the most removals in a list, 1 or more
  public List<List<Erased>> export(int most) throws SQLException {
    var lists = new ArrayList<List<Erased>>();
    Statements.query(
        live,
        "SELECT kept, kind, what FROM archive_writer CROSS JOIN archive_removal"
            + " WHERE mark BETWEEN id AND last AND kind <> "
            + Removal.Kind.ENDED_BY.number(),
        row -> {
          Erased deleted = EntryKind.DELETED.of(row.getLong(1));
          if (lists.isEmpty()
              || lists.getLast().size() > most
              || !lists.getLast().getFirst().equals(deleted))
            lists.add(new ArrayList<>(List.of(deleted)));
          lists.getLast().add(new Erased(row.getInt(2), row.getLong(3)));
        });
    Statements.query(
        live,
        "SELECT min(fromTime), max(toTime), last, kept" + LOST_MOVES,
        row ->
            lists.add(
                List.of(
                    EntryKind.FROM.of(row.getLong(1)),
                    EntryKind.TO.of(row.getLong(2)),
                    EntryKind.MOVED.of(row.getLong(3)),
                    EntryKind.KEPT.of(row.getLong(4)))));
    return lists;
  }

  /// All writers that have a mark in the log.
  public List<Writer> writers() throws SQLException {
    var writers = new ArrayList<Writer>();
    Statements.query(
        live,
        "SELECT last, kept FROM archive_writer",
        row -> writers.add(new Writer(row.getLong(1), row.getLong(2))));
    return writers;
  }

  /// The few marks that an archive must have to be searched. They imply all deletions that are no
  /// longer pending, and the last move.
  public List<Long> heads() throws SQLException {
    return Statements.numbers(live, "SELECT DISTINCT mark FROM archive_head");
  }

  /// The periods in which rows ended that the archive has lost, oldest first and without positions.
  public List<HistoryGap> gaps() throws SQLException {
    var gaps = new ArrayList<HistoryGap>();
    Statements.query(
        live,
        "SELECT min(fromTime), max(toTime)" + LOST_MOVES,
        row -> {
          long fromMs = row.getLong(1);
          long toMs = row.getLong(2);
          if (!gaps.isEmpty() && gaps.getLast().overlaps(fromMs, toMs)) {
            HistoryGap before = gaps.removeLast();
            fromMs = before.fromMs();
            toMs = Math.max(toMs, before.toMs());
          }
          gaps.add(new HistoryGap(0, 0, fromMs, toMs));
        });
    return List.copyOf(gaps);
  }

  private void execute(String sql) throws SQLException {
    Statements.execute(live, sql);
  }
}
