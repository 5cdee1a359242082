package io.skep.domain.access;

/// A permission on a resource type, without a specific resource. [Grants] maps permits to
/// resources.
public record Permit(ResourceType resourceType, PermissionType permission) {
  /// @throws IllegalArgumentException if the type has no such permission
  public Permit {
    if (!resourceType.permissions().contains(permission)) {
      throw new IllegalArgumentException(
          "Expected a permission of %s, one of %s, but it is %s"
              .formatted(resourceType, resourceType.permissions(), permission));
    }
  }

  /// Whether the permit counts only if granted on `*`, because its resources have no IDs.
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

  /// Returns the form that rejection messages use.
  @Override
  public String toString() {
    return permission + " on " + resourceType;
  }
}
