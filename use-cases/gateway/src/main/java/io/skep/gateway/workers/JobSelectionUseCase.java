package io.skep.gateway.workers;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.time.Backoff;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.gateway.secret.JobSecrets;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.JobActivation;
import io.skep.port.in.LeaderCalls;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.CommandTargets;
import io.skep.port.in.query.JobSelection;
import io.skep.port.in.query.JobTypeReads;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Searches for available jobs, and asks their partitions to activate exactly those. A partition
/// leaves out a job that another worker has taken meanwhile.
final class JobSelectionUseCase implements JobSelection {
  /// As many as a partition looks at in one turn.
  private static final int MAX_KEYS = 100;

  /// More than one search finds, because the first one does not leave out paused jobs.
  private static final int MAX_MISSED = 5 * MAX_KEYS;

  private static final Backoff BACKOFF = new Backoff(50, 1_000);

  private static final Condition AVAILABLE =
      Condition.all(
          WorkersUseCase.OPEN,
          new Condition.Any(
              List.of(JobFields.DEADLINE.exists(false), JobFields.IS_RELEASED.exists(true))),
          JobFields.NEXT_RETRY_TIME.exists(false),
          JobFields.IS_LEASED.compare(Operator.NOT_EQUAL, true),
          new Condition.Unrelated(WorkersUseCase.HAS_INCIDENT),
          new Condition.Unrelated(
              new Condition.Related(
                  Entity.PROCESS_INSTANCE,
                  ProcessInstanceFields.PROCESS_INSTANCE_KEY,
                  JobFields.PROCESS_INSTANCE_KEY,
                  ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.SUSPENDED))));

  private final JobActivation activation;
  private final CommandTargets targets;
  private final JobTypeReads jobTypes;
  private final CommandGateway commands;
  private final LeaderCalls leaders;
  private final Membership membership;
  private final JobSecrets secrets;
  private final Pollers pollers;
  private final GatewaySettings settings;
  private final Clock clock;

  @Inject
  JobSelectionUseCase(
      JobActivation activation,
      CommandTargets targets,
      JobTypeReads jobTypes,
      CommandGateway commands,
      LeaderCalls leaders,
      Membership membership,
      JobSecrets secrets,
      Pollers pollers,
      GatewaySettings settings,
      Clock clock) {
    this.activation = activation;
    this.targets = targets;
    this.jobTypes = jobTypes;
    this.commands = commands;
    this.leaders = leaders;
    this.membership = membership;
    this.secrets = secrets;
    this.pollers = pollers;
    this.settings = settings;
    this.clock = clock;
  }

  @Override
  public JobActivation.Request activate(
      TenantScope scope,
      ActivateJobs command,
      Criteria criteria,
      long waitMs,
      JobActivation.Receiver receiver) {
    var poll = new Poll(scope, command, criteria, receiver);
    Thread.startVirtualThread(() -> poll.run(settings.longPolling().enabled() ? waitMs : 0));
    return poll::cancel;
  }

  private final class Poll {
    private final TenantScope scope;
    private final ActivateJobs command;
    private final Criteria criteria;
    private final JobActivation.Receiver receiver;

    /// Opens when the worker has gone, or takes no more jobs.
    private final CountDownLatch ended = new CountDownLatch(1);

    private final long beganNanos = clock.nanoTime();
    private volatile JobActivation.@Nullable Request ofEngine;
    private int delivered;

    Poll(
        TenantScope scope,
        ActivateJobs command,
        Criteria criteria,
        JobActivation.Receiver receiver) {
      this.scope = scope;
      this.command = command;
      this.criteria = criteria;
      this.receiver = receiver;
    }

    void run(long waitMs) {
      Pollers.Visit visit =
          pollers.begin(command.tenantIds(), command.type(), command.worker(), false);
      Reply failure = null;
      try {
        poll(waitMs);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } catch (RuntimeException e) {
        failure = ReadingException.replyOf(e);
      } finally {
        visit.end();
      }
      if (failure == null || delivered > 0) receiver.onDone();
      else if (criteria.isOptional()) leaveToEngine(leftOf(waitMs));
      else receiver.onFailure(failure);
    }

    void cancel() {
      ended.countDown();
      JobActivation.Request request = ofEngine;
      if (request != null) request.cancel();
    }

    private void leaveToEngine(long leftMs) {
      ofEngine = activation.activate(command, leftMs > 0 ? leftMs : -1, receiver);
      if (ended.getCount() == 0) cancel();
    }

    private long leftOf(long waitMs) {
      return waitMs - (clock.nanoTime() - beganNanos) / 1_000_000;
    }

    private void poll(long waitMs) throws InterruptedException {
      for (long pauseMs = BACKOFF.firstMs(); ; pauseMs = BACKOFF.after(pauseMs)) {
        pass();
        long leftMs = leftOf(waitMs);
        if (delivered > 0 || leftMs <= 0 || ended.await(Math.min(pauseMs, leftMs), MILLISECONDS))
          return;
      }
    }

    /// Passes over the jobs that a partition does not hand out, so that they starve no others.
    private void pass() {
      var missed = new ArrayList<Long>();
      Condition unpaused = Condition.ALWAYS;
      while (delivered < command.maxJobs() && missed.size() < MAX_MISSED && ended.getCount() > 0) {
        int limit = Math.min(command.maxJobs() - delivered, MAX_KEYS);
        List<Hit> found = find(unpaused, missed, limit);
        if (found.isEmpty()) return;
        boolean hadMissed = !missed.isEmpty();
        missed.addAll(deliver(found));
        if (missed.isEmpty() && found.size() < limit) return;
        if (!hadMissed && !missed.isEmpty()) unpaused = unpaused();
      }
    }

    private List<Hit> find(Condition unpaused, List<Long> missed, int limit) {
      OnlyProcesses processes = command.processes();
      Condition wanted =
          Condition.all(
              JobFields.TYPE.equalTo(command.type()),
              JobFields.TENANT_ID.in(command.tenantIds()),
              processes == null
                  ? Condition.ALWAYS
                  : JobFields.PROCESS_DEFINITION_ID.in(processes.ids()),
              missed.isEmpty()
                  ? Condition.ALWAYS
                  : Condition.compare(JobFields.JOB_KEY, Operator.NOT_IN, missed.toArray()),
              AVAILABLE,
              unpaused,
              criteria.filter());
      var search = new Search(Entity.JOB, wanted, criteria.orders(), Page.first(limit), false);
      return targets.search(scope, search).toCompletableFuture().join();
    }

    /// A limit decides which job comes next, so its jobs cannot be activated by key.
    private Condition unpaused() {
      JobTypeReads.Overview overview = jobTypes.overview(scope).toCompletableFuture().join();
      var conditions = new ArrayList<Condition>();
      for (JobTypeReads.JobType each : overview.types()) {
        var setting = each.setting();
        if (!setting.type().equals(command.type())
            || !command.tenantIds().contains(setting.tenantId())) continue;
        if (setting.isPaused()) conditions.add(outside(setting.tenantId()));
        else if (setting.limit() != null)
          throw rejected(
              new Rejection(
                  Rejection.Reason.INVALID_ARGUMENT,
                  "Expected no filter or order for the jobs of the type '%s', because it has a limit. Remove one of the two"
                      .formatted(command.type())));
      }
      for (var paused : overview.pausedProcesses())
        conditions.add(outside(paused.tenantId(), paused.bpmnProcessId()));
      for (var paused : jobTypes.pausedEntirely().toCompletableFuture().join())
        conditions.add(outside(paused.tenantId(), paused.bpmnProcessId()));
      return new Condition.All(conditions);
    }

    /// Delivers the jobs in their order, and returns the keys of those that were not activated.
    private List<Long> deliver(List<Hit> found) {
      Map<Integer, List<Hit>> byPartition =
          found.stream().collect(Collectors.groupingBy(job -> Routing.ofKey(job.id())));
      var replies = new ArrayList<CompletableFuture<Reply>>();
      byPartition.forEach((partitionId, jobs) -> replies.add(ask(partitionId, jobs)));
      var activated = new LinkedHashMap<Long, ActivatedJob>();
      Reply failure = null;
      for (CompletableFuture<Reply> each : replies) {
        Reply reply = each.join();
        if (reply instanceof Reply.Answered(JobsActivated(var jobs, _)))
          jobs.forEach(job -> activated.put(job.key(), job));
        else failure = reply;
      }
      var missed = new ArrayList<Long>();
      for (Hit each : found) {
        ActivatedJob job = activated.get(each.id());
        if (job == null) missed.add(each.id());
        else if (ended.getCount() > 0 && receiver.onJobs(List.of(job))) {
          activated.remove(job.key());
          delivered++;
        } else ended.countDown();
      }
      // If this fails, the jobs become available when their locks expire.
      for (ActivatedJob job : activated.values())
        commands.send(YieldJobs.of(List.of(job)), 0, _ -> {});
      if (failure != null) throw new ReadingException("Expected to activate jobs", failure);
      return missed;
    }

    private CompletableFuture<Reply> ask(int partitionId, List<Hit> jobs) {
      var topology = membership.topology();
      if (topology.leadershipOf(partitionId) == null)
        return CompletableFuture.completedFuture(
            new Reply.Refused(
                Reply.Reason.NOT_LEADER,
                "Expected partition %d to have a leader, but it has none: try again"
                    .formatted(partitionId),
                -1));
      // The search has checked these processes. A job may be migrated to another one meanwhile.
      OnlyProcesses processes =
          command.processes() == null
              ? null
              : OnlyProcesses.of(
                  jobs.stream().map(JobFields.PROCESS_DEFINITION_ID::of).distinct().toList());
      var byKey =
          new StreamJobs(
              StreamJobs.NO_STREAM,
              command.type(),
              command.worker(),
              command.timeoutMs(),
              command.fetchVariables(),
              command.tenantIds(),
              command.maxBytes(),
              jobs.stream().map(Hit::id).toList(),
              processes,
              false);
      var result = new CompletableFuture<Reply>();
      leaders.send(
          topology,
          partitionId,
          byKey,
          settings.requestTimeout().toMillis(),
          reply -> {
            if (JobSecrets.areIn(reply)) secrets.fill(reply, command.maxBytes(), result::complete);
            else result.complete(reply);
          });
      return result;
    }
  }

  private static Condition outside(String tenantId) {
    return JobFields.TENANT_ID.compare(Operator.NOT_EQUAL, tenantId);
  }

  private static Condition outside(String tenantId, String bpmnProcessId) {
    return new Condition.Any(
        List.of(
            outside(tenantId),
            JobFields.PROCESS_DEFINITION_ID.compare(Operator.NOT_EQUAL, bpmnProcessId)));
  }

  private static ReadingException rejected(Rejection rejection) {
    return new ReadingException(rejection.message(), new Reply.Answered(rejection));
  }
}
