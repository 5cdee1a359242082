package io.skep.adapter.history.store.segment;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Coverage;
import io.skep.adapter.history.store.Database;
import io.skep.domain.search.HistoryGap;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// Finds, verifies and abandons segments that the live file lists, but whose files are missing or
/// damaged.
public final class LostSegments {
  private LostSegments() {}

  /// Finds lost segments by file name and length only, and moves files of the wrong length aside.
  /// The writer must be stopped.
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

  /// Reads all segments, and moves the damaged ones aside. The writer may be running.
  ///
  /// @throws SegmentLoss after all were read, if any is missing or damaged
  public static void verifyAll(Database database) throws SQLException, IOException {
    SegmentLoss last = null;
    try (var _ = database.segments().hold()) {
      for (Segment segment : written(database)) {
        try {
          database.segments().verify(segment.file());
        } catch (SegmentLoss e) {
          last = e;
        }
      }
    }
    if (last != null) throw last;
  }

  private static List<Segment> written(Database database) throws SQLException, IOException {
    try (Connection connection = database.openAlone()) {
      return new SegmentCatalog(connection).written();
    }
  }

  /// Takes the lost segments out of the catalog, and records a gap for each. The writer must be
  /// stopped.
  public static void abandon(Database database) throws SQLException, IOException {
    try (Connection connection = database.openForWriting()) {
      var catalog = new SegmentCatalog(connection);
      for (Segment segment : find(connection, database.segments())) {
        SegmentRanges.Range ends = catalog.ranges(segment).ends();
        // The positions of its instances are unknown, so the gap uses the closing command's.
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
