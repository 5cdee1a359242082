package io.skep.adapter.history.search;

import io.skep.adapter.history.sql.GroupCounts;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.segment.SegmentRanges;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.HitOrder;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.view.field.Hit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Collects one page from items that come in any order. Unlike [io.skep.domain.search.PageMerge],
/// it holds only the best hits so far, so its memory does not depend on the number of items.
final class MergedPage {
  private final Search search;
  private final int mostCounted;

  /// A page before a cursor is collected in reverse order.
  private final boolean isBackwards;

  private final Comparator<Cursor> order;

  /// The page begins after this place in its [#order]; `null` for the first page.
  private final @Nullable Cursor start;

  private final List<Hit> best = new ArrayList<>();
  private long total;
  private boolean isTotalOpen;
  private boolean isCut;

  /// @param search without an offset
  MergedPage(Search search, int mostCounted) {
    this.search = search;
    this.mostCounted = mostCounted;
    isBackwards = search.page().before() != null;
    var forth = new HitOrder(search.orders());
    order = isBackwards ? forth.reversed() : forth;
    start = isBackwards ? search.page().before() : search.page().after();
  }

  /// Whether hits with lower values of the first order are taken first.
  boolean isRising() {
    return isBackwards == (!search.orders().isEmpty() && search.orders().getFirst().isDescending());
  }

  boolean isTotalOpen() {
    return isTotalOpen;
  }

  /// Adds a sorted page. If that page was truncated, the merged page ends at its last hit at most.
  private void add(Hits hits) {
    count(hits.total());
    isTotalOpen |= hits.isTotalOpen();
    isCut |= hits.isCut();
    if (hits.hits().isEmpty()) return;
    best.addAll(hits.hits());
    best.sort(Comparator.comparing(hit -> Cursor.of(hit, search.orders()), order));
    int size = 0;
    for (long chars = 0;
        size < Math.min(best.size(), search.page().limit()) && chars < ResultReader.MOST_PAGE_CHARS;
        size++) chars += GroupCounts.charsOf(best.get(size).values());
    isCut |= size < best.size();
    best.subList(size, best.size()).clear();
  }

  /// Adds matching items that are not on the page.
  void count(long items) {
    total += items;
    isTotalOpen |= total > mostCounted;
  }

  /// Adds matching items, and reads only those that may be on the page.
  ///
  /// @param items in any order
  void add(List<Item> items, Function<Item, Cursor> cursors, Function<Item, Hit> hits) {
    int limit = search.page().limit();
    Cursor last =
        limit == 0 || best.size() < limit ? null : Cursor.of(best.getLast(), search.orders());
    var wanted = new ArrayList<Map.Entry<Cursor, Item>>();
    for (int i = 0; i < items.size() && limit > 0; i++) {
      Cursor cursor = cursors.apply(items.get(i));
      if ((start == null || order.compare(cursor, start) > 0)
          && (last == null || order.compare(cursor, last) < 0))
        wanted.add(Map.entry(cursor, items.get(i)));
    }
    wanted.sort(Map.Entry.comparingByKey(order));
    var page = new ArrayList<Hit>();
    int size = Math.min(limit, wanted.size());
    for (long chars = 0; page.size() < size && chars < ResultReader.MOST_PAGE_CHARS; ) {
      page.add(hits.apply(wanted.get(page.size()).getValue()));
      chars += GroupCounts.charsOf(page.getLast().values());
    }
    add(new Hits(page, items.size(), false, page.size() < size));
  }

  /// Returns `false` only if no item can be on the page.
  ///
  /// @param range of the values by which the items are sorted first; `null` if it is not known
  boolean mayTake(SegmentRanges.@Nullable Range range) {
    if (search.page().limit() == 0) return false;
    if (range == null) return true;
    Object lowest = range.hasEmpty() ? null : range.lowest();
    Object highest = range.hasValues() ? range.highest() : null;
    if (start != null && compare(isRising() ? highest : lowest, start) < 0) return false;
    // Without a further hit it is not known whether a page is cut.
    return best.size() < search.page().limit()
        || compare(isRising() ? lowest : highest, Cursor.of(best.getLast(), search.orders())) <= 0;
  }

  /// Compares a value of the first order with a cursor, in the order in which hits are taken.
  private int compare(@Nullable Object value, Cursor cursor) {
    int rising =
        HitOrder.compareValues(
            value, search.orders().isEmpty() ? (Object) cursor.id() : cursor.values().getFirst());
    return isRising() ? rising : -rising;
  }

  Hits result() {
    return new Hits(
        new ArrayList<>(isBackwards ? best.reversed() : best),
        Math.min(total, mostCounted),
        isTotalOpen,
        isCut && best.size() < search.page().limit());
  }
}
