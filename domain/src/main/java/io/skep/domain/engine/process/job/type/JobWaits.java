package io.skep.domain.engine.process.job.type;

import io.skep.domain.engine.State;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.domain.engine.process.job.Leases;
import io.skep.domain.engine.process.job.quota.Quotas;
import java.util.List;

/// Checks whether pauses or limits currently keep jobs from workers, for activation requests and
/// job streams.
public final class JobWaits {
  private JobWaits() {}

  /// Whether a request may get jobs of a queue. If not, the turn that changes that announces them.
  ///
  /// @param queue see [JobOrigin#queue]
  public static boolean isWorthAsking(String queue, State state) {
    if (!state.jobs().hasActivatable(queue)) return false;
    JobTypeTable table = state.jobTypes();
    if (table.isEmpty()) return true;
    String plain = Leases.plainQueueOf(queue);
    JobTypeSetting setting = table.get(plain);
    if (setting != null && (setting.isPaused() || Quotas.isBlocked(plain, state))) return false;
    return !table.hasPausedProcesses() || hasUnpausedProcess(queue, state);
  }

  private static boolean hasUnpausedProcess(String queue, State state) {
    String tenantId = Tenants.ofQualified(Leases.plainQueueOf(queue));
    for (String id : state.jobs().processesWithActivatable(List.of(queue)))
      if (!state.jobTypes().isPaused(id, tenantId)) return true;
    return false;
  }

  /// Whether a job is kept from streams that are offered jobs one by one: it is paused, or its
  /// limit decides which job comes next.
  public static boolean isControlled(JobOrigin job, State state) {
    JobTypeTable table = state.jobTypes();
    if (table.isEmpty()) return false;
    JobTypeSetting setting = table.of(job);
    return (setting != null && (setting.isPaused() || setting.limit() != null))
        || isOfPausedProcess(job, table);
  }

  private static boolean isOfPausedProcess(JobOrigin job, JobTypeTable table) {
    return table.isPaused(job.processId(), job.place().definition().tenantId());
  }
}
