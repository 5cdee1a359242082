package io.skep.gateway.jobs;

import io.skep.domain.cluster.Topology.Leadership;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Answer.ResourcesNeeded;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Answered;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.Reply.Refused;
import io.skep.port.out.Scheduler.Cancellable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Asks several partitions in parallel whether they have jobs for a request, so that a [JobPass]
/// can skip the empty ones. Runs inside the turnstile of its [JobLine].
///
/// It sends the request with [OnlyProcesses#LEFT_OUT], which activates nothing. As for any request,
/// a leader without jobs responds without a log entry, and notifies the gateway of the next job.
final class JobSurvey {
  /// How long it waits for the other partitions once one has jobs. Without a wait the nearest
  /// partitions would always be served first; without a bound one that hangs would delay all.
  static final long GRACE_MS = 100;

  private final JobLine line;
  private final ActivateJobs command;
  private final List<Integer> partitionIds;
  private final Consumer<Result> onEnd;

  /// By partition, the leaders that have not responded yet.
  private final Map<Integer, Leadership> awaited = new HashMap<>();

  private final Set<Integer> withJobs = new HashSet<>();

  /// The partitions for which only a real activation can show whether they have jobs.
  private final Set<Integer> unknown = new HashSet<>();

  private @Nullable Cancellable grace;
  private boolean exhausted;
  private boolean ended;

  /// The partitions are in the order in which they were given.
  ///
  /// @param undecided those that have not said whether they have jobs
  /// @param exhausted whether a partition was overloaded
  record Result(List<Integer> withJobs, List<Integer> undecided, boolean exhausted) {}

  /// @param partitionIds which all have a leader
  /// @param onEnd called once
  JobSurvey(
      JobLine line, ActivateJobs command, List<Integer> partitionIds, Consumer<Result> onEnd) {
    this.line = line;
    this.command = command;
    this.partitionIds = partitionIds;
    this.onEnd = onEnd;
  }

  void start() {
    ActivateJobs question = command.withMaxJobs(1).limitedTo(OnlyProcesses.LEFT_OUT);
    long timeoutMs = line.outside().settings().requestTimeout().toMillis();
    for (int partitionId : partitionIds) {
      PartitionNews news = line.news(partitionId);
      Leadership leadership = news.leadership();
      long number = news.ask();
      awaited.put(partitionId, leadership);
      Reply.Listener listener = reply -> run(() -> onReply(partitionId, number, reply));
      line.outside()
          .brokers()
          .send(leadership.leader(), partitionId, question, timeoutMs, listener);
    }
    endIfComplete();
  }

  private void run(Runnable task) {
    line.run(
        () -> {
          task.run();
          line.wake();
        });
  }

  /// Stops waiting for leaders that have been replaced.
  void leadersChanged() {
    for (int partitionId : partitionIds) {
      Leadership asked = awaited.get(partitionId);
      if (asked == null || asked.isSameAs(line.news(partitionId).leadership())) continue;
      awaited.remove(partitionId);
      unknown.add(partitionId);
    }
    endIfComplete();
  }

  /// Runs even after the survey has ended, because the line must learn every request's outcome.
  private void onReply(int partitionId, long number, Reply reply) {
    PartitionNews news = line.news(partitionId);
    awaited.remove(partitionId);
    switch (reply) {
      case Answered(ResourcesNeeded(List<String> processIds)) when isAnyWanted(processIds) -> {
        news.unsettled(number);
        withJobs.add(partitionId);
        if (grace == null && !ended)
          grace = line.outside().scheduler().schedule(GRACE_MS, () -> run(this::end));
      }
      case Answered(ResourcesNeeded _), Answered(JobsActivated _) -> news.foundNothing(number);
      case Answered _ -> {
        news.unsettled(number);
        unknown.add(partitionId);
      }
      case Refused(Reason reason, _, int leader) -> {
        news.failed(number);
        exhausted |= reason == Reason.RESOURCE_EXHAUSTED;
        if (reason == Reason.NOT_LEADER && leader >= 0) {
          line.outside().membership().correct(partitionId, leader);
          line.refresh();
          unknown.add(partitionId);
        }
      }
    }
    endIfComplete();
  }

  private boolean isAnyWanted(List<String> processIds) {
    OnlyProcesses only = command.processes();
    return only == null ? !processIds.isEmpty() : processIds.stream().anyMatch(only::has);
  }

  private void endIfComplete() {
    if (awaited.isEmpty()) end();
  }

  private void end() {
    if (ended) return;
    ended = true;
    if (grace != null) grace.cancel();
    unknown.addAll(awaited.keySet());
    unknown.removeAll(withJobs);
    onEnd.accept(new Result(inOrder(withJobs), inOrder(unknown), exhausted));
  }

  private List<Integer> inOrder(Set<Integer> some) {
    return partitionIds.stream().filter(some::contains).toList();
  }
}
