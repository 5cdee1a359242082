package io.skep.bootstrap.permission;

import static java.util.stream.Collectors.joining;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Groups with one permission each, so that a token can have any combination of permissions.
public final class Groups {
  /// Has every permission that is granted per resource ID, on an ID that no resource has.
  private static final String ELSEWHERE = "elsewhere";

  private static final List<Permit> ALL =
      Stream.of(ResourceType.values())
          .flatMap(type -> type.permissions().stream().map(each -> new Permit(type, each)))
          .toList();

  private final Things things;
  private final Set<Permit> withOwnGroup = new HashSet<>();

  public Groups(Things things) {
    this.things = things;
    for (Permit permit : ALL) create(everywhere(permit), permit, "resourceId", List.of("*"));
    things.run("POST /v2/groups", "{\"groupId\":\"%s\",\"name\":\"-\"}".formatted(ELSEWHERE));
    for (ResourceType type : ResourceType.values()) {
      List<PermissionType> byId =
          type.permissions().stream()
              .filter(each -> !Things.idsOf(new Permit(type, each)).isEmpty())
              .toList();
      if (!byId.isEmpty()) grant(things, ELSEWHERE, type, byId, "resourceId", "another");
    }
    grant(
        things,
        ELSEWHERE,
        ResourceType.USER_TASK,
        ResourceType.USER_TASK.permissions(),
        "resourcePropertyName",
        "candidateGroups");
  }

  /// Creates a single group that has all other permissions on everything.
  public static void createWithAllBut(Things things, String group, Permit missing) {
    things.run("POST /v2/groups", "{\"groupId\":\"%s\",\"name\":\"-\"}".formatted(group));
    for (ResourceType type : ResourceType.values()) {
      List<PermissionType> others =
          type.permissions().stream()
              .filter(each -> !new Permit(type, each).equals(missing))
              .toList();
      if (!others.isEmpty()) grant(things, group, type, others, "resourceId", "*");
    }
  }

  /// Creates a group that has one permission on everything.
  public static void createWithOnly(Things things, String group, Permit permit) {
    things.run("POST /v2/groups", "{\"groupId\":\"%s\",\"name\":\"-\"}".formatted(group));
    grant(things, group, permit.resourceType(), List.of(permit.permission()), "resourceId", "*");
  }

  /// Gives permissions on the test's things alone, or on `*` where they know no ids.
  public List<String> withOnly(Permit permit, List<Permit> beside) {
    return Stream.concat(Stream.of(permit), beside.stream()).map(this::own).toList();
  }

  /// Gives one permission on `*`.
  public List<String> withAll(Permit permit) {
    return List.of(everywhere(permit));
  }

  private String own(Permit permit) {
    boolean isOfTasks = permit.resourceType() == ResourceType.USER_TASK;
    List<String> ids = isOfTasks ? List.of("candidateUsers") : Things.idsOf(permit);
    if (ids.isEmpty()) return everywhere(permit);
    String group = "o" + ALL.indexOf(permit);
    if (withOwnGroup.add(permit))
      create(group, permit, isOfTasks ? "resourcePropertyName" : "resourceId", ids);
    return group;
  }

  /// Gives all other permissions on everything.
  ///
  /// @param hasThemElsewhere whether these are given too, on something else
  public List<String> withAllBut(Collection<Permit> permits, boolean hasThemElsewhere) {
    var groups = new ArrayList<String>();
    if (hasThemElsewhere) groups.add(ELSEWHERE);
    for (Permit permit : ALL) {
      if (!permits.contains(permit)) groups.add(everywhere(permit));
    }
    return groups;
  }

  /// Short, for a token names nearly all of them.
  private static String everywhere(Permit permit) {
    return "a" + ALL.indexOf(permit);
  }

  private void create(String group, Permit permit, String field, List<String> values) {
    things.run("POST /v2/groups", "{\"groupId\":\"%s\",\"name\":\"%s\"}".formatted(group, permit));
    for (String value : values)
      grant(things, group, permit.resourceType(), List.of(permit.permission()), field, value);
  }

  private static void grant(
      Things things,
      String group,
      ResourceType type,
      List<PermissionType> permissions,
      String field,
      String value) {
    things.run(
        "POST /v2/authorizations",
        """
        {"ownerType":"GROUP","ownerId":"%s","resourceType":"%s","permissionTypes":[%s],"%s":"%s"}
        """
            .formatted(
                group,
                type,
                permissions.stream().map(each -> "\"" + each + "\"").collect(joining(",")),
                field,
                value));
  }
}
