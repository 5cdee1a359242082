package io.skep.domain.engine.process.job.type;

import io.skep.domain.engine.State;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.domain.engine.process.job.JobTable;
import io.skep.domain.engine.process.job.Leases;
import io.skep.domain.engine.process.job.quota.Quotas;
import io.skep.domain.engine.process.queue.Pauses;
import io.skep.domain.engine.process.queue.ProcessName;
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
    if (!hasControls(state)) return true;
    String plain = Leases.plainQueueOf(queue);
    JobTypeSetting setting = state.jobTypes().get(plain);
    if (setting != null && (setting.isPaused() || Quotas.isBlocked(plain, state))) return false;
    return !hasPausedProcesses(state) || hasUnpausedProcess(queue, state);
  }

  private static boolean hasUnpausedProcess(String queue, State state) {
    String tenantId = Tenants.ofQualified(Leases.plainQueueOf(queue));
    for (String id : state.jobs().processesWithActivatable(List.of(queue)))
      if (!isPaused(id, tenantId, state)) return true;
    return false;
  }

  /// Whether a job is kept from streams that are offered jobs one by one: it is paused, or its
  /// limit decides which job comes next.
  public static boolean isControlled(JobOrigin job, State state) {
    if (!hasControls(state)) return false;
    JobTypeSetting setting = state.jobTypes().of(job);
    return (setting != null && (setting.isPaused() || setting.limit() != null))
        || isPaused(job.processId(), job.place().definition().tenantId(), state);
  }

  /// Whether any job type has a setting, or any process has a pause.
  public static boolean hasControls(State state) {
    return !state.jobTypes().isEmpty() || !Pauses.of(state).isEmpty();
  }

  /// Whether [#isPaused] is true for any process.
  public static boolean hasPausedProcesses(State state) {
    return state.jobTypes().hasPausedProcesses() || !Pauses.of(state).isEmpty();
  }

  /// Whether the jobs of a process are paused, by themselves or with the whole process.
  public static boolean isPaused(String bpmnProcessId, String tenantId, State state) {
    return state.jobTypes().isPaused(bpmnProcessId, tenantId)
        || Pauses.of(state).has(new ProcessName(tenantId, bpmnProcessId));
  }

  /// Notifies the workers of the waiting jobs of a process, after one of its pauses has ended.
  public static void announce(String bpmnProcessId, String tenantId, Turn turn) {
    JobTable jobs = turn.state().jobs();
    for (String queue : jobs.activatableQueues()) {
      String plain = Leases.plainQueueOf(queue);
      if (Tenants.ofQualified(plain).equals(tenantId)
          && jobs.processesWithActivatable(List.of(queue)).contains(bpmnProcessId))
        turn.announceJobs(plain);
    }
  }
}
