package io.skep.adapter.history.store.segment;

import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.rows.RowTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.agrona.collections.LongHashSet;

/// Access to a partition's segments, as one connection to the live file sees them. A reader uses it
/// within a transaction and a [SegmentFiles#hold].
public record Segments(Connection live, SegmentFiles files) {

  /// Reads a segment.
  @FunctionalInterface
  public interface Reading<T> {
    void read(T file) throws SQLException;
  }

  public SegmentCatalog catalog() {
    return new SegmentCatalog(live);
  }

  /// The segments of rows that have visible items, oldest first.
  public List<Segment> ofRows() throws SQLException {
    return catalog().all().stream().filter(Segment::isUnconverted).toList();
  }

  /// The packed segments that have visible items, oldest first.
  public List<Segment> packed() throws SQLException {
    return catalog().all().stream().filter(each -> each.visible() > 0 && each.isPacked()).toList();
  }

  /// The ranges of a segment that is written.
  public SegmentRanges ranges(Segment segment) throws SQLException {
    return files.ranges(catalog(), segment);
  }

  /// Reads the visible items of a segment of rows.
  ///
  /// @throws SegmentLoss if the file is missing or damaged
  public void readRows(Segment segment, Reading<RowTables> reading) throws SQLException {
    LongHashSet instances = catalog().hidden(segment, false);
    LongHashSet decisions = catalog().hidden(segment, true);
    read(
        segment,
        file -> {
          try (var rows = new RowTables(file, instances, decisions)) {
            reading.read(rows);
          }
        });
  }

  /// Reads the file of a segment, including what its mask hides.
  ///
  /// @throws SegmentLoss if the file is missing or damaged
  public void read(Segment segment, Reading<Connection> reading) throws SQLException {
    Path file = files.path(segment.file());
    SegmentViews.View view = null;
    try {
      view = files.views().take(file);
      reading.read(view.connection());
    } catch (SQLException | UncheckedSqlException e) {
      // If the file is intact, the damage is in the live file.
      if (DatabaseDamage.isShownBy(e) || !Files.exists(file)) verify(segment);
      throw e;
    } finally {
      if (view != null) files.views().giveBack(view);
    }
  }

  /// Reads all of a segment's file.
  ///
  /// @throws SegmentLoss if it is missing or damaged
  public void verify(Segment segment) throws SQLException {
    try {
      files.verify(segment.file());
    } catch (IOException e) {
      throw new SQLException(e.toString(), e);
    }
  }
}
