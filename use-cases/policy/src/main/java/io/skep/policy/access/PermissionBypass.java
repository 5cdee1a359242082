package io.skep.policy.access;

import static io.skep.domain.access.PermissionType.READ_PROCESS_DEFINITION;
import static io.skep.domain.access.PermissionType.READ_PROCESS_INSTANCE;
import static io.skep.domain.access.ResourceType.PROCESS_DEFINITION;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.Map;
import java.util.Set;

/// Widens a scope for the few cases in which a use case searches with more than its caller's
/// permissions. The tenants always stay the caller's. The scope for job and usage metrics is
/// widened on admission, see [io.skep.port.in.access.Operation#countsAllProcesses].
public final class PermissionBypass {
  private PermissionBypass() {}

  /// Allows reading the parts of an item that was found in the caller's own scope: a task's
  /// variables and form, a process's start form, a decision's file. Each search must be limited to
  /// that item.
  ///
  /// @param readable unused; it forces the use case to find the item before it widens the scope
  public static TenantScope toPartsOf(Hit readable, TenantScope scope) {
    return scope.granting(Grants.ALL);
  }

  /// Allows finding the target of an operation other than reading. The use case must check that
  /// operation's permission, either in its search condition or before it reveals what it found.
  public static TenantScope toFindTarget(TenantScope scope) {
    return scope.granting(Grants.ALL);
  }

  /// Allows the command that sets the follow-up date of a task. The use case must have checked that
  /// the task is assigned to the caller, who may complete it.
  public static TenantScope toPostponeOwnTask(TenantScope scope) {
    return scope.granting(Grants.ALL);
  }

  /// Allows reading the names and versions of the processes whose instances the caller may read,
  /// which the instances show anyway. The scope finds only definitions.
  public static TenantScope toNameProcesses(TenantScope scope) {
    Reach reach = scope.grants().reach(PROCESS_DEFINITION, READ_PROCESS_INSTANCE);
    return only(READ_PROCESS_DEFINITION, reach, scope);
  }

  /// Allows reading the instances on which the caller has a permission, instead of those that the
  /// caller may read. The scope finds only these instances and their contents.
  public static TenantScope toInstancesWith(PermissionType permission, TenantScope scope) {
    return only(READ_PROCESS_INSTANCE, scope.grants().reach(PROCESS_DEFINITION, permission), scope);
  }

  private static TenantScope only(PermissionType permission, Reach reach, TenantScope scope) {
    if (scope.grants().isAll()) return scope;
    var permit = new Permit(PROCESS_DEFINITION, permission);
    Map<Permit, Reach> reaches = reach.isEmpty() ? Map.of() : Map.of(permit, reach);
    return scope.granting(new Grants(false, reaches, Map.of(), "", Set.of()));
  }
}
