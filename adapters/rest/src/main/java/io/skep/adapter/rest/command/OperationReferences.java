package io.skep.adapter.rest.command;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.Envelopes;

/// Reads operation references, the numbers by which clients mark their requests.
public final class OperationReferences {
  private OperationReferences() {}

  /// The command with the field `operationReference`, if there is one.
  public static Command of(JsonBody body, Command command) {
    return Envelopes.referenced(command, body.number("operationReference", 0));
  }
}
