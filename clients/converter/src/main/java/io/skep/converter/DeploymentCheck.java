package io.skep.converter;

import java.util.Optional;

/// The checks of a deployment, for callers that have the engine at hand.
@FunctionalInterface
public interface DeploymentCheck {
  /// Refuses nothing.
  DeploymentCheck NONE = _ -> Optional.empty();

  /// The text with which a deployment would refuse the file; empty if it deploys.
  Optional<String> refusalOf(Resource resource);
}
