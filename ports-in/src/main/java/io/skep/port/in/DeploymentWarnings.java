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

/// Finds what was deployed and will not run as its author expects. That depends on the gateway and
/// on the workers, so the engine cannot refuse it.
@FunctionalInterface
public interface DeploymentWarnings {
  DeploymentWarnings NONE = (_, _) -> CompletableFuture.completedFuture(List.of());

  /// About one element.
  ///
  /// @param message what is wrong, and what to do
  record Warning(String bpmnProcessId, String elementId, String message) {}

  /// The warnings of a deployment. Does not wait.
  ///
  /// @return completes within seconds on any thread, and never exceptionally
  CompletionStage<List<Warning>> of(List<Resource> files, ResourcesDeployed deployed);

  /// Looks for these warnings and for others at the same time.
  default DeploymentWarnings and(DeploymentWarnings others) {
    return (files, deployed) ->
        of(files, deployed)
            .thenCombine(
                others.of(files, deployed),
                (first, second) -> Stream.concat(first.stream(), second.stream()).toList());
  }

  /// A gateway that looks for warnings before it passes on the answer to a deployment.
  ///
  /// @param found is given them first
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
