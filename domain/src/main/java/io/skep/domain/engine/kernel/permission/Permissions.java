package io.skep.domain.engine.kernel.permission;

import io.skep.domain.access.Grants;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskAction;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.access.TaskReach;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The subset of a sender's grants that one command may need. The gateway sends it with the
/// command, and [PermissionGate] refuses anything that it does not cover. Changes to its components
/// must follow the rules of [io.skep.domain.encoding.RecordForm].
///
/// @param isPartial whether resource IDs are omitted because there are too many. The engine then
///   answers with [io.skep.domain.engine.Answer.ResourcesNeeded] instead of a rejection
/// @param username as in [Grants]; empty unless the command is about a task
/// @param groupIds as in [Grants]; empty unless candidate groups grant access
public record Permissions(
    List<Allowance> allowances, boolean isPartial, String username, List<String> groupIds) {
  /// The maximum number of resource IDs that go into the log with a command. If a sender has more,
  /// the gateway sends only those that the command targets.
  public static final int MOST_IDS = 32;

  public static final Permissions NONE = new Permissions(List.of(), false, "", List.of());

  /// Extracts the given permits from a caller's grants.
  public static Permissions of(Grants grants, List<Permit> permits) {
    var allowances = new ArrayList<Allowance>(permits.size());
    boolean isOfTasks = false;
    boolean hasGroups = false;
    for (Permit permit : permits) {
      List<TaskProperty> properties = List.of();
      if (permit.resourceType() == ResourceType.USER_TASK) {
        isOfTasks = true;
        properties =
            List.copyOf(grants.taskProperties().getOrDefault(permit.permission(), Set.of()));
        hasGroups |= properties.contains(TaskProperty.CANDIDATE_GROUPS);
      }
      Reach reach = grants.reach(permit);
      allowances.add(
          new Allowance(
              permit.resourceType(),
              permit.permission(),
              List.copyOf(reach.ids()),
              reach.isAll(),
              properties));
    }
    return new Permissions(
        allowances,
        false,
        isOfTasks ? grants.username() : "",
        hasGroups ? List.copyOf(grants.groupIds()) : List.of());
  }

  /// Whether the sender has a permit on a resource.
  public boolean has(Permit permit, String resourceId) {
    Allowance allowance = of(permit);
    return allowance != null && allowance.has(resourceId);
  }

  /// Whether the sender has any of the included permits on a resource.
  public boolean hasAny(String resourceId) {
    return allowances.stream().anyMatch(allowance -> allowance.has(resourceId));
  }

  /// The processes that the sender may update, `null` for all.
  public @Nullable OnlyProcesses updated() {
    Allowance allowance = of(CommandPermits.UPDATE_INSTANCE);
    if (allowance == null) return OnlyProcesses.of(List.of());
    return allowance.isAll() ? null : OnlyProcesses.of(allowance.resourceIds());
  }

  /// Whether there are more than [#MOST_IDS] resource IDs.
  public boolean areMany() {
    int ids = 0;
    for (int i = 0; i < allowances.size(); i++) ids += allowances.get(i).resourceIds().size();
    return ids > MOST_IDS;
  }

  /// Returns a copy that lists only the given resources.
  ///
  /// @param isPartial whether the command may also target other resources
  public Permissions among(Set<String> resourceIds, boolean isPartial) {
    List<Allowance> fewer =
        allowances.stream()
            .map(
                each -> each.on(each.resourceIds().stream().filter(resourceIds::contains).toList()))
            .toList();
    return new Permissions(fewer, isPartial, username, groupIds);
  }

  /// Whether these permissions were extracted for the given task action.
  public boolean isFor(TaskAction action) {
    return of(action.permits().getLast()) != null;
  }

  /// The user tasks on which the sender may take an action.
  public TaskReach tasks(TaskAction action) {
    var grants = new Grants.Builder();
    for (Permit permit : action.permits()) {
      Allowance allowance = of(permit);
      if (allowance == null) continue;
      if (allowance.isAll()) grants.on(permit, Reach.WILDCARD);
      allowance.resourceIds().forEach(id -> grants.on(permit, id));
      allowance.taskProperties().forEach(each -> grants.onTasks(permit.permission(), each));
    }
    return grants.build(username, groupIds).tasks(action);
  }

  private @Nullable Allowance of(Permit permit) {
    for (int i = 0; i < allowances.size(); i++)
      if (allowances.get(i).isOf(permit)) return allowances.get(i);
    return null;
  }
}
