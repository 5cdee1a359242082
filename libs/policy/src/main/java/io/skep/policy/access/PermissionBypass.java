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

/// The reasons for which a use case searches with more than its caller's permissions. The tenants
/// always stay the caller's. Metrics of jobs and usage are widened when they are admitted, see
/// [io.skep.port.in.access.Operation#countsAllProcesses].
public final class PermissionBypass {
  private PermissionBypass() {}

  /// For what belongs to an item that was found in the caller's own scope: a task's variables and
  /// form, a process' start form, a decision's file. Each search has to be limited to that item.
  ///
  /// @param readable is asked for so that nobody widens before having found it
  public static TenantScope toPartsOf(Hit readable, TenantScope scope) {
    return scope.granting(Grants.ALL);
  }

  /// For the target of something else than reading. The use case checks that permission on what it
  /// finds, before it tells anything of it, or has it in its condition.
  public static TenantScope toFindTarget(TenantScope scope) {
    return scope.granting(Grants.ALL);
  }

  /// For names and versions of the processes whose instances the caller may read, which these show
  /// anyway. It finds nothing but definitions.
  public static TenantScope toNameProcesses(TenantScope scope) {
    Reach reach = scope.grants().reach(PROCESS_DEFINITION, READ_PROCESS_INSTANCE);
    return only(READ_PROCESS_DEFINITION, reach, scope);
  }

  /// For the instances to which the caller may do something, in place of those that the caller may
  /// read. It finds nothing but these and what is in them.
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
