package io.skep.adapter.history.store;

import io.skep.adapter.history.store.sum.InstanceCounts;
import io.skep.adapter.history.store.sum.ItemSums;
import io.skep.adapter.history.store.value.SharedTexts;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/// Removes the rows of items that have not ended. They may be stale after a gap in the history, and
/// are then indexed again from the engine's state.
public final class RunningItems {
  private static final List<Entity> DEPLOYED =
      List.of(
          Entity.PROCESS_DEFINITION,
          Entity.DECISION_DEFINITION,
          Entity.DECISION_REQUIREMENTS,
          Entity.FORM,
          Entity.RESOURCE,
          Entity.CLUSTER_VARIABLE);

  private RunningItems() {}

  /// Removes timers, kept messages and message start events, within the transaction that is open.
  public static void removeTimersAndMessages(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("DELETE FROM timer");
      statement.execute("DELETE FROM message WHERE endDate IS NULL");
      statement.execute("DELETE FROM message_start");
    }
  }

  /// Removes all running items and deployed resources, within the open transaction if there is one.
  public static void remove(Connection connection) throws SQLException {
    String running = "(SELECT id FROM process_instance WHERE endDate IS NULL)";
    try (Statement statement = connection.createStatement()) {
      for (Entity entity : Entity.values()) {
        Table table = Table.of(entity);
        if (table.isOfInstances())
          statement.execute(
              "DELETE FROM %s WHERE processInstanceKey IN %s".formatted(table.name(), running));
      }
      for (Entity entity : DEPLOYED) statement.execute("DELETE FROM " + Table.of(entity).name());
      WithheldVersions.clear(statement);
      DefinitionFiles.clear(statement);
      new SharedTexts(connection).releaseAll();
      removeTimersAndMessages(connection);
      statement.execute("DELETE FROM process_instance WHERE endDate IS NULL");
      InstanceCounts.countAnew(statement);
      ItemSums.clear(statement);
      statement.execute(
          "DELETE FROM batch_operation_item WHERE batchOperationKey IN"
              + " (SELECT id FROM batch_operation WHERE endDate IS NULL)");
      statement.execute("DELETE FROM batch_operation WHERE endDate IS NULL");
    }
  }
}
