package io.skep.adapter.history.store.pack;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.adapter.history.store.segment.Segments;
import io.skep.domain.view.Entity;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Access to all blocks of a partition, in the live file and in packed segments. A reader uses it
/// within a transaction and a [SegmentFiles#hold].
///
/// @param unwritten the blocks that the writer has in memory, which count as those of the live file
public record Blocks(Segments segments, List<EncodedBlock> unwritten) {
  /// Which blocks of a file to list, by their [EncodedBlock.Bounds]. All limits are inclusive.
  ///
  /// @param withTextFilters whether [Block#mayHaveText] is used
  public record Selection(
      long lowestKey, long highestKey, long firstEnd, long firstRootEnd, boolean withTextFilters) {
    public static final Selection ALL = ofKeys(Long.MIN_VALUE, Long.MAX_VALUE, false);

    /// Selects the blocks that may have a key in a range.
    public static Selection ofKeys(long lowest, long highest, boolean withTextFilters) {
      return new Selection(lowest, highest, Long.MAX_VALUE, Long.MAX_VALUE, withTextFilters);
    }

    /// Selects the blocks with an instance that ended by a time, in epoch milliseconds.
    ///
    /// @param areRoots whether only the instances count that expire by their own end
    public static Selection endedBy(long timeMs, boolean areRoots) {
      return new Selection(
          Long.MIN_VALUE, Long.MAX_VALUE, timeMs, areRoots ? timeMs : Long.MAX_VALUE, false);
    }

    /// Names no needless column, so that SQLite chooses the right index.
    String condition() {
      return "TRUE"
          + (lowestKey == Long.MIN_VALUE
              ? ""
              : " AND highKey >= " + lowestKey + " AND lowKey <= " + highestKey)
          + (firstEnd == Long.MAX_VALUE ? "" : " AND firstEnd <= " + firstEnd)
          + (firstRootEnd == Long.MAX_VALUE ? "" : " AND firstRootEnd <= " + firstRootEnd);
    }

    boolean has(EncodedBlock.Bounds bounds) {
      return bounds.highKey() >= lowestKey
          && bounds.lowKey() <= highestKey
          && bounds.firstEnd() <= firstEnd
          && bounds.firstRootEnd() <= firstRootEnd;
    }
  }

  /// Receives a value, and may read or write the files.
  @FunctionalInterface
  public interface Visitor<T> {
    void visit(T value) throws SQLException;
  }

  /// Receives the items that a block has of the wanted ones.
  @FunctionalInterface
  public interface Finder {
    void found(Block block, BlockContent content, Set<Long> ids) throws SQLException;
  }

  /// The number of process instances in the blocks that are in no segment's file.
  public long liveInstances() throws SQLException {
    return new BlockTable(segments.live()).instances()
        + unwritten.stream().mapToLong(block -> block.bounds().instances()).sum();
  }

  /// Passes the visible blocks of a file to a visitor, a few hundred at a time and oldest first.
  /// The visitor can read them until it returns.
  ///
  /// @param segment `null` for the live file
  public void read(@Nullable Segment segment, Selection selection, Visitor<List<Block>> visitor)
      throws SQLException {
    read(segment, selection, true, visitor);
  }

  /// Like [#read(Segment, Selection, Visitor)], in either order.
  public void read(
      @Nullable Segment segment,
      Selection selection,
      boolean isOldestFirst,
      Visitor<List<Block>> visitor)
      throws SQLException {
    var live = new BlockTable(segments.live());
    if (segment == null) {
      var newest = new ArrayList<Block>();
      for (EncodedBlock block : unwritten)
        if (selection.has(block.bounds())) newest.add(Block.of(block));
      if (!isOldestFirst && !newest.isEmpty()) visit(visitor, newest);
      live.read(0, selection, isOldestFirst, blocks -> visit(visitor, blocks));
      if (isOldestFirst && !newest.isEmpty()) visit(visitor, newest);
      return;
    }
    Set<Long> replaced = segment.isMasked() ? live.replacedIn(segment) : Set.of();
    Visitor<List<Block>> ofVisible =
        blocks -> {
          blocks.removeIf(block -> replaced.contains(block.position().number()));
          visit(visitor, blocks);
        };
    segments.read(
        segment,
        file -> {
          new BlockTable(file).read(segment.number(), selection, isOldestFirst, ofVisible);
        });
  }

  private static void visit(Visitor<List<Block>> visitor, List<Block> blocks) throws SQLException {
    try {
      visitor.visit(blocks);
    } catch (UncheckedSqlException e) {
      throw e.failure();
    }
  }

  /// Finds the blocks with some of an entity's row IDs. The finder may change the block that it
  /// gets.
  public void find(Entity entity, Collection<Long> ids, Finder finder) throws SQLException {
    if (ids.isEmpty()) return;
    var wanted = new HashSet<>(ids);
    Selection selection =
        Layout.isKeyed(entity)
            ? Selection.ofKeys(Collections.min(ids), Collections.max(ids), false)
            : Selection.ALL;
    Visitor<List<Block>> visitor =
        blocks -> {
          for (Block block : blocks) {
            if (block.summary().within(entity, ids).stream().noneMatch(block::mayHaveKey)) continue;
            BlockContent content = block.open();
            Set<Long> found =
                content.all(entity).stream()
                    .map(Item::id)
                    .filter(wanted::contains)
                    .collect(Collectors.toSet());
            if (!found.isEmpty()) finder.found(block, content, found);
          }
        };
    read(null, selection, visitor);
    for (Segment segment : segments.packed()) {
      Summary summary = segments.catalog().summary(segment);
      if (summary == null || !summary.within(entity, ids).isEmpty())
        read(segment, selection, visitor);
    }
  }

  /// The earliest end of a packed instance in epoch milliseconds, [Long#MAX_VALUE] if there is
  /// none.
  public long firstEnd() throws SQLException {
    var ends = new TreeSet<>(List.of(Long.MAX_VALUE));
    ends.addAll(Statements.numbers(segments.live(), "SELECT min(firstEnd) FROM block"));
    for (EncodedBlock block : unwritten) ends.add(block.bounds().firstEnd());
    for (Segment segment : segments.packed()) {
      long fromMs = segments.ranges(segment).ends().lowest();
      if (!segment.isMasked()) ends.add(fromMs);
      else if (fromMs < ends.first())
        read(
            segment,
            Selection.endedBy(ends.first(), false),
            blocks -> blocks.forEach(block -> ends.add(block.bounds().firstEnd())));
    }
    return ends.first();
  }
}
