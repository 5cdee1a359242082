package io.skep.adapter.history.store.segment;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Coverage;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Progress;
import io.skep.adapter.history.store.run.RunCatalog;
import io.skep.domain.search.HistoryGap;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Finds, verifies and abandons the segments and runs that the live file lists, but whose files are
/// missing or damaged.
public final class LostSegments {
  private LostSegments() {}

  /// Finds the names of lost files by their lengths only, and moves those that exist aside. The
  /// writer must be stopped.
  public static List<String> find(Connection live, SegmentFiles files)
      throws SQLException, IOException {
    var lost = new ArrayList<String>();
    for (var file : new SegmentCatalog(live).files().entrySet()) {
      if (files.has(file.getKey(), file.getValue())) continue;
      files.moveAside(file.getKey());
      lost.add(file.getKey());
    }
    return lost;
  }

  /// Reads all files, and records the damaged ones. The writer may be running.
  ///
  /// @throws SegmentLoss after all were read, if any is missing or damaged
  public static void verifyAll(Database database) throws SQLException, IOException {
    SegmentLoss last = null;
    try (var _ = database.segments().hold()) {
      for (String name : listed(database).keySet()) {
        try {
          database.segments().verify(name);
        } catch (SegmentLoss e) {
          last = e;
        }
      }
    }
    if (last != null) throw last;
  }

  /// Reads a file that was [#listed]. The writer may have replaced it since.
  ///
  /// @throws SegmentLoss if it is still listed, and is missing or damaged
  public static void verifyIfListed(Database database, String name)
      throws SQLException, IOException {
    SegmentFiles files = database.segments();
    try (var _ = files.hold()) {
      if (!isIntact(files, name) && listed(database).containsKey(name)) files.verify(name);
    }
  }

  private static boolean isIntact(SegmentFiles files, String name) throws IOException {
    try {
      return SegmentFiles.isIntact(files.path(name), name);
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  /// The sizes of the files that the live file lists, in bytes and by name.
  public static Map<String, Long> listed(Database database) throws SQLException, IOException {
    try (Connection connection = database.openAlone()) {
      return new SegmentCatalog(connection).files();
    }
  }

  /// Takes the lost files out of the catalog, and records a gap for each. The writer must be
  /// stopped.
  public static void abandon(Database database) throws SQLException, IOException {
    try (Connection connection = database.openForWriting()) {
      List<String> lost = find(connection, database.segments());
      Statements.inTransaction(
          connection,
          () -> {
            for (Segment segment : new SegmentCatalog(connection).written())
              if (lost.contains(segment.file())) abandon(segment, connection);
            for (String name : lost)
              if (new RunCatalog(connection).drop(name)) abandonRun(connection);
          });
    }
  }

  private static void abandon(Segment segment, Connection live) throws SQLException {
    var catalog = new SegmentCatalog(live);
    SegmentRanges.Range ends = catalog.ranges(segment).ends();
    // The positions of its instances are unknown, so the gap uses the closing command's.
    long position = segment.number();
    if (segment.visible() > 0)
      Coverage.add(live, new HistoryGap(position - 1, position, ends.lowest(), ends.highest()));
    catalog.drop(segment);
  }

  /// A run may have items of any time. Position 0 has the running ones read from the state again.
  private static void abandonRun(Connection live) throws SQLException {
    long position = Progress.POSITION.read(live);
    if (position == 0) return;
    Coverage.clear(live);
    Coverage.add(live, new HistoryGap(0, position, 0, Progress.TIME.read(live)));
    Progress.POSITION.write(live, 0);
  }
}
