package io.skep.adapter.history.store.pack;

import io.skep.adapter.history.store.ExpiredInstances;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.adapter.history.store.segment.SegmentRemovals;
import io.skep.adapter.history.store.segment.Segments;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.view.Entity;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Deletes the packed items that the log deletes or expires, within the open transaction. A block
/// is written again without them. If it is in a segment, the new block goes into the live file
/// until [SegmentWriter] replaces the segment. A note of an ended instance is added the same way.
public record BlockRemovals(Segments segments) {
  public void delete(List<Removal> removals) throws SQLException {
    var blocks = new Blocks(segments, List.of());
    blocks.find(
        Entity.PROCESS_INSTANCE,
        List.of(Removal.of(Removal.Kind.PROCESS_INSTANCE, removals)),
        (block, content, keys) -> delete(block, content, row -> keys.contains(row.instanceKey())));
    blocks.find(
        Entity.DECISION_INSTANCE,
        List.of(Removal.of(Removal.Kind.DECISION_INSTANCE, removals)),
        (block, content, ids) ->
            delete(
                block,
                content,
                row -> row.table().entity() == Entity.DECISION_INSTANCE && ids.contains(row.id())));
    if (removals.isEmpty()) return;
    // An item that has expired may still be in a segment's file, and must now leave it.
    for (Segment segment : segments.catalog().all())
      if (segment.isPacked() && mayStillHave(segment, removals))
        segments.catalog().markStale(segment);
  }

  /// Deletes one item of a packed instance.
  public void deleteItem(long instanceKey, Entity entity, long id) throws SQLException {
    withBlockOf(
        instanceKey,
        (block, content, _) ->
            delete(block, content, row -> row.table().entity() == entity && row.id() == id));
  }

  /// Adds an item to the block of its instance, if there is one. A segment's file is replaced about
  /// a day later, so that a series of additions copies it once.
  ///
  /// @param atMs epoch milliseconds
  public void addItem(Row item, long atMs) throws SQLException {
    withBlockOf(
        item.instanceKey(),
        (block, content, _) -> {
          var encoder = new BlockEncoder();
          content.rows().forEach(encoder::add);
          encoder.add(item);
          replace(block, encoder.encode());
          if (block.position().segment() != 0)
            segments.catalog().hiddenAt(block.position().segment(), atMs);
        });
  }

  private void withBlockOf(long instanceKey, Blocks.Finder change) throws SQLException {
    new Blocks(segments, List.of()).find(Entity.PROCESS_INSTANCE, List.of(instanceKey), change);
  }

  private boolean mayStillHave(Segment segment, List<Removal> removals) throws SQLException {
    if (!segment.isMasked()) return false;
    Summary summary = segments.catalog().summary(segment);
    List<Long> keys = List.of(Removal.of(Removal.Kind.PROCESS_INSTANCE, removals));
    return summary == null || !summary.within(Entity.PROCESS_INSTANCE, keys).isEmpty();
  }

  private void delete(Block block, BlockContent content, Predicate<Row> isDeleted)
      throws SQLException {
    replace(block, without(content, isDeleted));
    if (block.position().segment() != 0) segments.catalog().markStale(block.position().segment());
  }

  /// Deletes expired instances.
  ///
  /// @return their keys, if they are archived; otherwise some of them
  public List<Long> expire(Expiry expiry) throws SQLException {
    var expired = new ArrayList<Long>();
    long beforeMs = expiry.instances().beforeMs();
    if (expiry.instances().isEmpty()) return expired;
    var blocks = new Blocks(segments, List.of());
    var selection = Blocks.Selection.endedBy(beforeMs, !expiry.isMoved());
    Blocks.Visitor<List<Block>> visitor =
        all -> {
          for (Block block : all) expire(block, expiry, expired);
        };
    blocks.read(null, selection, visitor);
    for (Segment segment : segments.packed())
      if (segments.ranges(segment).ends().lowest() <= beforeMs)
        blocks.read(segment, selection, visitor);
    for (Segment segment : segments.packed())
      if (SegmentRemovals.isOverdue(segment, expiry.atMs())) segments.catalog().markStale(segment);
    return expired;
  }

  private void expire(Block block, Expiry expiry, List<Long> expired) throws SQLException {
    EncodedBlock rest = null;
    if (expiry.isMoved() || block.bounds().lastEnd() >= expiry.instances().beforeMs()) {
      BlockContent content = block.open();
      Set<Long> keys = expiredIn(content, expiry);
      if (keys.isEmpty()) return;
      expired.addAll(keys);
      if (keys.size() < block.bounds().instances())
        rest = without(content, row -> keys.contains(row.instanceKey()));
    }
    replace(block, rest);
    if (block.position().segment() != 0)
      segments.catalog().hiddenAt(block.position().segment(), expiry.atMs());
  }

  private static Set<Long> expiredIn(BlockContent content, Expiry expiry) {
    Predicate<Item> isExpired = ExpiredInstances.of(expiry, content);
    return content.all(Entity.PROCESS_INSTANCE).stream()
        .filter(isExpired)
        .map(Item::id)
        .collect(Collectors.toSet());
  }

  /// Returns `null` if no row is left.
  private static @Nullable EncodedBlock without(BlockContent content, Predicate<Row> isDeleted) {
    var encoder = new BlockEncoder();
    content.rows().stream().filter(isDeleted.negate()).forEach(encoder::add);
    return encoder.isEmpty() ? null : encoder.encode();
  }

  private void replace(Block block, @Nullable EncodedBlock rest) throws SQLException {
    Block.Position at = block.position();
    var live = new BlockTable(segments.live());
    if (at.isLive()) live.delete("id = " + at.id());
    if (at.segment() != 0) {
      long change =
          segments
              .catalog()
              .replaceBlock(at.segment(), at.isLive() ? 0 : block.bounds().instances());
      live.add(rest, at.segment(), at.number(), change);
    } else if (rest != null) {
      live.add(List.of(rest));
    }
  }
}
