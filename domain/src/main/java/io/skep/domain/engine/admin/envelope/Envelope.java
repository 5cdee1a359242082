package io.skep.domain.engine.admin.envelope;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;

/// A command with facts about its sender. Envelopes are the stored form of a [CommandContext]. They
/// nest in one order, each at most once: number, idempotency key, name, tenants, permissions,
/// trace, reference. Outside this package, only codecs name them.
public sealed interface Envelope extends Command
    permits NumberedCommand,
        IdempotentCommand,
        AttributedCommand,
        RestrictedCommand,
        PermittedCommand,
        TracedCommand,
        ReferencedCommand {

  /// The kind of an envelope that lacks its command.
  CommandKind KIND = CommandKind.ofMembers();

  /// The command inside, which may be an envelope that comes later in the order.
  Command command();

  /// The kind of the wrapped command.
  @Override
  default CommandKind kind() {
    return command() == null ? KIND : command().kind();
  }

  @Override
  default Command itself() {
    return command() == null ? this : command().itself();
  }
}
