package io.skep.adapter.history.store;

import io.skep.domain.view.Entity;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Items among which the others of their process instances are found. Methods can throw
/// [UncheckedSqlException].
public interface Items {
  /// Returns `null` if there is no item with this row ID.
  @Nullable Item find(Entity entity, long id);

  /// Passes the items of a process instance to a visitor, in any order, until it returns `false`.
  /// For [Entity#PROCESS_INSTANCE], they are the instance and the instances whose root it is.
  ///
  /// @return whether all were visited
  boolean ofInstance(Entity entity, long instanceKey, Predicate<Item> visitor);

  /// Like [#ofInstance], for all [Table#OF_FAMILIES], and without the called instances.
  default boolean allOf(long instanceKey, Predicate<Item> visitor) {
    for (Table table : Table.OF_FAMILIES)
      if (!ofInstance(
          table.entity(),
          instanceKey,
          item -> item.instanceKey() != instanceKey || visitor.test(item))) return false;
    return true;
  }

  /// The keys of an instance, if it exists, and of the instances whose root it is.
  default List<Long> family(long rootKey) {
    var keys = new ArrayList<Long>();
    ofInstance(Entity.PROCESS_INSTANCE, rootKey, instance -> keys.add(instance.id()));
    return keys;
  }
}
