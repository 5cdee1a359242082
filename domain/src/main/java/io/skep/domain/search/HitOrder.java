package io.skep.domain.search;

import io.skep.domain.encoding.TextOrder;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Compares cursors in the sort order of a search, see [Order] and [Search#orders].
public final class HitOrder implements Comparator<Cursor> {
  private final List<Order> orders;

  public HitOrder(List<Order> orders) {
    this.orders = orders;
  }

  @Override
  public int compare(Cursor a, Cursor b) {
    for (int i = 0; i < orders.size(); i++) {
      int order = compareValues(a.values().get(i), b.values().get(i));
      if (order != 0) return orders.get(i).isDescending() ? -order : order;
    }
    return Long.compare(a.id(), b.id());
  }

  /// Compares two values of one field. `null` is less than all others.
  public static int compareValues(@Nullable Object a, @Nullable Object b) {
    if (a == null || b == null) return Boolean.compare(a != null, b != null);
    return switch (a) {
      case Long number -> number.compareTo((Long) b);
      case Boolean flag -> flag.compareTo((Boolean) b);
      default -> TextOrder.compare((String) a, (String) b);
    };
  }
}
