package io.skep.gateway.query;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.skep.domain.engine.process.deployment.UpgradeOrigin;
import io.skep.domain.protocol.PartitionQuery.ReadUpgradeOrigin;
import io.skep.domain.protocol.QueryResult.UpgradeOriginRead;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.query.ClusterOrigin;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Reads the [UpgradeOrigin] from the partition that answers searches of definitions.
@Singleton
final class ClusterOriginUseCase implements ClusterOrigin {
  /// An answer is not kept for ever, because a partition that reports late can raise the origin.
  static final long KEPT_MS = 5_000;

  private static final long CONFIGURED_TIMEOUT = 0;

  private record Known(UpgradeOrigin origin, long readAtNanos) {}

  private final CommandGateway commands;
  private final PartitionQueries partitions;
  private final Clock clock;
  private volatile @Nullable Known known;

  @Inject
  ClusterOriginUseCase(CommandGateway commands, PartitionQueries partitions, Clock clock) {
    this.commands = commands;
    this.partitions = partitions;
    this.clock = clock;
  }

  @Override
  public CompletionStage<UpgradeOrigin> read() {
    Known last = known;
    if (last != null && (clock.nanoTime() - last.readAtNanos) / 1_000_000 < KEPT_MS)
      return completedFuture(last.origin);
    return ask()
        .thenCompose(reply -> isInterrupted(reply) ? ask() : completedFuture(reply))
        .thenApply(this::originOf)
        .exceptionallyCompose(
            failure -> last == null ? failedStage(failure) : completedFuture(last.origin));
  }

  private CompletionStage<Reply> ask() {
    return partitions
        .definitionSource()
        .thenCompose(id -> commands.ask(new ReadUpgradeOrigin(id), CONFIGURED_TIMEOUT));
  }

  private static boolean isInterrupted(Reply reply) {
    return reply instanceof Reply.Refused refused && refused.reason() == Reply.Reason.INTERRUPTED;
  }

  private UpgradeOrigin originOf(Reply reply) {
    return switch (reply) {
      case Reply.Answered(UpgradeOriginRead read) -> {
        var origin = new UpgradeOrigin(read.rules());
        known = new Known(origin, clock.nanoTime());
        yield origin;
      }
      case Reply.Refused refused -> throw new ReadingException(refused.message(), reply);
      case Reply.Answered(var other) ->
          throw new ReadingException(
              "Expected the rules of earlier versions, but the response is " + other, reply);
    };
  }
}
