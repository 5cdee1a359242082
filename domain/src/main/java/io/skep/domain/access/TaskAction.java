package io.skep.domain.access;

import static io.skep.domain.access.PermissionType.CLAIM_USER_TASK;
import static io.skep.domain.access.PermissionType.COMPLETE_USER_TASK;
import static io.skep.domain.access.PermissionType.READ_USER_TASK;
import static io.skep.domain.access.PermissionType.UPDATE_USER_TASK;

import java.util.ArrayList;
import java.util.List;

/// An action on a user task. A permission on the task or on its process allows it.
@SuppressWarnings("ImmutableEnumChecker") // the lists cannot be changed
public enum TaskAction {
  /// Find it, and read its form and variables.
  READ(PermissionType.READ, READ_USER_TASK),
  /// Assign an unassigned task to oneself.
  CLAIM(PermissionType.CLAIM, CLAIM_USER_TASK, UPDATE_USER_TASK),
  COMPLETE(PermissionType.COMPLETE, COMPLETE_USER_TASK, UPDATE_USER_TASK),
  /// Assign the task to another user, replace or remove its assignee, or change its attributes.
  UPDATE(PermissionType.UPDATE, UPDATE_USER_TASK);

  private final List<Permit> permits;

  TaskAction(PermissionType onTask, PermissionType... onProcess) {
    var all = new ArrayList<Permit>();
    for (PermissionType each : onProcess)
      all.add(new Permit(ResourceType.PROCESS_DEFINITION, each));
    all.add(new Permit(ResourceType.USER_TASK, onTask));
    permits = List.copyOf(all);
  }

  /// Returns the permits that allow this action. Any one of them is enough.
  public List<Permit> permits() {
    return permits;
  }
}
