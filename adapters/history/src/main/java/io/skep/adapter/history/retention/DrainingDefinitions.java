package io.skep.adapter.history.retention;

import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.run.RunStore;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.value.ProcessDefinitionState;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/// Finishes the deletion of process definitions that were deleted while they had running instances.
/// No event reports that the last instance has ended or was migrated, so the writer checks this.
public record DrainingDefinitions(Connection live, RunStore store) {
  /// The condition of a partial index, so that the check is free while no definition is draining.
  public static final String CONDITION = "state = " + ProcessDefinitionState.DRAINING.number();

  /// The keys of the draining definitions that have no running instance.
  public List<Long> drained() throws SQLException {
    List<Long> keys =
        Statements.numbers(live, "SELECT id FROM process_definition WHERE " + CONDITION);
    keys.removeIf(
        key ->
            new OpenSearch(live, store.items())
                .exists(
                    Entity.PROCESS_INSTANCE,
                    Condition.all(
                        ProcessInstanceFields.END_DATE.exists(false),
                        ProcessInstanceFields.PROCESS_DEFINITION_KEY.equalTo(key))));
    return keys;
  }

  /// Marks the [#drained] definitions as deleted, within the open transaction.
  public void update() throws SQLException {
    for (String keys : Statements.lists(drained()))
      Statements.execute(
          live,
          "UPDATE process_definition SET state = "
              + ProcessDefinitionState.DELETED.number()
              + " WHERE id IN "
              + keys);
  }
}
