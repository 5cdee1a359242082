package io.skep.domain.engine.admin.clustervariable;

import io.skep.domain.engine.Event;

/// Events of cluster variables.
public sealed interface ClusterVariableEvent extends Event {
  ClusterVariable variable();

  /// A cluster variable was created or updated.
  ///
  /// @param key the key of the change
  record ClusterVariableSet(long key, ClusterVariable variable) implements ClusterVariableEvent {}

  /// A cluster variable was deleted.
  ///
  /// @param key of the change
  record ClusterVariableDeleted(long key, ClusterVariable variable)
      implements ClusterVariableEvent {}
}
