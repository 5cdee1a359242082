package io.skep.domain.access.caller;

import io.skep.domain.access.Grants;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.Envelopes;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullUnmarked;

/// The authenticated sender of a request.
///
/// @param name `null` if nobody was asked for it
/// @param tenants whose things the caller may see where tenants are kept apart, see
///   [Access#tenants]; empty for all of them, [#NO_TENANTS] for none
/// @param isClient whether the name is an application's, not a person's
/// @param grants what authorizations allow, beside the roles
/// @param principal as who the caller has proved to be; `null` if nobody was asked
/// @param tool the MCP tool by which the caller acts; empty if there is none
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

  /// Where everybody may do everything.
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

  /// A user who has nothing but roles.
  public Caller(String name, Set<Role> roles, List<String> tenants) {
    this(name, roles, tenants, false, Grants.NONE);
  }

  /// The same caller, acting by an MCP tool that the audit log names.
  public Caller through(String mcpTool) {
    return new Caller(name, roles, tenants, isClient, grants, principal, mcpTool);
  }

  /// Whether the other one is the same caller, and may do just the same.
  public boolean hasSameRights(Caller other) {
    return Objects.equals(name, other.name)
        && isClient == other.isClient
        && roles.equals(other.roles)
        && tenants.equals(other.tenants)
        && grants.equals(other.grants);
  }

  /// A command with the caller's name, if records and the audit log may want that.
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
