package io.skep.domain.engine;

import io.skep.domain.access.Permit;
import io.skep.domain.engine.admin.envelope.CommandContext;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import java.util.List;

/// The sender of the current command, with its tenants and permissions. Deciders pass each entity
/// that a client names by key through `visible`, so another tenant's entity appears not to exist.
public final class Sender {
  private CommandContext context = CommandContext.NONE;
  private long batchKey;

  /// Sets the sender of the next commands, and their batch operation (0 for none).
  void use(CommandContext context, long batchKey) {
    this.context = context;
    this.batchKey = batchKey;
  }

  CommandContext context() {
    return context;
  }

  /// The sender's permissions; `null` if it is unrestricted.
  public Permissions permissions() {
    return context.permissions();
  }

  /// Whether the sender is known to have a permit on a resource. A command carries only the permits
  /// that it may need.
  public boolean may(Permit permit, String resourceId) {
    return permissions() == null || permissions().has(permit, resourceId);
  }

  /// The MCP tool that sent the command; empty if there is none.
  public String tool() {
    return context.tool();
  }

  /// Whether [#username] identifies an application rather than a person.
  public boolean isClient() {
    return context.isClient();
  }

  /// The audited subjects, as a bit set of [io.skep.domain.engine.kernel.audit.Subject].
  public int audited() {
    return context.audited();
  }

  /// The key of the batch operation that acts for the sender; 0 for a direct command.
  public long batchKey() {
    return batchKey;
  }

  /// The sender's name; empty if unknown.
  public String username() {
    return context.username();
  }

  /// The tenants that the sender may access; empty for all tenants.
  public List<String> tenantIds() {
    return context.tenantIds();
  }

  /// Whether the sender may access a tenant.
  public boolean sees(String tenantId) {
    return tenantIds().isEmpty() || tenantIds().contains(tenantId);
  }

  /// Whether the sender may access all of the given tenants.
  ///
  /// @param others empty for all tenants
  public boolean seesAll(List<String> others) {
    return tenantIds().isEmpty() || (!others.isEmpty() && tenantIds().containsAll(others));
  }

  /// Returns the part, or `null` if the sender may not access its tenant.
  ///
  /// @param part may be `null`
  public <P extends Part> P visible(P part) {
    return part == null || sees(part.place().definition().tenantId()) ? part : null;
  }

  /// Returns the element instance, or `null` if the sender may not access its tenant.
  ///
  /// @param instance may be `null`
  public ElementInstance visible(ElementInstance instance) {
    return instance == null || sees(instance.definition().tenantId()) ? instance : null;
  }
}
