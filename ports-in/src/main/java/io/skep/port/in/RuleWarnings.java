package io.skep.port.in;

import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.port.in.DeploymentWarnings.Warning;
import java.util.List;

/// Finds the places of a deployment at which the [io.skep.domain.engine.ModelRules] of a version
/// change a result of the default version before it, or give a wrong value.
@FunctionalInterface
public interface RuleWarnings {

  /// Waits for searches. Empty if the history is disabled.
  ///
  /// @throws java.util.concurrent.CompletionException if the history does not respond
  List<Warning> of(List<Resource> files, ResourcesDeployed deployed);
}
