package io.skep.adapter.history.store.segment;

import io.skep.adapter.history.retention.Retention;
import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.view.Entity;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.LongHashSet;

/// Hides the items in segments of rows that the log deletes or expires, within the open
/// transaction. No file changes here: it is deleted when the rest of its items is converted.
public record SegmentRemovals(Segments segments) {
  /// The longest time that expired instances stay in a file, in milliseconds.
  private static final long MOST_HIDDEN_MS = Duration.ofDays(1).toMillis();

  public void delete(List<Removal> removals) throws SQLException {
    if (removals.isEmpty()) return;
    List<Long> instances = List.of(Removal.of(Removal.Kind.PROCESS_INSTANCE, removals));
    List<Long> decisions = List.of(Removal.of(Removal.Kind.DECISION_INSTANCE, removals));
    SegmentCatalog catalog = segments.catalog();
    for (Segment segment : segments.ofRows()) {
      catalog.deleteDecisions(segment, stored(segment, Entity.DECISION_INSTANCE, decisions));
      List<Long> stored = stored(segment, Entity.PROCESS_INSTANCE, instances);
      if (stored.isEmpty()) continue;
      // Instances that are already hidden must now leave the file too.
      LongHashSet hidden = catalog.hidden(segment, false);
      catalog.delete(
          segment, stored, (int) stored.stream().filter(key -> !hidden.contains(key)).count());
    }
  }

  /// Those of the row IDs that the file has, whether they are hidden or not.
  private List<Long> stored(Segment segment, Entity entity, List<Long> ids) throws SQLException {
    var stored = new ArrayList<Long>();
    for (String list : Statements.lists(segments.ranges(segment).within(entity, ids)))
      segments.read(
          segment,
          file ->
              stored.addAll(
                  Statements.numbers(
                      file, "SELECT id FROM " + Table.of(entity) + " WHERE id IN " + list)));
    return stored;
  }

  /// Returns the keys of the instances that have expired.
  public List<Long> expire(Expiry expiry) throws SQLException {
    var expired = new ArrayList<Long>();
    long beforeMs = expiry.instances().beforeMs();
    for (Segment segment : segments.ofRows()) {
      if (segments.ranges(segment).ends().lowest() <= beforeMs) {
        var keys = new ArrayList<Long>();
        segments.readRows(
            segment,
            rows ->
                keys.addAll(
                    Retention.expiredInstances(
                        new OpenSearch(segments.live(), rows),
                        expiry,
                        expiry.isMoved() ? 0 : segment.expiredMs())));
        segments.catalog().expire(segment, keys, beforeMs, expiry.atMs());
        expired.addAll(keys);
      }
      if (isOverdue(segment, expiry.atMs())) segments.catalog().markStale(segment);
    }
    return expired;
  }

  /// Whether expired instances have been in a segment's file for too long.
  public static boolean isOverdue(Segment segment, long nowMs) {
    return segment.hiddenSinceMs() > 0
        && !segment.isStale()
        && nowMs - segment.hiddenSinceMs() >= MOST_HIDDEN_MS;
  }
}
