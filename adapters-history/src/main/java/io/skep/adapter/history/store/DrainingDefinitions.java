package io.skep.adapter.history.store;

import io.skep.domain.view.value.ProcessDefinitionState;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/// Finishes the deletion of process definitions that were deleted while they had running instances.
/// No event reports that the last instance has ended or was migrated, so the writer checks this.
public final class DrainingDefinitions {
  /// The condition of a partial index, so that the check is free while no definition is draining.
  static final String CONDITION = "state = " + ProcessDefinitionState.DRAINING.number();

  /// Scans only the running instances, not all instances that the definition has had.
  private static final String DELETE_DRAINED =
      "UPDATE process_definition SET state = %d WHERE %s AND NOT EXISTS(SELECT 1 FROM process_instance i WHERE i.endDate IS NULL AND (SELECT p.processDefinitionKey FROM place p WHERE p.id = i.place) = process_definition.id)"
          .formatted(ProcessDefinitionState.DELETED.number(), CONDITION);

  private final PreparedStatement deleteDrained;

  public DrainingDefinitions(Connection connection) throws SQLException {
    deleteDrained = connection.prepareStatement(DELETE_DRAINED);
  }

  /// Marks draining definitions without running instances as deleted, within the open transaction.
  public void update() throws SQLException {
    deleteDrained.executeUpdate();
  }
}
