package io.skep.adapter.history.search;

import io.skep.adapter.history.sql.GroupCounts;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.store.segment.SegmentRanges;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.HitOrder;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Hit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Merges the result pages of several files into one. Unlike [io.skep.domain.search.PageMerge], it
/// holds only the best hits so far, so its memory does not depend on the number of files.
final class MergedPage {
  private final Search search;
  private final int mostCounted;

  /// A page before a cursor is collected in reverse order.
  private final boolean isBackwards;

  private final Comparator<Hit> order;
  private final List<Hit> best = new ArrayList<>();
  private long total;
  private boolean isTotalOpen;
  private boolean isCut;

  /// @param search without an offset
  MergedPage(Search search, int mostCounted) {
    this.search = search;
    this.mostCounted = mostCounted;
    isBackwards = search.page().before() != null;
    Comparator<Hit> forth =
        Comparator.comparing(hit -> Cursor.of(hit, search.orders()), new HitOrder(search.orders()));
    order = isBackwards ? forth.reversed() : forth;
  }

  /// Whether hits with lower values of the first order are taken first.
  boolean isRising() {
    return isBackwards == (!search.orders().isEmpty() && search.orders().getFirst().isDescending());
  }

  boolean isTotalOpen() {
    return isTotalOpen;
  }

  /// Adds a file's page. If that page was truncated, the merged page ends at its last hit at most.
  void add(Hits hits) {
    total += hits.total();
    isTotalOpen |= hits.isTotalOpen() || total > mostCounted;
    best.addAll(hits.hits());
    best.sort(order);
    int size = 0;
    for (long chars = 0;
        size < Math.min(best.size(), search.page().limit()) && chars < ResultReader.MOST_PAGE_CHARS;
        size++) chars += GroupCounts.charsOf(best.get(size).values());
    isCut |= hits.isCut() || size < best.size();
    best.subList(size, best.size()).clear();
  }

  /// Returns `false` only if all items of a segment come after the end of the page.
  boolean mayTakeFrom(SegmentRanges ranges) {
    if (search.page().limit() == 0) return false;
    // Without a further hit it is not known whether a page is cut.
    if (best.size() < search.page().limit()) return true;
    Field field = search.orders().isEmpty() ? null : search.orders().getFirst().field();
    if (field != null && field.type() != FieldType.KEY && field.type() != FieldType.DATE)
      return true;
    SegmentRanges.Range range =
        field == null ? ranges.ids(search.entity()) : ranges.of(search.entity(), field);
    if (range == null) return true;
    Object last = field == null ? (Object) best.getLast().id() : best.getLast().value(field);
    return isRising()
        ? range.hasEmpty() || HitOrder.compareValues(range.lowest(), last) <= 0
        : HitOrder.compareValues(range.hasValues() ? (Object) range.highest() : null, last) >= 0;
  }

  Hits result() {
    return new Hits(
        new ArrayList<>(isBackwards ? best.reversed() : best),
        Math.min(total, mostCounted),
        isTotalOpen,
        isCut && best.size() < search.page().limit());
  }
}
