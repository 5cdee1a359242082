package io.skep.port.in.notification;

/// The types of events that can start a process. Models read these names, and partition 1 stores
/// them, so they never change.
public enum NotificationEvent {
  /// An open user task has got a new assignee, other than by a claim.
  TASK_ASSIGNED,
  /// An open user task has passed its due date.
  TASK_OVERDUE,
  /// A running instance has passed the [io.skep.domain.view.TargetTime] of its version.
  INSTANCE_LATE,
  /// An incident was raised, and no older one of its group is active.
  NEW_INCIDENT_GROUP
}
