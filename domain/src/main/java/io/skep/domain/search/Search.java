package io.skep.domain.search;

import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import java.util.List;

/// A search: the filter, order and page for the items of an entity.
///
/// @param orders the sort criteria, the primary one first. Ties are broken by ascending [Hit#id]
/// @param whole whether to return large values in full, see [Use#DETAIL] and [Use#CUT]
public record Search(
    Entity entity, Condition condition, List<Order> orders, Page page, boolean whole)
    implements Query {

  /// Creates a search for the item with this key, including its details.
  ///
  /// @param key of the type of [Entity#key]
  public static Search one(Entity entity, Object key) {
    return new Search(
        entity,
        Condition.compare(entity.key(), Operator.EQUAL, key),
        List.of(),
        Page.first(1),
        true);
  }

  /// The same with another condition.
  public Search with(Condition condition) {
    return new Search(entity, condition, orders, page, whole);
  }
}
