package io.skep.port.in.rollout;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.deployment.rollout.DeploymentStatus;
import io.skep.domain.engine.process.deployment.rollout.StagingPolicy;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Reads and changes releases and staging policies. Needs no history. A result has every change
/// that was acknowledged before.
///
/// A stage fails with a [io.skep.port.in.query.ReadingException] that has the rejection or refusal.
public interface Releases {

  /// Lists the releases, and the other deployments of which something is withheld, newest first.
  /// Leaves out those that the caller may not read: see [#status].
  ///
  /// @param tenantId `null` for all tenants of the caller
  CompletionStage<Listing> list(TenantScope scope, @Nullable String tenantId);

  /// The releases that a caller may read.
  ///
  /// @param hasMore whether older ones without a rollout were left out: see
  ///   [DeploymentStatus#MAX_LISTED]
  record Listing(List<DeploymentStatus> items, boolean hasMore) {}

  /// Returns the status of any deployment that has versions. The caller must be allowed to deploy,
  /// or to read all its processes, or all its files if it has no process. Is rejected with
  /// `NOT_FOUND` otherwise.
  CompletionStage<DeploymentStatus> status(TenantScope scope, long deploymentKey);

  /// Rolls out, promotes or rolls back a deployment, and returns its status afterwards. If only the
  /// status cannot be read, the refusal is a timeout, which does not claim that nothing was done.
  ///
  /// @param command a
  ///   [io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ChangeDeployment] that has
  ///   passed [TenantScope#restrict]
  CompletionStage<DeploymentStatus> change(Command command);

  /// Lists the staging policies of the processes that the caller may read.
  ///
  /// @param tenantId `null` for all tenants of the caller
  CompletionStage<List<StagingPolicy>> policies(TenantScope scope, @Nullable String tenantId);

  /// Adds or removes a staging policy.
  ///
  /// @param command a
  ///   [io.skep.domain.engine.process.deployment.rollout.RolloutCommand.SetStagingPolicy] that has
  ///   passed [TenantScope#restrict]
  CompletionStage<?> setPolicy(Command command);
}
