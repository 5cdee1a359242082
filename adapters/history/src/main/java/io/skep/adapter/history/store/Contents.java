package io.skep.adapter.history.store;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.store.pack.Blocks;
import io.skep.adapter.history.store.rows.RowTables;
import io.skep.adapter.history.store.run.RunCatalog;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.adapter.history.store.segment.Segments;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/// All that a partition's history has at one position. A reader uses it within a transaction and a
/// [SegmentFiles#hold]. Not thread-safe.
///
/// @param open the items that are in no block and no segment
/// @param position as [Progress#POSITION]
/// @param timeMs as [Progress#TIME]
public record Contents(Blocks blocks, OpenItems open, long position, long timeMs)
    implements AutoCloseable {
  private static final long RETRY_NANOS = 100_000;

  public Segments segments() {
    return blocks.segments();
  }

  public Connection live() {
    return segments().live();
  }

  /// Begins a read transaction, and combines it with the writer's snapshot of the same state.
  public static Contents read(Connection live, Database database) throws SQLException {
    live.setAutoCommit(false);
    var segments = new Segments(live, database.segments());
    while (true) {
      long generation = Progress.GENERATION.read(live);
      Snapshot snapshot = database.snapshot();
      if (snapshot == null)
        return new Contents(
            new Blocks(segments, List.of()),
            new OpenItems(new RunCatalog(live).load(database.segments()), RowTables.of(live)),
            Progress.POSITION.read(live),
            Progress.TIME.read(live));
      if (snapshot.generation() == generation)
        return new Contents(
            new Blocks(segments, snapshot.blocks()),
            new OpenItems(snapshot.runs(), RowTables.of(live)),
            snapshot.position(),
            snapshot.timeMs());
      // The writer has committed between the two reads, or is about to publish its commit.
      live.rollback();
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }

  /// Receives an item with those among which its relatives are.
  @FunctionalInterface
  public interface Finder {
    void found(Item item, Items relatives) throws SQLException;
  }

  /// Finds items by their row IDs, wherever they are.
  public void find(Entity entity, Collection<Long> ids, Finder finder) throws SQLException {
    var left = new ArrayList<Long>();
    for (long id : ids) {
      Item item = open.find(entity, id);
      if (item == null) left.add(id);
      else finder.found(item, open);
    }
    if (left.isEmpty() || !Table.of(entity).isOfFamilies()) return;
    for (Segment segment : segments().ofRows()) {
      List<Long> within = segments().ranges(segment).within(entity, left);
      if (within.isEmpty()) continue;
      segments()
          .readRows(
              segment,
              rows -> {
                for (long id : within) {
                  Item item = rows.find(entity, id);
                  if (item != null) finder.found(item, rows);
                }
              });
    }
    blocks.find(
        entity,
        left,
        (_, content, found) -> {
          for (long id : new TreeSet<>(found))
            finder.found(requireNonNull(content.find(entity, id)), content);
        });
  }

  @Override
  public void close() throws SQLException {
    open.rows().close();
  }
}
