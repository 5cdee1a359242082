package io.skep.adapter.history.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Collects the oldest rows from one or more files for [ExpiredRows]: those from before a time, and
/// further ones until a surplus is covered.
final class OldestRows {
  private static final Comparator<Weighted> ORDER =
      Comparator.<Weighted>comparingLong(each -> each.row.endMs())
          .thenComparingLong(each -> each.row.key());

  private final long beforeMs;
  private final long surplus;
  private final int limit;
  private List<Weighted> rows = new ArrayList<>();
  private long weight;

  /// @param weight what the row counts toward the limit: the rows deleted with it, or its bytes
  private record Weighted(ArchiveBatch.Instance row, long weight) {}

  /// @param beforeMs epoch milliseconds
  /// @param limit the maximum total weight; the last row may exceed it
  OldestRows(long beforeMs, long surplus, int limit) {
    this.beforeMs = beforeMs;
    this.surplus = surplus;
    this.limit = limit;
  }

  private boolean isWanted(long timeMs, long weightBefore) {
    return weightBefore < limit && (timeMs < beforeMs || weightBefore < surplus);
  }

  /// Whether a file can add anything if it has no row before a time.
  boolean mayTake(long fromMs) {
    return isWanted(fromMs, weight) || (!rows.isEmpty() && fromMs <= rows.getLast().row.endMs());
  }

  /// Adds the rows of a file.
  ///
  /// @param sql selects ID, time, start and weight, ordered by time. Its first parameter is an
  ///   upper bound of the time, and an optional second one is `afterMs`; both are exclusive
  OldestRows read(Connection file, String sql, long afterMs) throws SQLException {
    var all = new ArrayList<>(rows);
    try (PreparedStatement statement = file.prepareStatement(sql)) {
      statement.setLong(1, surplus > 0 ? Long.MAX_VALUE : beforeMs);
      if (statement.getParameterMetaData().getParameterCount() > 1) statement.setLong(2, afterMs);
      try (ResultSet found = statement.executeQuery()) {
        for (long own = 0;
            found.next() && isWanted(found.getLong(2), own);
            own += all.getLast().weight)
          all.add(
              new Weighted(
                  new ArchiveBatch.Instance(found.getLong(1), found.getLong(3), found.getLong(2)),
                  found.getLong(4)));
      }
    }
    if (!rows.isEmpty()) all.sort(ORDER);
    rows = new ArrayList<>();
    weight = 0;
    for (Weighted each : all) {
      if (!isWanted(each.row.endMs(), weight)) break;
      rows.add(each);
      weight += each.weight;
    }
    return this;
  }

  ExpiredRows.Found found() {
    return new ExpiredRows.Found(rows.stream().map(Weighted::row).toList(), weight >= limit);
  }
}
