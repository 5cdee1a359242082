package io.skep.domain.engine.admin.audit;

import java.util.List;

/// The user or application that performs or attempts an audited action.
///
/// @param name empty if unknown
/// @param isClient whether the name identifies an application rather than a person
/// @param tenantIds the tenants that the actor may access; empty for all tenants
/// @param tool the MCP tool that the actor used; empty if there is none
public record Actor(String name, boolean isClient, List<String> tenantIds, String tool) {
  public static final Actor UNKNOWN = new Actor("", false, List.of());

  /// Creates an actor that uses no MCP tool.
  public Actor(String name, boolean isClient, List<String> tenantIds) {
    this(name, isClient, tenantIds, "");
  }
}
