package io.skep.gateway.audit;

import io.skep.domain.engine.Command;

/// A listener for commands that the engine has refused for a missing permission. Does not block.
@FunctionalInterface
public interface ForbiddenCommands {
  /// Reports a command, with the context that names its sender.
  void forbidden(Command sent);
}
