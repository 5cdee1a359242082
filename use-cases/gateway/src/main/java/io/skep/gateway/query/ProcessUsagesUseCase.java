package io.skep.gateway.query;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.Pause;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.protocol.PartitionQuery.ReadProcessUsage;
import io.skep.domain.protocol.ProcessFigures;
import io.skep.domain.protocol.QueryResult.ProcessUsageRead;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ProcessUsages;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Asks all leaders at once, and adds up their answers.
final class ProcessUsagesUseCase implements ProcessUsages {
  /// A partition that does not answer within this time is reported as missing.
  private static final long TIMEOUT_MS = 2_000;

  private static final Permit READ =
      new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.READ_PROCESS_INSTANCE);
  private static final Comparator<Item> ORDER =
      Comparator.comparing((Item item) -> item.heldOn().isEmpty())
          .thenComparing(item -> item.pause() == null)
          .thenComparing(Item::figures, ProcessFigures.HEAVIEST_FIRST);

  private final CommandGateway commands;
  private final Membership membership;

  @Inject
  ProcessUsagesUseCase(CommandGateway commands, Membership membership) {
    this.commands = commands;
    this.membership = membership;
  }

  @Override
  public CompletionStage<Report> report(TenantScope scope) {
    var replies = new ArrayList<CompletableFuture<Reply>>();
    // A gateway that knows no broker yet must not report an idle cluster.
    int count = Math.max(1, membership.topology().partitionCount());
    for (int id = 1; id <= count; id++)
      replies.add(commands.ask(new ReadProcessUsage(id, scope.tenantIds(), true), TIMEOUT_MS));
    return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
        .thenApply(_ -> merge(replies.stream().map(CompletableFuture::join).toList(), scope));
  }

  /// @param replies in the order of their partitions
  static Report merge(List<Reply> replies, TenantScope scope) {
    var sums = new HashMap<ProcessName, ProcessFigures>();
    var heldOn = new HashMap<ProcessName, List<Integer>>();
    var pauses = new HashMap<ProcessName, Pause>();
    var missing = new ArrayList<Integer>();
    var inSafeMode = new ArrayList<Integer>();
    boolean isTruncated = false;
    for (int id = 1; id <= replies.size(); id++) {
      if (!(replies.get(id - 1) instanceof Reply.Answered(ProcessUsageRead read))) {
        missing.add(id);
        continue;
      }
      for (ProcessFigures each : read.figures())
        sums.merge(each.process(), each, ProcessFigures::plus);
      for (Hold hold : read.holds())
        heldOn.computeIfAbsent(hold.process(), _ -> new ArrayList<>()).add(id);
      for (Pause pause : read.pauses()) pauses.putIfAbsent(pause.process(), pause);
      if (read.isSafeMode()) inSafeMode.add(id);
      isTruncated |= read.isTruncated();
    }
    for (ProcessName each : heldOn.keySet()) sums.computeIfAbsent(each, ProcessFigures::none);
    for (ProcessName each : pauses.keySet()) sums.computeIfAbsent(each, ProcessFigures::none);
    Reach readable = scope.grants().reach(READ);
    List<Item> items =
        sums.values().stream()
            .filter(each -> scope.sees(each.process().tenantId()))
            .filter(each -> readable.has(each.process().bpmnProcessId()))
            .map(
                each ->
                    new Item(
                        each,
                        heldOn.getOrDefault(each.process(), List.of()),
                        pauses.get(each.process())))
            .sorted(ORDER)
            .toList();
    return new Report(items, missing, inSafeMode, isTruncated);
  }
}
