package io.skep.domain.access;

/// A permission on a type of resource, whatever the resource.
public record Permit(ResourceType resourceType, PermissionType permission) {
  /// @throws IllegalArgumentException if the type has no such permission
  public Permit {
    if (!resourceType.permissions().contains(permission)) {
      throw new IllegalArgumentException(
          "Expected a permission of %s, one of %s, but it is %s"
              .formatted(resourceType, resourceType.permissions(), permission));
    }
  }

  /// Whether it is given on `*` or not at all: its resources have no ids to tell them apart.
  public boolean countsOnAllOnly() {
    return switch (resourceType) {
      case USER_TASK,
          BATCH,
          AUTHORIZATION,
          DOCUMENT,
          EXPRESSION,
          GLOBAL_LISTENER,
          SYSTEM,
          BACKUP,
          PERSONAL_DATA,
          EXPORTER ->
          true;
      case RESOURCE -> permission == PermissionType.CREATE;
      default -> false;
    };
  }

  /// As refusals name it.
  @Override
  public String toString() {
    return permission + " on " + resourceType;
  }
}
