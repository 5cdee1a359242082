package io.skep.bootstrap;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.port.in.DeploymentWarnings;
import io.skep.port.in.RuleWarnings;
import jakarta.inject.Provider;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the [RuleWarnings] of each deployment, because gRPC cannot return them.
@NullMarked
record LoggedRuleWarnings(Provider<RuleWarnings> rules) implements DeploymentWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(LoggedRuleWarnings.class);

  /// Clients give up on a deployment after ten seconds. The log still gets later warnings.
  private static final int PATIENCE_SECONDS = 9;

  private static final int MAX_WARNINGS = 100;

  @Override
  public CompletionStage<List<Warning>> of(List<Resource> files, ResourcesDeployed deployed) {
    return CompletableFuture.supplyAsync(
            () -> logged(rules.get().of(files, deployed)),
            task -> Thread.ofVirtual().name("rule-warnings").start(task))
        .exceptionally(
            failure -> {
              LOG.warn(
                  "Could not compare the model rules of deployment {}: {}",
                  deployed.deploymentKey(),
                  failure.getMessage());
              return List.of();
            })
        .completeOnTimeout(List.of(), PATIENCE_SECONDS, SECONDS);
  }

  private static List<Warning> logged(List<Warning> all) {
    List<Warning> first = all.subList(0, Math.min(all.size(), MAX_WARNINGS));
    for (Warning warning : first) {
      String message = warning.message().replaceAll("\\p{Cc}", " ");
      if (warning.decisionId().isEmpty())
        LOG.warn(
            "Element '{}' of the deployed process '{}': {}",
            warning.elementId(),
            warning.bpmnProcessId(),
            message);
      else LOG.warn("The deployed decision '{}': {}", warning.decisionId(), message);
    }
    if (all.size() > first.size())
      LOG.warn(
          "The model rules affect {} more places. Run 'skep process list-affected' to see them",
          all.size() - first.size());
    return first;
  }
}
