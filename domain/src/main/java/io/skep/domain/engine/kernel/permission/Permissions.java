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

/// The part of a sender's grants that one command may need. What is not in it is refused. Changes
/// by the rule of [io.skep.domain.encoding.RecordForm].
///
/// @param isPartial whether ids are left out for their number. What would be refused is answered
///   with [io.skep.domain.engine.Answer.ResourcesNeeded] then
/// @param username as in [Grants]; empty unless the command is about a task
/// @param groupIds as in [Grants]; empty unless candidate groups count
public record Permissions(
    List<Allowance> allowances, boolean isPartial, String username, List<String> groupIds) {
  /// So many resource ids go into the log with a command. Of more, the gateway sends those that the
  /// command is about.
  public static final int MOST_IDS = 32;

  public static final Permissions NONE = new Permissions(List.of(), false, "", List.of());

  /// Where a caller has some permits.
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

  /// Whether a permit holds on a resource.
  public boolean has(Permit permit, String resourceId) {
    Allowance allowance = of(permit);
    return allowance != null && allowance.has(resourceId);
  }

  /// Whether any of its permits holds on a resource.
  public boolean hasAny(String resourceId) {
    return allowances.stream().anyMatch(allowance -> allowance.has(resourceId));
  }

  /// The processes that the sender may update, `null` for all.
  public @Nullable OnlyProcesses updated() {
    Allowance allowance = of(CommandPermits.UPDATE_INSTANCE);
    if (allowance == null) return OnlyProcesses.of(List.of());
    return allowance.isAll() ? null : OnlyProcesses.of(allowance.resourceIds());
  }

  /// Whether it has more than [#MOST_IDS].
  public boolean areMany() {
    int ids = 0;
    for (int i = 0; i < allowances.size(); i++) ids += allowances.get(i).resourceIds().size();
    return ids > MOST_IDS;
  }

  /// The same without other resources than some.
  ///
  /// @param isPartial whether the command may be about others
  public Permissions among(Set<String> resourceIds, boolean isPartial) {
    List<Allowance> fewer =
        allowances.stream()
            .map(
                each -> each.on(each.resourceIds().stream().filter(resourceIds::contains).toList()))
            .toList();
    return new Permissions(fewer, isPartial, username, groupIds);
  }

  /// Whether it was made for an action on a task.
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
