package io.skep.port.in;

import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Finds deployed elements that will not run as their author expects. This depends on the gateway
/// and on the workers, so the engine cannot reject the deployment.
@FunctionalInterface
public interface DeploymentWarnings {
  DeploymentWarnings NONE = (_, _) -> CompletableFuture.completedFuture(List.of());

  /// A warning about one element of a process, or about a decision.
  ///
  /// @param bpmnProcessId empty for a decision
  /// @param message what is wrong, and what to do
  /// @param decisionId empty for an element of a process
  record Warning(String bpmnProcessId, String elementId, String message, String decisionId) {
    /// A warning about an element of a process.
    public Warning(String bpmnProcessId, String elementId, String message) {
      this(bpmnProcessId, elementId, message, "");
    }

    public static Warning ofDecision(String decisionId, String message) {
      return new Warning("", decisionId, message, decisionId);
    }
  }

  /// Finds the warnings of a deployment. Does not block.
  ///
  /// @return completes within seconds on any thread, and never exceptionally
  CompletionStage<List<Warning>> of(List<Resource> files, ResourcesDeployed deployed);

  /// Runs this check and another one concurrently, and concatenates their warnings.
  default DeploymentWarnings and(DeploymentWarnings others) {
    return (files, deployed) ->
        of(files, deployed)
            .thenCombine(
                others.of(files, deployed),
                (first, second) -> Stream.concat(first.stream(), second.stream()).toList());
  }

  /// Wraps a gateway so that it looks for warnings before it passes on a deployment's response.
  ///
  /// @param found receives the warnings before the listener receives the response
  default CommandGateway around(CommandGateway commands, Consumer<List<Warning>> found) {
    return (request, timeoutMs, patienceMs, listener) ->
        commands.send(
            request,
            timeoutMs,
            patienceMs,
            reply -> {
              if (request instanceof Command command
                  && command.itself() instanceof DeployResources deploy
                  && reply instanceof Reply.Answered(ResourcesDeployed deployed)) {
                var _ =
                    of(deploy.resources(), deployed)
                        .thenAccept(found.andThen(_ -> listener.onReply(reply)));
              } else {
                listener.onReply(reply);
              }
            });
  }
}
