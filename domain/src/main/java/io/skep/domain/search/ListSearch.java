package io.skep.domain.search;

import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One search over a list in memory that is sorted by its ID column and may be very long.
///
/// It reads only a part of the list for given IDs or an ID's prefix, and for a page in the order of
/// the IDs. Other searches read all of it, and keep only the items up to the end of their page.
///
/// @param orders end with the ID
/// @param value gives one column of an item
public record ListSearch<T>(
    Field id, Condition filter, List<Order> orders, Page page, Columns<T> value) {
  /// A filtered search in the order of the IDs stops counting here.
  public static final int MAX_COUNT = 50_000;

  /// How many items are read between two calls of [Columns#letOthersRun].
  private static final int ITEMS_PER_TURN = 4_096;

  private static final ConditionCheck CHECK = new ConditionCheck(_ -> List.of());

  /// How the search reads the items. Column 0 is the ID.
  public interface Columns<T> {
    @Nullable Object of(T item, int column);

    int count();

    /// Is called regularly during a long search, so that its thread can yield.
    void letOthersRun();
  }

  /// The only values that the filter accepts in a column; `null` if it does not list them.
  public @Nullable List<Object> valuesOf(String column) {
    for (Condition.Compare compare : comparisons(filter)) {
      boolean isList = compare.operator() == Operator.EQUAL || compare.operator() == Operator.IN;
      if (isList && compare.field().name().equals(column)) return compare.values();
    }
    return null;
  }

  /// A filter of these lists has no other conditions, and all of them must hold.
  private static List<Condition.Compare> comparisons(Condition condition) {
    if (condition instanceof Condition.Compare compare) return List.of(compare);
    return ((Condition.All) condition)
        .conditions().stream().flatMap(each -> comparisons(each).stream()).toList();
  }

  /// Runs the search, which may take long.
  public Hits run(List<T> all) {
    List<T> items = narrowed(all);
    Order first = orders.getFirst();
    if (!first.field().equals(id)) return sorted(items);
    return inOrder(first.isDescending() ? items.reversed() : items);
  }

  private List<T> narrowed(List<T> all) {
    List<Object> ids = valuesOf(id.name());
    if (ids != null) {
      return ids.stream()
          .distinct()
          .sorted(HitOrder::compareValues)
          .flatMap(one -> range(all, one, one::equals).stream())
          .toList();
    }
    for (Condition.Compare compare : comparisons(filter)) {
      if (compare.operator() != Operator.LIKE || !compare.field().equals(id)) continue;
      String prefix = ((String) compare.values().getFirst()).split("[*?\\\\]", -1)[0];
      return range(all, prefix, own -> own instanceof String text && text.startsWith(prefix));
    }
    return all;
  }

  /// The items from an ID on, as long as their IDs belong to the range.
  private List<T> range(List<T> all, Object least, Predicate<@Nullable Object> belongs) {
    int from = countLeading(all, item -> HitOrder.compareValues(value.of(item, 0), least) < 0);
    List<T> rest = all.subList(from, all.size());
    return rest.subList(0, countLeading(rest, item -> belongs.test(value.of(item, 0))));
  }

  /// A binary search for the end of the items at the start for which something holds.
  private static <T> int countLeading(List<T> items, Predicate<T> holds) {
    int low = 0;
    for (int high = items.size(); low < high; ) {
      int middle = (low + high) >>> 1;
      if (holds.test(items.get(middle))) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  private Hits inOrder(List<T> items) {
    int start = countLeading(items, item -> !isAfterStart(item));
    List<T> within = items.subList(start, Math.max(start, countLeading(items, this::isBeforeEnd)));
    if (isBackward()) within = within.reversed();
    boolean isFiltered = !comparisons(filter).isEmpty();
    int skipped = isFiltered ? 0 : Math.min(offset(), within.size());
    var found = new ArrayList<T>();
    for (int at = skipped; at < within.size() && found.size() < page.limit(); at++) {
      T item = within.get(at);
      if (matches(item, at) && skipped++ >= offset()) found.add(item);
    }
    if (!isFiltered) return hits(found, items.size(), false);

    int total = 0;
    int read = 0;
    for (T item : items)
      if (matches(item, read++) && ++total > MAX_COUNT) return hits(found, MAX_COUNT, true);
    return hits(found, total, false);
  }

  private Hits sorted(List<T> items) {
    Comparator<T> order = isBackward() ? itemOrder().reversed() : itemOrder();
    var kept = new PriorityQueue<>(order.reversed());
    long wanted = (long) offset() + page.limit();
    int total = 0;
    int read = 0;
    for (T item : items) {
      if (!matches(item, read++)) continue;
      total++;
      if (!isAfterStart(item) || !isBeforeEnd(item)) continue;
      if (kept.size() == wanted && order.compare(item, kept.element()) > 0) continue;
      kept.add(item);
      if (kept.size() > wanted) kept.remove();
    }
    var found = new ArrayList<T>();
    while (kept.size() > offset()) found.add(kept.remove());
    return hits(found.reversed(), total, false);
  }

  private Comparator<T> itemOrder() {
    return (a, b) -> {
      for (Order order : orders) {
        int column = order.field().index();
        int sign = HitOrder.compareValues(value.of(a, column), value.of(b, column));
        if (sign != 0) return order.isDescending() ? -sign : sign;
      }
      return 0;
    };
  }

  /// Whether the page is filled from its end.
  private boolean isBackward() {
    return page.before() != null;
  }

  private int offset() {
    return page.after() == null && page.before() == null ? page.from() : 0;
  }

  private boolean isAfterStart(T item) {
    Cursor after = page.after();
    return after == null || new HitOrder(orders).compare(Cursor.of(row(item), orders), after) > 0;
  }

  private boolean isBeforeEnd(T item) {
    Cursor before = page.before();
    return before == null || new HitOrder(orders).compare(Cursor.of(row(item), orders), before) < 0;
  }

  private boolean matches(T item, int read) {
    if (read % ITEMS_PER_TURN == ITEMS_PER_TURN - 1) value.letOthersRun();
    return CHECK.holds(filter, row(item));
  }

  private Hit row(T item) {
    return rowOf(item, value);
  }

  /// Returns all columns of an item.
  public static <T> Hit rowOf(T item, Columns<T> value) {
    var row = new ArrayList<@Nullable Object>(value.count());
    for (int column = 0; column < value.count(); column++) row.add(value.of(item, column));
    return new Hit(0, row);
  }

  /// @param found in the direction in which the page is filled
  private Hits hits(List<T> found, int total, boolean isTotalOpen) {
    List<T> ordered = isBackward() ? found.reversed() : found;
    return new Hits(ordered.stream().map(this::row).toList(), total, isTotalOpen);
  }
}
