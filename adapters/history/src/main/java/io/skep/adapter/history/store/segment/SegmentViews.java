package io.skep.adapter.history.store.segment;

import io.skep.adapter.history.store.Database;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A pool of connections to the segments of all partitions of a broker. A thread uses one segment
/// at a time, so the number of open files does not depend on the number of segments.
public final class SegmentViews {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentViews.class);

  /// The most idle connections.
  static final int MOST_IDLE = 32;

  /// The one that was used last is at the end.
  private final List<View> idle = new ArrayList<>();

  /// The views in use that may return to the pool.
  private final Set<View> lent = new HashSet<>();

  /// A read connection to a segment's file.
  record View(Path file, Connection connection) {
    void close() {
      try {
        connection.close();
      } catch (SQLException e) {
        LOG.warn("Could not close '{}': {}", file, e.getMessage());
      }
    }
  }

  /// A view for the calling thread alone, until it is given back.
  View take(Path file) throws SQLException {
    synchronized (this) {
      for (View view : idle.reversed()) {
        if (!view.file.equals(file)) continue;
        idle.remove(view);
        lent.add(view);
        return view;
      }
    }
    var view = new View(file, Database.openSegment(file));
    synchronized (this) {
      lent.add(view);
    }
    return view;
  }

  synchronized void giveBack(View view) {
    if (lent.remove(view)) idle.add(view);
    else view.close();
    if (idle.size() > MOST_IDLE) idle.removeFirst().close();
  }

  /// Closes the views of the matching files. Views in use are closed when they are returned.
  synchronized void close(Predicate<Path> files) {
    lent.removeIf(view -> files.test(view.file));
    List<View> closing = idle.stream().filter(view -> files.test(view.file)).toList();
    idle.removeAll(closing);
    closing.forEach(View::close);
  }
}
