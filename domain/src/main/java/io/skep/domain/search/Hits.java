package io.skep.domain.search;

import io.skep.domain.view.field.Hit;
import java.util.Comparator;
import java.util.List;

/// One page of the result of a search.
///
/// @param total the number of hits on all pages
/// @param isTotalOpen whether counting stopped early, so that there are more than `total`
/// @param isCut whether the page was shortened because the hits were too large. It keeps the hits
///   next to its cursor, or at the beginning
public record Hits(List<Hit> hits, long total, boolean isTotalOpen, boolean isCut) {
  public static final Hits NONE = new Hits(List.of(), 0, false);

  /// Creates a result that was not shortened.
  public Hits(List<Hit> hits, long total, boolean isTotalOpen) {
    this(hits, total, isTotalOpen, false);
  }

  /// Sorts rows in memory, and returns one page of them.
  public static Hits pageOf(List<Hit> rows, List<Order> orders, Page page) {
    var order = new HitOrder(orders);
    List<Hit> within =
        rows.stream()
            .filter(hit -> isWithin(page, Cursor.of(hit, orders), order))
            .sorted(Comparator.comparing(hit -> Cursor.of(hit, orders), order))
            .toList();
    int from = page.after() != null ? 0 : Math.min(page.from(), within.size());
    if (page.before() != null) from = Math.max(0, within.size() - page.limit());
    int to = (int) Math.min(within.size(), (long) from + page.limit());
    return new Hits(within.subList(from, to), rows.size(), false);
  }

  private static boolean isWithin(Page page, Cursor place, HitOrder order) {
    return (page.after() == null || order.compare(place, page.after()) > 0)
        && (page.before() == null || order.compare(place, page.before()) < 0);
  }
}
