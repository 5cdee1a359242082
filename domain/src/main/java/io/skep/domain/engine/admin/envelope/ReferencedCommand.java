package io.skep.domain.engine.admin.envelope;

import io.skep.domain.engine.Command;

/// Wraps a command with an operation reference: a client's own number, by which it finds the
/// resulting records. Follow-ups that are deferred to a later turn lose the reference.
///
/// @param command not another [ReferencedCommand]
/// @param operationReference any number but 0
public record ReferencedCommand(Command command, long operationReference) implements Envelope {

  /// Wraps a command if it has an operation reference.
  ///
  /// @param operationReference 0 if there is none
  public static Command of(Command command, long operationReference) {
    return operationReference == 0 ? command : new ReferencedCommand(command, operationReference);
  }
}
