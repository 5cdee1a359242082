package io.skep.port.in;

import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Decides whether running instances prevent the deletion of a process version: by the request,
/// else by the gateway's setting. Without either, the engine decides.
@FunctionalInterface
public interface ResourceDeletions {
  /// Leaves every decision to the engine.
  ResourceDeletions UNCHECKED = (key, _, _) -> new Plan(new DeleteResource(key), next -> next);

  /// How to delete a resource.
  ///
  /// @param guard wraps the gateway that sends the command. If the deletion must be rejected while
  ///   instances run, it replies with `INVALID_STATE` if any partition has one, and as
  ///   [io.skep.port.in.query.Queries] do if that cannot be checked
  record Plan(DeleteResource command, UnaryOperator<CommandGateway> guard) {}

  /// Sends nothing, and does not block.
  ///
  /// @param rejectIfRunning `null` if the request does not say
  Plan plan(long resourceKey, @Nullable Boolean rejectIfRunning, TenantScope scope);
}
