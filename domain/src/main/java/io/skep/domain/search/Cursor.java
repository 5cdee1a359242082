package io.skep.domain.search;

import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Use;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A position in the sort order of a search, directly after or before a hit with these values. It
/// stays valid when hits are added or removed.
///
/// @param values of the fields that the search is sorted by, in that order, `null` where there is
///   none
/// @param id of the hit
public record Cursor(List<@Nullable Object> values, long id) {

  /// The place of a hit in a search with these orders.
  public static Cursor of(Hit hit, List<Order> orders) {
    var values = new ArrayList<>(orders.size());
    for (Order order : orders) {
      Object value = hit.value(order.field());
      values.add(order.field().is(Use.CUT) && value != null ? Field.cut((String) value) : value);
    }
    return new Cursor(Collections.unmodifiableList(values), hit.id());
  }
}
