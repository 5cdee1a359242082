package io.skep.gateway.workers;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.process.job.type.JobTypeSetting;
import io.skep.domain.engine.process.job.type.JobTypeUsage;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.domain.engine.process.queue.Pause;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.protocol.PartitionQuery.ReadJobTypes;
import io.skep.domain.protocol.PartitionQuery.ReadProcessUsage;
import io.skep.domain.protocol.QueryResult.JobTypesRead;
import io.skep.domain.protocol.QueryResult.ProcessUsageRead;
import io.skep.domain.view.WaitReason;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.JobTypeReads;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Builds the overview of job types from partition 1's settings and all partitions' usage counts.
final class JobTypeReadsUseCase implements JobTypeReads {
  /// A partition that does not answer within this time is omitted from the counts.
  private static final long COUNT_TIMEOUT_MS = 2_000;

  private final CommandGateway commands;
  private final Membership membership;

  @Inject
  JobTypeReadsUseCase(CommandGateway commands, Membership membership) {
    this.commands = commands;
    this.membership = membership;
  }

  @Override
  public CompletionStage<Overview> overview(TenantScope scope) {
    return ask(Routing.DEPLOYMENT_PARTITION, 0).thenCompose(first -> overview(first, scope));
  }

  private CompletionStage<Overview> overview(Reply reply, TenantScope scope) {
    if (!(reply instanceof Reply.Answered(JobTypesRead first)))
      throw new ReadingException(
          "Expected the job type settings, but partition 1 did not return them", reply);
    var settings = first.settings().stream().filter(each -> scope.sees(each.tenantId())).toList();
    var paused =
        first.pausedProcesses().stream().filter(each -> scope.sees(each.tenantId())).toList();
    var replies = new ArrayList<>(List.of(CompletableFuture.completedFuture(reply)));
    int count = settings.isEmpty() ? 1 : membership.topology().partitionCount();
    for (int other = 2; other <= count; other++) replies.add(ask(other, COUNT_TIMEOUT_MS));
    return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
        .thenApply(
            _ -> sum(settings, paused, replies.stream().map(CompletableFuture::join).toList()));
  }

  private static Overview sum(
      List<JobTypeSetting> settings, List<PausedProcess> paused, List<Reply> replies) {
    var sums = new HashMap<String, JobTypeUsage>();
    boolean isComplete = true;
    for (Reply reply : replies) {
      if (reply instanceof Reply.Answered(JobTypesRead read))
        for (JobTypeUsage usage : read.usage())
          sums.merge(usage.queue(), usage, JobTypeUsage::plus);
      else isComplete = false;
    }
    var types = new ArrayList<JobType>();
    for (JobTypeSetting setting : settings)
      types.add(new JobType(setting, sums.computeIfAbsent(setting.queue(), JobTypeUsage::none)));
    return new Overview(types, paused, isComplete);
  }

  @Override
  public CompletionStage<List<ProcessName>> pausedEntirely() {
    return askForRestraints(Routing.DEPLOYMENT_PARTITION)
        .thenApply(
            reply ->
                reply instanceof Reply.Answered(ProcessUsageRead read)
                    ? read.pauses().stream().map(Pause::process).toList()
                    : List.of());
  }

  @Override
  public CompletionStage<Optional<WaitReason>> restraintOf(ProcessName process, int partitionId) {
    return askForRestraints(partitionId).thenApply(reply -> restraintIn(reply, process));
  }

  static Optional<WaitReason> restraintIn(Reply reply, ProcessName process) {
    if (!(reply instanceof Reply.Answered(ProcessUsageRead read))) return Optional.empty();
    if (read.pauses().stream().anyMatch(pause -> pause.process().equals(process)))
      return Optional.of(WaitReason.PROCESS_PAUSED);
    if (read.isSafeMode()) return Optional.of(WaitReason.SAFE_MODE);
    boolean isHeld = read.holds().stream().anyMatch(hold -> hold.process().equals(process));
    return isHeld ? Optional.of(WaitReason.PROCESS_HELD) : Optional.empty();
  }

  private CompletableFuture<Reply> askForRestraints(int partitionId) {
    return commands.ask(new ReadProcessUsage(partitionId, List.of(), false), COUNT_TIMEOUT_MS);
  }

  private CompletableFuture<Reply> ask(int partitionId, long timeoutMs) {
    return commands.ask(new ReadJobTypes(partitionId), timeoutMs);
  }
}
