package io.skep.policy.access;

import static java.util.stream.Collectors.joining;

import io.skep.domain.access.Grants;
import io.skep.domain.access.Permit;
import io.skep.domain.access.caller.Caller;
import io.skep.port.in.Access;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import io.skep.port.in.access.Refusal;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Decides for all APIs whether an authenticated caller may start an [Operation].
public final class Gate {
  private final Access access;

  public Gate(Access access) {
    this.access = access;
  }

  /// Returns the scope of the request: everything in the caller's tenants if a role allows the
  /// operation, and otherwise what the caller was granted.
  ///
  /// @return `null` if the caller must be refused with [#refuse]
  public @Nullable TenantScope admit(Caller caller, Operation operation) {
    if (operation.clearance().isHeldBy(caller))
      return access.tenants(caller).granting(operation.grantsByRole(caller));
    boolean isAdmitted =
        operation.clearance().needsNoRole()
            || operation.isPermittedBy(caller.grants())
            || (operation.findsNothing() && goesByPermissions(caller));
    if (!isAdmitted) return null;
    return access
        .tenants(caller)
        .granting(operation.countsAllProcesses() ? Grants.ALL : caller.grants());
  }

  /// Builds the refusal for a caller who was not admitted, and reports it to [Access#refused].
  ///
  /// @param call such as `POST /v2/deployments` or `DeployResource`
  public Refusal refuse(Caller caller, Operation operation, String call) {
    return refuse(caller, operation, operation.clearance().roles(), call);
  }

  /// Builds and reports the refusal for an operation whose roles the configuration defines.
  ///
  /// @param roles the text that follows "the role" in the message
  public Refusal refuse(Caller caller, Operation operation, String roles, String call) {
    String reason =
        goesByPermissions(caller) && !operation.permits().isEmpty()
            ? "Expected '%s' to have the permission %s, or the role %s, for %s, but it has neither"
                .formatted(
                    caller.name(),
                    operation.permits().stream().map(Permit::toString).collect(joining(" or ")),
                    roles,
                    call)
            : "Expected '%s' to have the role %s for %s, but it has %s"
                .formatted(caller.name(), roles, call, rolesOf(caller));
    var refusal = new Refusal(caller, operation, call, reason);
    access.refused(refusal);
    return refusal;
  }

  /// The caller's roles, spelled as in the users file.
  private static String rolesOf(Caller caller) {
    if (caller.roles().isEmpty()) return "no role";
    String prefix = caller.roles().size() == 1 ? "the role " : "the roles ";
    return caller.roles().stream()
        .sorted()
        .map(role -> role.name().toLowerCase(Locale.ROOT))
        .collect(joining(" and ", prefix, ""));
  }

  /// If only the four roles are in use, refusals do not mention permissions.
  private boolean goesByPermissions(Caller caller) {
    return access.usesPermissions() || !caller.grants().isEmpty();
  }
}
