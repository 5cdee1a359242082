package io.skep.domain.engine;

import io.skep.domain.access.Permit;
import io.skep.domain.engine.admin.envelope.CommandContext;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import java.util.List;

/// The sender of a command, and the tenants that it may access. Deciders look up through it what a
/// client names by its key: what belongs to another tenant is not there for the sender.
public final class Sender {
  private CommandContext context = CommandContext.NONE;
  private long batchKey;

  /// Sets who sends the next commands, and through which batch operation; 0 for none.
  void use(CommandContext context, long batchKey) {
    this.context = context;
    this.batchKey = batchKey;
  }

  CommandContext context() {
    return context;
  }

  /// What it may do, `null` for everything.
  public Permissions permissions() {
    return context.permissions();
  }

  /// Whether it is known to have a permit on a resource. Only permits that the command may need
  /// have come with it.
  public boolean may(Permit permit, String resourceId) {
    return permissions() == null || permissions().has(permit, resourceId);
  }

  /// The MCP tool by which it acts, empty if there is none.
  public String tool() {
    return context.tool();
  }

  /// Whether its name is an application's, not a person's.
  public boolean isClient() {
    return context.isClient();
  }

  /// What of its changes the audit log keeps: bits of [io.skep.domain.engine.kernel.audit.Subject].
  public int audited() {
    return context.audited();
  }

  /// The batch operation that acts for it, 0 if it acts itself.
  public long batchKey() {
    return batchKey;
  }

  /// Who it is, empty if that is not known.
  public String username() {
    return context.username();
  }

  /// The tenants whose things it may see; empty for all of them.
  public List<String> tenantIds() {
    return context.tenantIds();
  }

  /// Whether it may see what belongs to a tenant.
  public boolean sees(String tenantId) {
    return tenantIds().isEmpty() || tenantIds().contains(tenantId);
  }

  /// Whether it may see what belongs to all of some tenants together.
  ///
  /// @param others empty for all there are
  public boolean seesAll(List<String> others) {
    return tenantIds().isEmpty() || (!others.isEmpty() && tenantIds().containsAll(others));
  }

  /// The same, or `null` if it is another tenant's.
  ///
  /// @param part maybe `null`
  public <P extends Part> P visible(P part) {
    return part == null || sees(part.place().definition().tenantId()) ? part : null;
  }

  /// The same, or `null` if it is another tenant's.
  ///
  /// @param instance maybe `null`
  public ElementInstance visible(ElementInstance instance) {
    return instance == null || sees(instance.definition().tenantId()) ? instance : null;
  }
}
