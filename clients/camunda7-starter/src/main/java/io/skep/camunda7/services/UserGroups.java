package io.skep.camunda7.services;

import java.util.Collection;

/// Gives `TaskQuery.taskCandidateUser` the groups of a user, which Camunda 7 read from its identity
/// service. Declare one bean of this type.
@FunctionalInterface
public interface UserGroups {
  /// Returns the IDs of the user's groups, as models name them in `candidateGroups`.
  Collection<String> groupsOf(String userId);
}
