package io.skep.domain.engine.admin.audit;

import java.util.List;

/// Who does or tries something.
///
/// @param name empty if that is not known
/// @param isClient whether the name is an application's, not a person's
/// @param tenantIds the actor's; empty for all tenants
/// @param tool the MCP tool by which the actor acts; empty if there is none
public record Actor(String name, boolean isClient, List<String> tenantIds, String tool) {
  public static final Actor UNKNOWN = new Actor("", false, List.of());

  /// One who acts without a tool.
  public Actor(String name, boolean isClient, List<String> tenantIds) {
    this(name, isClient, tenantIds, "");
  }
}
