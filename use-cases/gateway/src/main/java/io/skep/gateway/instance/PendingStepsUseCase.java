package io.skep.gateway.instance;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.stream.Collectors.groupingBy;

import io.skep.domain.access.Reach;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.protocol.PartitionQuery.FindPendingSteps;
import io.skep.domain.protocol.QueryResult.PendingStepsFound;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.PendingSteps;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Asks the leaders of the partitions, because pending steps are only in the engine's state.
final class PendingStepsUseCase implements PendingSteps {
  private static final long CONFIGURED_TIMEOUT = 0;

  private final Queries queries;
  private final CommandGateway commands;
  private final Membership membership;

  @Inject
  PendingStepsUseCase(Queries queries, CommandGateway commands, Membership membership) {
    this.queries = queries;
    this.commands = commands;
    this.membership = membership;
  }

  /// An event passes from the outbox of its own partition to the backlogs of the others, so the
  /// partitions are asked in that order.
  @Override
  public CompletionStage<Boolean> exist(
      TenantScope scope, List<Long> rootKeys, List<Long> eventKeys) {
    return requireReadable(scope, rootKeys)
        .thenCompose(_ -> ask(scope, rootKeys, eventKeys, false))
        .thenCompose(
            found ->
                found || eventKeys.isEmpty()
                    ? completedFuture(found)
                    : ask(scope, List.of(), eventKeys, true));
  }

  /// The searches of such a caller would silently omit the jobs and incidents of an instance.
  private CompletionStage<Void> requireReadable(TenantScope scope, List<Long> rootKeys) {
    Reach readable = scope.grants().reach(CommandPermits.READ_INSTANCE);
    if (rootKeys.isEmpty() || readable.isAll()) return completedFuture(null);
    var running =
        new Tally(
            Entity.PROCESS_INSTANCE,
            Condition.all(
                ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY.in(rootKeys),
                ProcessInstanceFields.END_DATE.exists(false)),
            List.of(ProcessInstanceFields.PROCESS_DEFINITION_ID),
            null);
    return queries
        .count(PermissionBypass.toFindTarget(scope), running)
        .thenAccept(
            processes -> {
              for (Tally.Group each : processes)
                if (!readable.has(String.valueOf(each.values().getFirst())))
                  throw new ReadForbiddenException(
                      List.of(CommandPermits.READ_INSTANCE),
                      "process instances and their called instances");
            });
  }

  /// @param everywhere whether to ask all partitions, or only those that have issued the keys
  private CompletionStage<Boolean> ask(
      TenantScope scope, List<Long> rootKeys, List<Long> eventKeys, boolean everywhere) {
    Map<Integer, List<Long>> roots = rootKeys.stream().collect(groupingBy(Routing::ofKey));
    List<Integer> homes = eventKeys.stream().map(Routing::ofKey).distinct().toList();
    // A gateway that knows no broker yet must not report that nothing is pending.
    int count = Math.max(1, membership.topology().partitionCount());
    CompletableFuture<Boolean> any = completedFuture(false);
    for (int id = 1; id <= count; id++) {
      if (!everywhere && !roots.containsKey(id) && !homes.contains(id)) continue;
      var query =
          new FindPendingSteps(id, roots.getOrDefault(id, List.of()), eventKeys, scope.tenantIds());
      any =
          any.thenCombine(
              commands.ask(query, CONFIGURED_TIMEOUT), (found, reply) -> found || hasAny(reply));
    }
    return any;
  }

  private static boolean hasAny(Reply reply) {
    if (reply instanceof Reply.Answered(PendingStepsFound found)) return found.hasAny();
    throw new ReadingException(
        "Expected a partition to report its pending steps, but its broker cannot: upgrade it",
        reply);
  }
}
