package io.skep.adapter.history.store;

import io.skep.adapter.history.retention.EndedMessages;
import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.value.FormerValues;
import io.skep.domain.view.Entity;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads single values of stored items for the indexer, on the writer's thread. Methods can throw
/// [UncheckedSqlException].
public final class StoredValues {
  private final Supplier<Contents> contents;
  private final Supplier<OpenItems> items;

  /// @param items the [Contents#open] items, at less cost
  public StoredValues(Supplier<Contents> contents, Supplier<OpenItems> items) {
    this.contents = contents;
    this.items = items;
  }

  /// Returns those of the given process instances that are in blocks or segments.
  public Set<Long> inSegments(List<Long> instanceKeys) {
    var present = new HashSet<Long>();
    Contents all = contents.get();
    try {
      all.find(
          Entity.PROCESS_INSTANCE,
          instanceKeys,
          (instance, relatives) -> {
            if (!(relatives instanceof OpenItems)) present.add(instance.id());
          });
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
    return present;
  }

  /// The number in a column of an item's row, 0 if there is none.
  public long number(Entity entity, long id, int column) {
    Item item = items.get().find(entity, id);
    return item == null ? 0 : item.number(column);
  }

  /// The text in a column of an item's row, `null` if there is none.
  public @Nullable String text(Entity entity, long id, int column) {
    Item item = items.get().find(entity, id);
    if (item == null) return null;
    return entity == Entity.VARIABLE_VALUE && column == FormerValues.VALUE
        ? FormerValues.text(item, items.get())
        : item.text(column);
  }

  /// The highest [io.skep.domain.view.MessageFields#END_NUMBER], 0 if there is none.
  public long lastMessageEnd() {
    return EndedMessages.lastNumber(contents.get());
  }

  /// The highest key of an instance's variables, 0 if it has none.
  public long lastVariableKey(long instanceKey) {
    var keys = new LongSummaryStatistics();
    items
        .get()
        .ofInstance(
            Entity.VARIABLE,
            instanceKey,
            variable -> {
              keys.accept(variable.id());
              return true;
            });
    return Math.max(0, keys.getMax());
  }
}
