package io.skep.adapter.history.store.segment;

import io.skep.adapter.history.store.Progress;
import io.skep.adapter.history.store.pack.BlockTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/// Determines for a leader whether the live file has enough blocks for a new segment. Changes
/// nothing. Use it within a transaction.
public record SegmentPlanner(Connection connection) {
  /// A segment is at least the total size divided by this number, which limits the segment count.
  private static final int MOST_PARTS = 500;

  /// No segment is planned for this long after items were adopted. Otherwise each replica's segment
  /// would contain those that it had packed by then.
  private static final long AFTER_ADOPTION_MS = 60_000;

  /// The cut for the next segment.
  ///
  /// @param segmentBytes about how large the segment should be
  /// @return epoch milliseconds before which its root instances ended, 0 if no segment is due
  public long nextCut(long segmentBytes) throws SQLException {
    List<Segment> all = new SegmentCatalog(connection).all();
    if (all.stream().anyMatch(each -> !each.isClosed() || each.isUnconverted())) return 0;
    long adoptedMs = Progress.ADOPTED_AT.read(connection);
    if (adoptedMs != 0 && Math.abs(Progress.TIME.read(connection) - adoptedMs) < AFTER_ADOPTION_MS)
      return 0;
    long bytes =
        Math.max(segmentBytes, all.stream().mapToLong(Segment::visibleBytes).sum() / MOST_PARTS);
    long cut = new BlockTable(connection).cutAt(bytes);
    // More instances may end in the last millisecond of a window.
    return cut > Progress.WINDOW_CLOSED_AT.read(connection) ? 0 : cut;
  }
}
