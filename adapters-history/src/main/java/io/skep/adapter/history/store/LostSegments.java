package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import io.skep.domain.search.HistoryGap;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// The segments that a live file lists, and whose files are not there. Nobody may be writing.
public final class LostSegments {
  private LostSegments() {}

  /// Looks at names and lengths only. Moves a file of the wrong length aside.
  public static List<Segment> find(Connection live, SegmentFiles files)
      throws SQLException, IOException {
    var lost = new ArrayList<Segment>();
    for (Segment segment : new SegmentCatalog(live).written()) {
      if (files.has(segment)) continue;
      files.moveAside(segment.file());
      lost.add(segment);
    }
    return lost;
  }

  /// Takes them out of the catalog, and records a gap for each.
  public static void abandon(Database database) throws SQLException, IOException {
    try (Connection connection = database.openForWriting()) {
      var catalog = new SegmentCatalog(connection);
      for (Segment segment : find(connection, database.segments())) {
        SegmentRanges.Range ends = catalog.ranges(segment).ends();
        // The positions of its instances are not known, so the gap has that of its command.
        long position = segment.number();
        Statements.inTransaction(
            connection,
            () -> {
              if (segment.visible() > 0)
                Coverage.add(
                    connection,
                    new HistoryGap(position - 1, position, ends.lowest(), ends.highest()));
              catalog.drop(segment);
            });
      }
    }
  }
}
