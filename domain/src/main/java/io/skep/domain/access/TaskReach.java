package io.skep.domain.access;

import java.util.Collection;
import java.util.Set;

/// The user tasks on which a caller may perform one action. A task is included if it matches any
/// component.
///
/// @param processes whose tasks all count
/// @param assignee tasks assigned to this user count; empty for none
/// @param candidateUser tasks with this candidate count; empty for none
/// @param candidateGroups tasks with one of these candidates count
public record TaskReach(
    Reach processes, String assignee, String candidateUser, Set<String> candidateGroups) {
  public TaskReach {
    candidateGroups = Set.copyOf(candidateGroups);
  }

  /// Whether a task is among them.
  ///
  /// @param taskAssignee empty if the task has none
  public boolean has(
      String processId,
      String taskAssignee,
      Collection<String> taskCandidateUsers,
      Collection<String> taskCandidateGroups) {
    return processes.has(processId)
        || (!assignee.isEmpty() && assignee.equals(taskAssignee))
        || (!candidateUser.isEmpty() && taskCandidateUsers.contains(candidateUser))
        || taskCandidateGroups.stream().anyMatch(candidateGroups::contains);
  }
}
