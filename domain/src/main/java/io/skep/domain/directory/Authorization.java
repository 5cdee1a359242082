package io.skep.domain.directory;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskProperty;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Gives an owner permissions on one resource, on all of a type, or on tasks by a property.
///
/// @param key given when it is created, 0 before
/// @param resourceId [io.skep.domain.access.Reach#WILDCARD] for all; empty with a property
/// @param property only on [ResourceType#USER_TASK]; `null` with a resource id
/// @param permissions kept in the order of their numbers, each once
public record Authorization(
    long key,
    OwnerType ownerType,
    String ownerId,
    ResourceType resourceType,
    String resourceId,
    @Nullable TaskProperty property,
    List<PermissionType> permissions)
    implements DirectoryEntry {
  public Authorization {
    permissions =
        permissions.stream()
            .distinct()
            .sorted(Comparator.comparingInt(PermissionType::number))
            .toList();
  }

  public Authorization withKey(long key) {
    return new Authorization(
        key, ownerType, ownerId, resourceType, resourceId, property, permissions);
  }

  public boolean isOwnedBy(OwnerType type, String id) {
    return ownerType == type && ownerId.equals(id);
  }
}
