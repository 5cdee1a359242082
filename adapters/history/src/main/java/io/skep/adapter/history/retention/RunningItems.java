package io.skep.adapter.history.retention;

import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.BatchWriter;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.adapter.history.store.run.RunStore;
import io.skep.domain.view.BatchOperationFields;
import io.skep.domain.view.BatchOperationItemFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.field.Condition;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;

/// Removes the items that have not ended. They may be stale after a gap in the history, and are
/// then indexed again from the engine's state. Methods work within the writer's transaction.
public record RunningItems(Connection live, RunStore store) {

  private void remove(Entity entity, Condition condition, Predicate<Item> which) {
    new OpenSearch(live, store.items())
        .each(
            entity,
            condition,
            item -> {
              if (which.test(item)) store.remove(item);
            });
  }

  /// Removes timers, kept messages and message start events.
  public void removeTimersAndMessages() throws SQLException {
    remove(Entity.TIMER, Condition.ALWAYS, _ -> true);
    remove(Entity.MESSAGE, MessageFields.END_DATE.exists(false), _ -> true);
    Statements.execute(live, "DELETE FROM message_start");
  }

  /// Removes all running items and deployed resources, and the items whose instance was lost.
  public void removeAll() throws SQLException {
    BatchWriter.clear(live);
    removeTimersAndMessages();
    var search = new OpenSearch(live, store.items());
    List<Long> running =
        search.ids(Entity.BATCH_OPERATION, BatchOperationFields.END_DATE.exists(false));
    remove(
        Entity.BATCH_OPERATION_ITEM,
        BatchOperationItemFields.BATCH_OPERATION_KEY.in(running),
        _ -> true);
    remove(Entity.BATCH_OPERATION, BatchOperationFields.END_DATE.exists(false), _ -> true);
    // Process instances come last.
    for (Table table : Table.OF_RUNS.reversed()) {
      if (!table.isOfInstances() && !table.isOfFamilies()) continue;
      remove(
          table.entity(),
          Condition.ALWAYS,
          item -> {
            Item instance = store.items().find(Entity.PROCESS_INSTANCE, item.instanceKey());
            return instance == null
                ? table.isOfFamilies() && item.instanceKey() != 0
                : !instance.has(Layout.END);
          });
    }
  }
}
