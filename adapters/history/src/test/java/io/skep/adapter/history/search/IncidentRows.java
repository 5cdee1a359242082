package io.skep.adapter.history.search;

import io.skep.domain.view.value.IncidentState;

/// SQL fragments for the process instances that have an incident. A called instance is part of its
/// caller, so its incident also counts for all callers.
final class IncidentRows {
  /// The condition that the incident with the alias `o` is unresolved.
  static final String IS_ACTIVE = "o.state = " + IncidentState.ACTIVE.number();

  private IncidentRows() {}

  /// An expression for whether one instance has an incident. Its cost grows with the called
  /// instances.
  ///
  /// @param id the expression for the instance's key
  static String contain(String id) {
    // Most instances have called none, and avoid the temporary tables of a recursion.
    return ("(CASE WHEN EXISTS(SELECT 1 FROM incident o WHERE o.processInstanceKey = %1$s AND %2$s) THEN 1"
            + " WHEN NOT EXISTS(SELECT 1 FROM process_instance c WHERE c.parentProcessInstanceKey = %1$s) THEN 0"
            + " ELSE EXISTS(WITH RECURSIVE called(id) AS (SELECT %1$s"
            + " UNION SELECT c.id FROM called, process_instance c"
            + " WHERE c.parentProcessInstanceKey = called.id"
            // As a join, SQLite would make an index for it each time.
            + ") SELECT 1 FROM called WHERE EXISTS(SELECT 1 FROM incident o"
            + " WHERE o.processInstanceKey = called.id AND %2$s)) END)")
        .formatted(id, IS_ACTIVE);
  }
}
