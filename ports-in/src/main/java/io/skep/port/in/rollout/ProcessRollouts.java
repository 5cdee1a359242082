package io.skep.port.in.rollout;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Reads and changes which version of a process new instances get. Needs no history. A status has
/// every change that was acknowledged before.
///
/// A stage fails with a [io.skep.port.in.query.ReadingException] that has the rejection or refusal.
public interface ProcessRollouts {
  /// Lists the processes that have a withheld version or a rollout, and that the caller may read.
  /// They are sorted by ID and tenant.
  ///
  /// @param tenantId `null` for all tenants of the caller
  CompletionStage<List<ReleaseStatus>> list(TenantScope scope, @Nullable String tenantId);

  /// Returns the status of a process. Is rejected with `NOT_FOUND` if the process is not deployed
  /// in a tenant of the caller, and fails with a [io.skep.port.in.query.ReadForbiddenException] if
  /// the caller may not read it.
  CompletionStage<ReleaseStatus> status(TenantScope scope, String tenantId, String bpmnProcessId);

  /// Rolls out, promotes or rolls back a version, and returns the status afterwards. If only the
  /// status cannot be read, the refusal is a timeout, which does not claim that nothing was done.
  ///
  /// @param command a
  ///   [io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ChangeRelease] that has
  ///   passed [TenantScope#restrict]
  CompletionStage<ReleaseStatus> change(Command command);
}
