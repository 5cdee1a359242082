package io.skep.cli.connection;

import io.skep.api.model.ModelDescription;
import io.skep.cli.output.Problem;

/// Requests the description of a deployed model.
public final class ModelDescriptions {
  private ModelDescriptions() {}

  /// Requests the description of a process definition's file.
  ///
  /// @throws Problem if the request fails, or the definition does not exist
  public static ModelDescription of(Server server, String processDefinitionKey) {
    return new ModelDescription(
        server.get("/process-definitions/" + processDefinitionKey + "/description"));
  }
}
