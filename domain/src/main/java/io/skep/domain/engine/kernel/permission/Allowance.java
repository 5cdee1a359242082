package io.skep.domain.engine.kernel.permission;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskProperty;
import java.util.List;

/// Where a sender has one permission, which may be nowhere. Changes by the rule of
/// [io.skep.domain.encoding.RecordForm].
///
/// @param resourceIds in no order
/// @param isAll whether it holds on every resource
/// @param taskProperties what makes a task the sender's; only for [ResourceType#USER_TASK]
public record Allowance(
    ResourceType resourceType,
    PermissionType permission,
    List<String> resourceIds,
    boolean isAll,
    List<TaskProperty> taskProperties) {

  boolean isOf(Permit permit) {
    return resourceType == permit.resourceType() && permission == permit.permission();
  }

  boolean has(String resourceId) {
    return isAll || resourceIds.contains(resourceId);
  }

  Allowance on(List<String> ids) {
    return new Allowance(resourceType, permission, ids, isAll, taskProperties);
  }
}
