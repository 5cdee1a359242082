package io.skep.adapter.history.search;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.search.ItemMatcher.Found;
import io.skep.adapter.history.sql.BinSql;
import io.skep.adapter.history.sql.GroupCounts;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.pack.Group;
import io.skep.adapter.history.store.segment.SegmentRanges.Range;
import io.skep.domain.search.Bins;
import io.skep.domain.search.Tally;
import io.skep.domain.view.field.Field;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/// Counts items in groups, from summaries where those decide.
final class TallySink extends ItemSink {
  private final Tally tally;
  private final List<ItemField> by;
  private final GroupCounts counts;

  /// For each group, the instances that were counted among the items with the last context.
  private final Map<List<@Nullable Object>, LongHashSet> seen = new HashMap<>();

  private @Nullable ItemContext seenWith;

  /// For [Bins.OfExtreme], the extreme date of each group so far.
  private final Map<List<@Nullable Object>, Long> extremes = new HashMap<>();

  /// @param tally whose `distinct` is absent or the process instance
  TallySink(Tally tally) {
    this.tally = tally;
    by = tally.by().stream().map(ItemField::of).toList();
    counts = new GroupCounts(tally.entity());
  }

  @Override
  boolean ignores(@Nullable Range range) {
    return false;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // No family is in two contexts.
  void take(List<Item> items, ItemContext context) {
    if (context != seenWith) seen.clear();
    seenWith = context;
    for (Item item : items) {
      var key = new ArrayList<@Nullable Object>(by.size() + 1);
      for (ItemField field : by) key.add(context.value(field, item));
      if (tally.bins() != null)
        key.add(BinSql.binOf(tally.bins(), field -> context.value(field, item)));
      if (tally.distinct() == null
          || seen.computeIfAbsent(key, _ -> new LongHashSet()).add(instanceOf(item, context)))
        add(key, 1);
    }
  }

  /// Items without an instance count as one more.
  private long instanceOf(Item item, ItemContext context) {
    return context.value(requireNonNull(tally.distinct()), item) instanceof Long key
        ? key
        : Long.MIN_VALUE;
  }

  private void add(List<@Nullable Object> key, long count) {
    if (!(tally.bins() instanceof Bins.OfExtreme(_, boolean isLatest))) {
      counts.add(key, count);
      return;
    }
    List<@Nullable Object> group = key.subList(0, by.size());
    counts.add(group, count);
    if (key.getLast() instanceof Long date)
      extremes.merge(group, date, isLatest ? Math::max : Math::min);
  }

  @Override
  boolean isAnswered(Found found) {
    if (!found.isExact() || tally.distinct() != null) return false;
    var keys = new ArrayList<List<@Nullable Object>>();
    for (Group group : found.groups()) {
      var key = new ArrayList<@Nullable Object>();
      for (ItemField field : by) {
        if (!(field.inGroup().of(group, found.outline()) instanceof Known.Exactly(Object value)))
          return false;
        key.add(value);
      }
      if (tally.bins() != null) {
        if (!(binOf(tally.bins(), group, found.outline()) instanceof Known.Exactly(Object bin)))
          return false;
        key.add(bin);
      }
      keys.add(key);
    }
    for (int i = 0; i < keys.size(); i++) add(keys.get(i), found.groups().get(i).count());
    return true;
  }

  private static Known binOf(Bins bins, Group group, Outline outline) {
    if (!(bins instanceof Bins.OfDate ofDate)) return Known.ANY;
    return switch (ItemField.of(ofDate.date()).inGroup().of(group, outline)) {
      case Known.Exactly(Object value) -> new Known.Exactly(BinSql.binOf(bins, _ -> value));
      case Known.Between(long lowest, long highest) ->
          Known.between(
              requireNonNull(BinSql.binOf(bins, _ -> lowest)),
              requireNonNull(BinSql.binOf(bins, _ -> highest)));
      case Known.Some _, Known.Any _ -> Known.ANY;
    };
  }

  @Override
  boolean countBy(ResultReader reader, SearchSql matches, Predicate<Field> isPlain)
      throws SQLException {
    if (tally.distinct() != null || tally.bins() != null || !tally.by().stream().allMatch(isPlain))
      return false;
    if (by.isEmpty())
      add(List.of(), reader.one(matches.total(Integer.MAX_VALUE), row -> row.getLong(1)));
    else for (Tally.Group group : reader.groups(matches, tally)) add(group.values(), group.count());
    return true;
  }

  List<Tally.Group> result() {
    var groups = new ArrayList<Tally.Group>();
    for (Tally.Group group : counts.toList()) {
      var values = new ArrayList<>(group.values());
      if (tally.bins() instanceof Bins.OfExtreme) values.add(extremes.get(group.values()));
      if (group.count() > 0) groups.add(new Tally.Group(values, group.count()));
    }
    return groups;
  }
}
