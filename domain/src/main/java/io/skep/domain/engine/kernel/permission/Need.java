package io.skep.domain.engine.kernel.permission;

import static java.util.stream.Collectors.joining;

import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.Rejection;
import java.util.List;

/// A permission on one resource that a command needs.
///
/// @param permits each of them is enough; one on a user task holds on the task, not on the resource
public record Need(List<Permit> permits, String resourceId) {
  public Need(Permit permit, String resourceId) {
    this(List.of(permit), resourceId);
  }

  /// What a sender is told who lacks it.
  public Rejection refusal() {
    String wanted = permits.stream().map(this::name).collect(joining(", or "));
    return new Rejection(
        Rejection.Reason.FORBIDDEN,
        "Expected the permission %s, but the caller does not have it: ask an administrator for it"
            .formatted(wanted));
  }

  private String name(Permit permit) {
    return permit.resourceType() == ResourceType.USER_TASK
        ? permit + " for this task"
        : "%s '%s'".formatted(permit, resourceId);
  }
}
