package io.skep.domain.engine.envelope;

import io.skep.domain.engine.Command;

/// A command with facts about its sender. Envelopes nest in one order, each at most once: name,
/// tenants, permissions, trace, reference. The engine opens them before it decides.
public sealed interface Envelope extends Command
    permits AttributedCommand,
        RestrictedCommand,
        PermittedCommand,
        TracedCommand,
        ReferencedCommand {

  /// The command inside, which may be an envelope that comes later in the order.
  Command command();

  @Override
  default Command itself() {
    return command() == null ? this : command().itself();
  }
}
