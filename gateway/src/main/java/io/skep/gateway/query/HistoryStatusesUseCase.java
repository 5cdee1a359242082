package io.skep.gateway.query;

import io.skep.domain.protocol.PartitionQuery.ReadHistoryStatus;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.query.HistoryStatuses;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/// Collects the history status of every partition from its leader.
final class HistoryStatusesUseCase implements HistoryStatuses {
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
    // Once the first partition has answered, it is known how many there are.
    CompletableFuture<Optional<HistoryStatus>> first = ask(1);
    return first.thenCompose(
        _ -> {
          var answers =
              IntStream.rangeClosed(1, membership.topology().partitionCount())
                  .mapToObj(partitionId -> partitionId == 1 ? first : ask(partitionId))
                  .toList();
          return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
              .thenApply(_ -> answers.stream().flatMap(each -> each.join().stream()).toList());
        });
  }

  private CompletableFuture<Optional<HistoryStatus>> ask(int partitionId) {
    return gateway
        .ask(new ReadHistoryStatus(partitionId, false), TIMEOUT_MS)
        .thenApply(HistoryStatusesUseCase::statusOf);
  }

  private static Optional<HistoryStatus> statusOf(Reply reply) {
    return switch (reply) {
      case Reply.Answered(HistoryStatus status) -> Optional.of(status);
      // A broker of an earlier release does not support the request.
      case Reply.Refused refused when refused.reason() == Reply.Reason.MALFORMED ->
          Optional.empty();
      case Reply.Refused refused -> throw new ReadingException(refused.message(), reply);
      case Reply.Answered(var other) ->
          throw new ReadingException(
              "Expected a history status, but the response is " + other, reply);
    };
  }
}
