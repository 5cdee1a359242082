package io.skep.domain.access;

import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The permissions of one caller, granted directly or through groups, roles and mapping rules.
/// There are no deny rules: anything that is not granted is refused.
///
/// @param isAll whether everything is granted, regardless of the other components
/// @param reaches the resources for each permit, without empty entries
/// @param taskProperties for each permission of [ResourceType#USER_TASK], the properties that make
///   a task the caller's
/// @param username compared with assignees and candidate users; empty to match none
/// @param groupIds compared with candidate groups
public record Grants(
    boolean isAll,
    Map<Permit, Reach> reaches,
    Map<PermissionType, Set<TaskProperty>> taskProperties,
    String username,
    Set<String> groupIds) {
  public static final Grants ALL = new Grants(true, Map.of(), Map.of(), "", Set.of());
  public static final Grants NONE = new Grants(false, Map.of(), Map.of(), "", Set.of());

  public Grants {
    reaches = Map.copyOf(reaches);
    taskProperties = Map.copyOf(taskProperties);
    groupIds = Set.copyOf(groupIds);
  }

  /// Returns the resources on which the caller has a permit, without tasks granted by a property.
  public Reach reach(Permit permit) {
    if (isAll) return Reach.ALL;
    Reach reach = reaches.getOrDefault(permit, Reach.NONE);
    return reach.isAll() || !permit.countsOnAllOnly() ? reach : Reach.NONE;
  }

  /// Whether nothing at all is granted.
  public boolean isEmpty() {
    return !isAll && reaches.isEmpty() && taskProperties.isEmpty();
  }

  /// Returns the resources of a type on which the caller has a permission.
  ///
  /// @throws IllegalArgumentException if the type has no such permission
  public Reach reach(ResourceType resourceType, PermissionType permission) {
    return reach(new Permit(resourceType, permission));
  }

  /// Whether the caller has a permit on any resource, including tasks granted by a property.
  public boolean hasAnywhere(Permit permit) {
    return !reach(permit).isEmpty()
        || (permit.resourceType() == ResourceType.USER_TASK
            && taskProperties.containsKey(permit.permission()));
  }

  /// Returns the user tasks on which the caller may perform an action.
  public TaskReach tasks(TaskAction action) {
    Reach processes = Reach.NONE;
    Set<TaskProperty> properties = EnumSet.noneOf(TaskProperty.class);
    for (Permit permit : action.permits()) {
      Reach reach = reach(permit);
      if (permit.resourceType() == ResourceType.USER_TASK) {
        if (reach.isAll()) processes = Reach.ALL;
        properties.addAll(taskProperties.getOrDefault(permit.permission(), Set.of()));
      } else {
        processes = processes.or(reach);
      }
    }
    boolean isNamed = !username.isEmpty();
    return new TaskReach(
        processes,
        isNamed && properties.contains(TaskProperty.ASSIGNEE) ? username : "",
        isNamed && properties.contains(TaskProperty.CANDIDATE_USERS) ? username : "",
        properties.contains(TaskProperty.CANDIDATE_GROUPS) ? groupIds : Set.of());
  }

  /// Collects a caller's authorizations.
  public static final class Builder {
    private final Map<Permit, Set<String>> ids = new HashMap<>();
    private final Map<PermissionType, Set<TaskProperty>> properties =
        new EnumMap<>(PermissionType.class);

    /// Grants a permit on a resource.
    ///
    /// @param resourceId [Reach#WILDCARD] for all
    public Builder on(Permit permit, String resourceId) {
      ids.computeIfAbsent(permit, _ -> new HashSet<>()).add(resourceId);
      return this;
    }

    /// Grants a permission on the tasks that are the caller's by a property.
    ///
    /// @param permission of [ResourceType#USER_TASK]
    public Builder onTasks(PermissionType permission, TaskProperty property) {
      properties.computeIfAbsent(permission, _ -> EnumSet.noneOf(TaskProperty.class)).add(property);
      return this;
    }

    public Grants build(String username, Collection<String> groupIds) {
      var reaches = new HashMap<Permit, Reach>();
      ids.forEach(
          (permit, own) -> reaches.put(permit, new Reach(own.contains(Reach.WILDCARD), own)));
      var byProperty = new HashMap<PermissionType, Set<TaskProperty>>();
      properties.forEach((permission, own) -> byProperty.put(permission, Set.copyOf(own)));
      return new Grants(false, reaches, byProperty, username, Set.copyOf(groupIds));
    }
  }
}
