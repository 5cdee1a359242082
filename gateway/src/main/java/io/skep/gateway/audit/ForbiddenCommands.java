package io.skep.gateway.audit;

import io.skep.domain.engine.admin.envelope.AttributedCommand;

/// Hears of commands that the engine has refused for a missing permission. Does not wait.
@FunctionalInterface
public interface ForbiddenCommands {
  void forbidden(AttributedCommand sent);
}
