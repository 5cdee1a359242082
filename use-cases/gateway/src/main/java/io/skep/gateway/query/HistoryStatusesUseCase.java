package io.skep.gateway.query;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.protocol.PartitionQuery;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryLosses;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryStatus;
import io.skep.domain.protocol.QueryResult.HistoryLossesRead;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.search.HistoryLoss;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.HistoryLosses;
import io.skep.port.in.query.HistoryStatuses;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Collects the status and the losses of every partition's history from its leader.
final class HistoryStatusesUseCase implements HistoryStatuses, HistoryLosses {
  private static final long TIMEOUT_MS = 10_000;

  private final CommandGateway gateway;
  private final Membership membership;

  @Inject
  HistoryStatusesUseCase(CommandGateway gateway, Membership membership) {
    this.gateway = gateway;
    this.membership = membership;
  }

  @Override
  public CompletionStage<List<HistoryStatus>> all() {
    return askAll(id -> new ReadHistoryStatus(id, false), HistoryStatus.class);
  }

  @Override
  public CompletionStage<List<HistoryLoss>> within(
      TenantScope scope,
      long fromMs,
      long toMs,
      @Nullable String tenantId,
      @Nullable String processId) {
    Reach readable =
        scope.grants().reach(ResourceType.PROCESS_DEFINITION, PermissionType.READ_PROCESS_INSTANCE);
    // The caller's figures are empty, whatever the history has.
    if ((tenantId != null && !scope.sees(tenantId))
        || (processId == null ? readable.isEmpty() : !readable.has(processId)))
      return CompletableFuture.completedStage(List.of());
    List<String> tenantIds = tenantId == null ? scope.tenantIds() : List.of(tenantId);
    List<String> readableIds = readable.isAll() ? List.of() : List.copyOf(readable.ids());
    List<String> processIds = processId == null ? readableIds : List.of(processId);
    return askAll(
            id -> new ReadHistoryLosses(id, fromMs, toMs, tenantIds, processIds),
            HistoryLossesRead.class)
        .thenApply(
            answers ->
                HistoryLoss.joined(
                    answers.stream().flatMap(answer -> answer.losses().stream()).toList()));
  }

  private <T> CompletionStage<List<T>> askAll(IntFunction<PartitionQuery> query, Class<T> type) {
    IntFunction<CompletableFuture<T>> ask =
        id -> gateway.ask(query.apply(id), TIMEOUT_MS).thenApply(reply -> answerOf(reply, type));
    // Once the first partition has answered, it is known how many there are.
    CompletableFuture<T> first = ask.apply(1);
    return first.thenCompose(
        _ -> {
          var answers =
              IntStream.rangeClosed(1, membership.topology().partitionCount())
                  .mapToObj(partitionId -> partitionId == 1 ? first : ask.apply(partitionId))
                  .toList();
          return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
              .thenApply(_ -> answers.stream().map(CompletableFuture::join).toList());
        });
  }

  private static <T> T answerOf(Reply reply, Class<T> type) {
    return switch (reply) {
      case Reply.Answered(var answer) when type.isInstance(answer) -> type.cast(answer);
      case Reply.Refused refused -> throw new ReadingException(refused.message(), reply);
      case Reply.Answered(var other) ->
          throw new ReadingException(
              "Expected a history status, but the response is " + other, reply);
    };
  }
}
