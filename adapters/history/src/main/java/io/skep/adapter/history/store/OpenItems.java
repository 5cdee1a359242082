package io.skep.adapter.history.store;

import io.skep.adapter.history.store.rows.RowTables;
import io.skep.adapter.history.store.run.Runs;
import io.skep.domain.view.Entity;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The items that are in no block and no segment: those in runs, and the rows of an earlier release
/// that the live file still has. Each item is in one place.
public record OpenItems(Runs runs, RowTables rows) implements Items {
  @Override
  public @Nullable Item find(Entity entity, long id) {
    Item item = runs.find(entity, id);
    return item != null ? item : rows.find(entity, id);
  }

  @Override
  public boolean ofInstance(Entity entity, long instanceKey, Predicate<Item> visitor) {
    return runs.ofInstance(entity, instanceKey, visitor)
        && rows.ofInstance(entity, instanceKey, visitor);
  }

  @Override
  public boolean allOf(long instanceKey, Predicate<Item> visitor) {
    return runs.allOf(instanceKey, visitor) && (rows.isEmpty() || rows.allOf(instanceKey, visitor));
  }
}
