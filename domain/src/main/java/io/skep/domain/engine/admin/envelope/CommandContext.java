package io.skep.domain.engine.admin.envelope;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.kernel.trace.TraceContext;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Everything that a sender attaches to a command. The wire and the log store it as nested
/// [Envelope]s; this record reads and writes them in their order. [Envelopes] handles single parts.
///
/// @param number `null` if the gateway has not numbered the command
/// @param key the idempotency key; `null` if there is none
/// @param username empty if unknown; for `isClient`, `audited` and `tool`, see [AttributedCommand]
/// @param tenantIds the tenants that the sender may access; empty for all
/// @param permissions `null` if the sender may do everything
/// @param trace the span of the call; `null` if it is not traced
/// @param operationReference the client's own number for the command; 0 for none
public record CommandContext(
    @Nullable GatewayNumber number,
    @Nullable KeyedRequest key,
    String username,
    boolean isClient,
    int audited,
    String tool,
    List<String> tenantIds,
    @Nullable Permissions permissions,
    @Nullable TraceContext trace,
    long operationReference) {

  /// A bit of `audited` that no subject has: the command comes from the console or the command
  /// line, and not from a worker.
  public static final int BY_HAND = 1;

  /// The context of a command without envelopes.
  public static final CommandContext NONE =
      new CommandContext(null, null, "", false, 0, "", List.of(), null, null, 0);

  /// The number by which a partition recognizes a command that its gateway sends again.
  ///
  /// @param gateway identifies one run of a gateway process
  /// @param value counts the gateway's commands for one partition, from 0
  public record GatewayNumber(long gateway, long value) {}

  /// Reads the envelopes of a command, up to the first that is out of order. Allocates nothing if
  /// there are none.
  public static CommandContext of(Command command) {
    if (!(command instanceof Envelope)) return NONE;
    Command at = command;
    var numbered = at instanceof NumberedCommand found ? found : null;
    if (numbered != null) at = numbered.command();
    var keyed = at instanceof IdempotentCommand found ? found : null;
    if (keyed != null) at = keyed.command();
    var name = at instanceof AttributedCommand found ? found : null;
    if (name != null) at = name.command();
    var tenants = at instanceof RestrictedCommand found ? found : null;
    if (tenants != null) at = tenants.command();
    var permitted = at instanceof PermittedCommand found ? found : null;
    if (permitted != null) at = permitted.command();
    var traced = at instanceof TracedCommand found ? found : null;
    if (traced != null) at = traced.command();
    return new CommandContext(
        numbered == null ? null : new GatewayNumber(numbered.gateway(), numbered.number()),
        keyed == null ? null : keyed.request(),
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
    if (at instanceof NumberedCommand envelope) at = envelope.command();
    if (at instanceof IdempotentCommand envelope) at = envelope.command();
    if (at instanceof AttributedCommand envelope) at = envelope.command();
    if (at instanceof RestrictedCommand envelope) at = envelope.command();
    if (at instanceof PermittedCommand envelope) at = envelope.command();
    if (at instanceof TracedCommand envelope) at = envelope.command();
    return at instanceof ReferencedCommand envelope ? envelope.command() : at;
  }

  /// Replaces a command's context with this one, using only the envelopes that are needed.
  public Command applyTo(Command command) {
    Command at = ReferencedCommand.of(unwrap(command), operationReference);
    if (trace != null) at = new TracedCommand(at, trace);
    if (permissions != null) at = new PermittedCommand(at, permissions);
    if (!tenantIds.isEmpty()) at = new RestrictedCommand(at, tenantIds);
    if (!username.isEmpty()) at = new AttributedCommand(at, username, isClient, audited, tool);
    if (key != null) at = new IdempotentCommand(at, key);
    return number == null ? at : new NumberedCommand(at, number.gateway(), number.value());
  }

  /// The same context with other permissions, `null` for all.
  public CommandContext withPermissions(@Nullable Permissions other) {
    return new CommandContext(
        number,
        key,
        username,
        isClient,
        audited,
        tool,
        tenantIds,
        other,
        trace,
        operationReference);
  }
}
