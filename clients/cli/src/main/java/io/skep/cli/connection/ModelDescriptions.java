package io.skep.cli.connection;

import io.skep.api.model.ModelDescription;
import io.skep.cli.output.Problem;
import java.util.Optional;

/// Requests the description of a deployed model.
public final class ModelDescriptions {
  private ModelDescriptions() {}

  /// Requests the description of a process definition's file.
  ///
  /// @return empty if the server is older than 0.5, and so does not have the route
  /// @throws Problem if the request fails otherwise, or the definition does not exist
  public static Optional<ModelDescription> find(Server server, String processDefinitionKey) {
    String definition = "/process-definitions/" + processDefinitionKey;
    try {
      return Optional.of(new ModelDescription(server.get(definition + "/description")));
    } catch (Problem.Refusal e) {
      if (!e.isNotFound()) throw e;
      // This fails if the definition is missing, rather than the route.
      server.get(definition);
      return Optional.empty();
    }
  }
}
