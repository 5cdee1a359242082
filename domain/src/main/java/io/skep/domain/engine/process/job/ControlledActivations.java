package io.skep.domain.engine.process.job;

import io.skep.domain.engine.State;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.job.JobCommand.HandOutJobs;
import io.skep.domain.engine.process.job.quota.LimitedJobs;
import io.skep.domain.engine.process.job.type.JobTypeSetting;
import io.skep.domain.engine.process.job.type.JobTypeTable;
import io.skep.domain.engine.process.job.type.JobWaits;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;

/// Activates jobs for requests that a job limit or a pause may affect, and for streams that fetch
/// all waiting jobs.
final class ControlledActivations {
  private ControlledActivations() {}

  /// Whether a limit or a pause may concern the jobs of these queues.
  static boolean isNeeded(List<String> queues, State state) {
    JobTypeTable settings = state.jobTypes();
    for (int i = 0; i < queues.size(); i++) {
      JobTypeSetting setting = settings.get(queues.get(i));
      if (setting != null && (setting.isPaused() || setting.limit() != null)) return true;
    }
    return JobWaits.hasPausedProcesses(state);
  }

  /// Activates jobs in the order of priority and position, as far as their types' limits allow.
  static void activate(HandOutJobs command, int maxJobs, Turn turn) {
    var sources = new ArrayList<JobSource>();
    for (String queue : new LinkedHashSet<>(command.queues())) {
      JobTypeSetting setting = turn.state().jobTypes().get(queue);
      if (Leases.isLeased(queue) || (setting != null && setting.isPaused())) continue;
      sources.add(source(queue, command, maxJobs, turn));
    }
    var handout = new JobActivations.Handout(command, turn);
    for (int looks = 0; handout.size() < maxJobs; looks++) {
      JobSource from = null;
      Job first = null;
      for (JobSource source : sources) {
        Job job = source.peek();
        if (job == null || (first != null && !isBefore(job, first))) continue;
        first = job;
        from = source;
      }
      if (first == null) break;
      if (looks == JobActivations.MAX_LOOKS) handout.truncate();
      if (looks == JobActivations.MAX_LOOKS || !handout.add(first)) break;
      from.pass(first);
    }
    sources.forEach(JobSource::close);
    handout.answer();
  }

  private static boolean isBefore(Job job, Job other) {
    return job.priority() == other.priority()
        ? job.position() < other.position()
        : job.priority() > other.priority();
  }

  private static JobSource source(String queue, HandOutJobs command, int maxJobs, Turn turn) {
    State state = turn.state();
    List<String> queues =
        command.withLease() ? List.of(queue, Leases.queueOf(queue)) : List.of(queue);
    OnlyProcesses allowed = command.processes();
    String tenantId = Tenants.ofQualified(queue);
    Predicate<String> isTaken =
        id -> (allowed == null || allowed.has(id)) && !JobWaits.isPaused(id, tenantId, state);
    OnlyProcesses only =
        JobWaits.hasPausedProcesses(state)
            ? OnlyProcesses.of(
                state.jobs().processesWithActivatable(queues).stream().filter(isTaken).toList())
            : allowed;
    var inOrder = new InOrder(state.jobs(), queues, only);
    return state.quotas().queues().contains(queue)
        ? new LimitedJobs(queue, command, inOrder, isTaken, maxJobs, turn)
        : inOrder;
  }

  private static final class InOrder implements JobSource {
    private final JobTable jobs;
    private final List<String> queues;
    private final OnlyProcesses only;
    private int priority = Integer.MAX_VALUE;
    private long position;

    InOrder(JobTable jobs, List<String> queues, OnlyProcesses only) {
      this.jobs = jobs;
      this.queues = queues;
      this.only = only;
    }

    @Override
    public Job peek() {
      return jobs.nextActivatable(queues, only, priority, position);
    }

    @Override
    public void pass(Job job) {
      priority = job.priority();
      position = job.position();
    }
  }
}
