package io.skep.domain.engine.kernel.permission;

import static java.util.stream.Collectors.joining;

import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.Rejection;
import java.util.List;

/// A permission that a command requires on one resource.
///
/// @param permits alternatives, any of which is enough; a user task permit applies to the task, not
///   to `resourceId`
public record Need(List<Permit> permits, String resourceId) {
  public Need(Permit permit, String resourceId) {
    this(List.of(permit), resourceId);
  }

  /// The rejection for a sender that lacks this permission.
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
