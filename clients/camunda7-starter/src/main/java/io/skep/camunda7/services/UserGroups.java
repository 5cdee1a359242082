package io.skep.camunda7.services;

import java.util.Collection;

/// Gives `TaskQuery.taskCandidateUser` the groups of a user. Declare one bean of this type to
/// replace the memberships of the `IdentityService`.
@FunctionalInterface
public interface UserGroups {
  /// Returns the IDs of the user's groups, as models name them in `candidateGroups`.
  Collection<String> groupsOf(String userId);
}
