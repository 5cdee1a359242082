package io.skep.adapter.history.search;

import io.skep.adapter.history.search.ItemMatcher.Found;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.pack.Group;
import io.skep.adapter.history.store.segment.SegmentRanges.Range;
import io.skep.domain.view.field.Field;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Receives the matching items of a query from all places, and says which of them need not be read.
abstract class ItemSink {
  /// The order in which the sink prefers items.
  ///
  /// @param field `null` for the row ID
  record Preference(@Nullable Field field, boolean isRising) {}

  /// `null` if the order does not matter.
  @Nullable Preference preference() {
    return null;
  }

  /// Receives some matching items, in any order.
  abstract void take(List<Item> items, ItemContext context);

  /// Whether some items need not be read, or counted.
  ///
  /// @param range of their values in the field of the [#preference]; `null` if it is not known
  abstract boolean ignores(@Nullable Range range);

  /// Takes what it can from groups, and returns whether their items need not be read.
  boolean isAnswered(Found found) {
    return ignores(range(found));
  }

  /// Takes the items of some groups from the database, if that can count them.
  ///
  /// @param isPlain selects the fields that the database has
  /// @return whether it did
  boolean countBy(ResultReader reader, SearchSql matches, Predicate<Field> isPlain)
      throws SQLException {
    return false;
  }

  /// Visits portions, the most promising first, and reads those that their groups do not answer.
  final void visit(List<Found> all, Consumer<Found> read) {
    Preference preference = preference();
    all.removeIf(found -> found.groups().isEmpty());
    if (preference != null) {
      var ranges = new IdentityHashMap<Found, @Nullable Range>();
      for (Found found : all) ranges.put(found, range(found));
      Comparator<Range> order =
          preference.isRising
              ? Comparator.comparingLong(Range::lowest)
              : Comparator.comparingLong(Range::highest).reversed();
      all.sort(Comparator.comparing(ranges::get, Comparator.nullsFirst(order)));
    }
    for (Found found : all) if (!isAnswered(found)) read.accept(found);
  }

  /// The values of the field of the [#preference], `null` if they are not known as numbers.
  final @Nullable Range range(Found found) {
    Preference preference = preference();
    if (preference == null) return null;
    long lowest = Long.MAX_VALUE;
    long highest = Long.MIN_VALUE;
    boolean hasEmpty = false;
    for (Group group : found.groups()) {
      Known known =
          preference.field == null
              ? idsOf(group)
              : ItemField.of(preference.field).inGroup().of(group, found.outline());
      if (known instanceof Known.Exactly(Long value)) known = new Known.Between(value, value);
      if (known instanceof Known.Between(long from, long to)) {
        lowest = Math.min(lowest, from);
        highest = Math.max(highest, to);
      } else if (known.equals(new Known.Exactly(null))) {
        hasEmpty = true;
      } else {
        return null;
      }
    }
    return new Range(lowest, highest, hasEmpty, 0);
  }

  /// The row IDs of the items that come from a group.
  Known idsOf(Group group) {
    return ItemField.range(group, Group.ID);
  }

  /// Passes on items until a visitor returns `false`.
  static final class Each extends ItemSink {
    private final BiPredicate<List<Item>, ItemContext> visitor;
    private boolean isDone;

    Each(BiPredicate<List<Item>, ItemContext> visitor) {
      this.visitor = visitor;
    }

    @Override
    void take(List<Item> items, ItemContext context) {
      isDone = isDone || !visitor.test(items, context);
    }

    @Override
    boolean ignores(@Nullable Range range) {
      return isDone;
    }
  }
}
