package io.skep.domain.engine.admin.envelope;

import io.skep.domain.access.Grants;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Adds, tests and removes single parts of a command's [CommandContext] without allocating one.
///
/// Add the parts in the order of the methods below, from [#referenced] to [#numbered]: the engine
/// rejects any other order. The other methods look only at the part that was added last.
public final class Envelopes {
  private Envelopes() {}

  /// Adds a client's operation reference, unless it is 0.
  public static Command referenced(Command command, long operationReference) {
    return ReferencedCommand.of(command, operationReference);
  }

  /// Adds the trace of a call, if it has one and the command can start instances or is a message.
  public static Command traced(
      Command command, @Nullable String traceparent, @Nullable String tracestate) {
    return TracedCommand.of(command, traceparent, tracestate);
  }

  /// Adds the permissions that the engine must check, unless the grants allow the command anyway.
  public static Command permitted(Command command, Grants grants) {
    return PermittedCommand.of(command, grants);
  }

  /// Like [#permitted], for the completion of a user task, with or without a job.
  public static Command permittedOnTask(Command completion, Grants grants) {
    return PermittedCommand.ofTask(completion, grants);
  }

  /// Adds the tenants that the sender may access, if the command names its target by a key.
  ///
  /// @param tenantIds empty for all tenants
  public static Command restricted(Command command, List<String> tenantIds) {
    return RestrictedCommand.of(command, tenantIds);
  }

  /// Adds a name for the records only.
  public static Command named(Command command, String username) {
    return new AttributedCommand(command, username);
  }

  /// Adds or replaces the name of an authenticated caller, if records or the audit log may need it.
  ///
  /// @param username `null` or empty if it is not known
  /// @param tool the MCP tool that has sent the command; empty if none has
  /// @param isByHand whether the command comes from the console or the command line
  public static Command attributed(
      Command command, @Nullable String username, boolean isClient, String tool, boolean isByHand) {
    return AttributedCommand.ofProved(command, username, isClient, tool, isByHand);
  }

  /// Adds an idempotency key.
  public static Command keyed(Command command, KeyedRequest key) {
    return new IdempotentCommand(command, key);
  }

  /// Adds a [CommandContext.GatewayNumber].
  public static Command numbered(Command command, long gateway, long number) {
    return new NumberedCommand(command, gateway, number);
  }

  /// Whether a command has any part of a context.
  public static boolean isWrapped(Command command) {
    return command instanceof Envelope;
  }

  /// Whether a command has a gateway's number.
  public static boolean isNumbered(Command command) {
    return command instanceof NumberedCommand;
  }

  /// The gateway of a command that [#isNumbered].
  public static long gatewayOf(Command numbered) {
    return ((NumberedCommand) numbered).gateway();
  }

  /// The number of a command that [#isNumbered].
  public static long numberOf(Command numbered) {
    return ((NumberedCommand) numbered).number();
  }

  /// Removes the gateway's number, if there is one.
  public static Command withoutNumber(Command command) {
    return command instanceof NumberedCommand numbered ? numbered.command() : command;
  }

  /// Removes the idempotency key, if it was added last.
  public static Command withoutKey(Command command) {
    return command instanceof IdempotentCommand keyed ? keyed.command() : command;
  }

  /// Whether a name was added last.
  public static boolean isNamed(Command command) {
    return command instanceof AttributedCommand;
  }

  /// Removes the name, if it was added last.
  public static Command withoutName(Command command) {
    return command instanceof AttributedCommand named ? named.command() : command;
  }

  /// Limits what the audit log keeps of a command that [#isNamed].
  ///
  /// @param subjects bits as in [CommandContext#audited]
  public static Command auditedOnly(Command named, int subjects) {
    var sent = (AttributedCommand) named;
    return new AttributedCommand(
        sent.command(), sent.username(), sent.isClient(), sent.audited() & subjects, sent.tool());
  }

  /// Changes the command inside its trace and reference. If it already has later parts, `change`
  /// gets it with those.
  public static Command changedInside(Command command, UnaryOperator<Command> change) {
    if (command instanceof TracedCommand traced)
      return new TracedCommand(changedInside(traced.command(), change), traced.trace());
    if (command instanceof ReferencedCommand(Command own, long reference))
      return new ReferencedCommand(changedInside(own, change), reference);
    return change.apply(command);
  }
}
