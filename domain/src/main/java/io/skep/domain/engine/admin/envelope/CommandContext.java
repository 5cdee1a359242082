package io.skep.domain.engine.admin.envelope;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.kernel.trace.TraceContext;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Everything that comes with a command from its sender. The wire and the log store it as nested
/// [Envelope]s; this record reads and writes them in their order.
///
/// @param username empty if it is not known; for the next three see [AttributedCommand]
/// @param tenantIds the tenants that the sender may access; empty for all
/// @param permissions `null` if the sender may do everything
/// @param trace the span of the call; `null` if it is not traced
/// @param operationReference the client's own number for the command; 0 for none
public record CommandContext(
    String username,
    boolean isClient,
    int audited,
    String tool,
    List<String> tenantIds,
    @Nullable Permissions permissions,
    @Nullable TraceContext trace,
    long operationReference) {

  /// The context of a command without envelopes.
  public static final CommandContext NONE =
      new CommandContext("", false, 0, "", List.of(), null, null, 0);

  /// Reads the envelopes of a command, up to the first that is out of order. Allocates nothing if
  /// there are none.
  public static CommandContext of(Command command) {
    if (!(command instanceof Envelope)) return NONE;
    Command at = command;
    var name = at instanceof AttributedCommand found ? found : null;
    if (name != null) at = name.command();
    var tenants = at instanceof RestrictedCommand found ? found : null;
    if (tenants != null) at = tenants.command();
    var permitted = at instanceof PermittedCommand found ? found : null;
    if (permitted != null) at = permitted.command();
    var traced = at instanceof TracedCommand found ? found : null;
    if (traced != null) at = traced.command();
    return new CommandContext(
        name == null ? "" : name.username(),
        name != null && name.isClient(),
        name == null ? 0 : name.audited(),
        name == null ? "" : name.tool(),
        tenants == null ? List.of() : tenants.tenantIds(),
        permitted == null
            ? null
            : Objects.requireNonNullElse(permitted.permissions(), Permissions.NONE),
        traced == null ? null : traced.trace(),
        at instanceof ReferencedCommand referenced ? referenced.operationReference() : 0);
  }

  /// The command inside the envelopes that [#of] reads: an [Envelope] if one is out of order.
  public static Command unwrap(Command command) {
    Command at = command;
    if (at instanceof AttributedCommand envelope) at = envelope.command();
    if (at instanceof RestrictedCommand envelope) at = envelope.command();
    if (at instanceof PermittedCommand envelope) at = envelope.command();
    if (at instanceof TracedCommand envelope) at = envelope.command();
    return at instanceof ReferencedCommand envelope ? envelope.command() : at;
  }

  /// A command with this context in place of its own, in only those envelopes that are needed.
  public Command applyTo(Command command) {
    Command at = ReferencedCommand.of(unwrap(command), operationReference);
    if (trace != null) at = new TracedCommand(at, trace);
    if (permissions != null) at = new PermittedCommand(at, permissions);
    if (!tenantIds.isEmpty()) at = new RestrictedCommand(at, tenantIds);
    return username.isEmpty() ? at : new AttributedCommand(at, username, isClient, audited, tool);
  }

  /// The same context with other permissions, `null` for all.
  public CommandContext withPermissions(@Nullable Permissions other) {
    return new CommandContext(
        username, isClient, audited, tool, tenantIds, other, trace, operationReference);
  }

  /// The same context without a trace.
  public CommandContext withoutTrace() {
    return new CommandContext(
        username, isClient, audited, tool, tenantIds, permissions, null, operationReference);
  }
}
