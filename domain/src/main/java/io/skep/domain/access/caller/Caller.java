package io.skep.domain.access.caller;

import io.skep.domain.access.Grants;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.Envelopes;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullUnmarked;

/// The authenticated sender of a request, with its rights.
///
/// @param name `null` without authentication
/// @param tenants that the caller may access if multi-tenancy is enabled, see [Access#tenants];
///   empty for all, [#NO_TENANTS] for none
/// @param isClient whether the name is an application's, not a person's
/// @param grants what authorizations allow, in addition to the roles
/// @param principal the proven identity; `null` without authentication
/// @param tool the MCP tool through which the caller acts; empty if there is none
@NullUnmarked
public record Caller(
    String name,
    Set<Role> roles,
    List<String> tenants,
    boolean isClient,
    Grants grants,
    Principal principal,
    String tool) {
  /// The tenants of a caller who has none. No tenant can have this id.
  public static final List<String> NO_TENANTS = List.of("<none>");

  /// The caller if authentication is disabled. It has all rights.
  public static final Caller ANYBODY = new Caller(null, Set.of(Role.ADMINISTER), List.of());

  public Caller {
    roles = Set.copyOf(roles);
    tenants = List.copyOf(tenants);
  }

  public Caller(
      String name,
      Set<Role> roles,
      List<String> tenants,
      boolean isClient,
      Grants grants,
      Principal principal) {
    this(name, roles, tenants, isClient, grants, principal, "");
  }

  public Caller(
      String name, Set<Role> roles, List<String> tenants, boolean isClient, Grants grants) {
    this(name, roles, tenants, isClient, grants, null);
  }

  /// Creates a user with roles, but without grants.
  public Caller(String name, Set<Role> roles, List<String> tenants) {
    this(name, roles, tenants, false, Grants.NONE);
  }

  /// The same caller, acting by an MCP tool that the audit log names.
  public Caller through(String mcpTool) {
    return new Caller(name, roles, tenants, isClient, grants, principal, mcpTool);
  }

  /// Whether the other caller has the same identity and the same rights.
  public boolean hasSameRights(Caller other) {
    return Objects.equals(name, other.name)
        && isClient == other.isClient
        && roles.equals(other.roles)
        && tenants.equals(other.tenants)
        && grants.equals(other.grants);
  }

  /// Attaches the caller's name to a command, if records or the audit log may need it.
  ///
  /// @param command restricted to the caller's scope
  public Command attribute(Command command) {
    return Envelopes.attributed(command, name, isClient, tool, false);
  }

  /// The same for a command that comes from the console or the command line.
  public Command attributeByHand(Command command) {
    return Envelopes.attributed(command, name, isClient, tool, true);
  }

  public boolean may(Role role) {
    for (Role own : roles) if (own.includes(role)) return true;
    return false;
  }
}
