package io.skep.domain.engine.kernel.permission;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskProperty;
import java.util.List;

/// The resources on which a sender has one permission, possibly none; an entry of [Permissions].
/// Changes to its components must follow the rules of [io.skep.domain.encoding.RecordForm].
///
/// @param resourceIds unordered
/// @param isAll whether the permission applies to every resource
/// @param taskProperties the properties, such as the assignee, that give the sender access to a
///   task; only for [ResourceType#USER_TASK]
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
