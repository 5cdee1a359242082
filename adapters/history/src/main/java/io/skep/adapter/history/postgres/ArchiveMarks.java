package io.skep.adapter.history.postgres;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.ArchiveMark;
import io.skep.domain.search.ArchiveShare;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/// The last [ArchiveMark] of each writer in PostgreSQL. Marks are rows in the table of the
/// [Tombstones], so the grants, publications and dumps of existing archives cover them.
record ArchiveMarks(Connection connection) {
  private static final int KIND = 0;

  /// Stores a mark, within the open transaction.
  void add(long mark) throws SQLException {
    Sql sql = Tombstones.insert(KIND).add(ArchiveMark.writerOf(mark)).add(", ").add(mark);
    Tombstones.upsert(connection, sql);
  }

  /// Reads the writers of some marks.
  ///
  /// @return maps one of the marks to itself if the archive has it, and otherwise to the last mark
  ///   of its writer that the archive has
  LongUnaryOperator keptOf(Collection<Long> marks) throws SQLException {
    Map<Long, Long> last = new HashMap<>();
    Sql sql = new Sql().add("SELECT itemKey, endedBy FROM " + Tombstones.TABLE + " WHERE kind = ");
    sql.add(KIND).add(" AND itemKey = ANY(");
    sql.bind(marks.stream().map(ArchiveMark::writerOf).toArray(Long[]::new)).add(")");
    if (!marks.isEmpty())
      Statements.query(connection, sql, row -> last.put(row.getLong(1), row.getLong(2)));
    return mark -> {
      long writer = ArchiveMark.writerOf(mark);
      return Math.min(mark, last.getOrDefault(writer, writer));
    };
  }

  /// Refuses to search an archive that may have deleted items, or may lack moved ones unreported.
  /// Call it in the transaction of the search.
  void require(List<ArchiveShare> shares) throws SQLException {
    LongUnaryOperator kept = keptOf(shares.stream().flatMap(s -> s.marks().stream()).toList());
    for (ArchiveShare share : shares)
      for (long mark : share.marks())
        if (kept.applyAsLong(mark) != mark)
          throw new SQLException(
              "it lacks changes that partition %d has made, as after a failover or a restore. The partition repairs that within seconds if PostgreSQL accepts writes: try again"
                  .formatted(share.partitionId()));
  }
}
