package io.skep.gateway.admin;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.layout.ChangePlan;
import io.skep.domain.cluster.layout.ChangeStep;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutRequest;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.scale.ScaleCommand.ReplaceLayout;
import io.skep.domain.protocol.PartitionQuery.ReadLayout;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.domain.protocol.QueryResult.LayoutRead;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.admin.ClusterChanges;
import io.skep.port.in.admin.ClusterChanges.ChangeException;
import io.skep.port.in.admin.ClusterChanges.Refusal;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Plans cluster changes, such as scaling, and commits the resulting layout through partition 1.
@Singleton
final class ClusterChangesUseCase implements ClusterChanges {
  private static final long TIMEOUT_MS = 8_000;

  /// Brokers commit layouts as their steps end, also between the read and the commit of a cancel.
  private static final int CANCEL_ATTEMPTS = 20;

  private final CommandGateway gateway;
  private final Membership membership;
  private final Clock clock;

  @Inject
  ClusterChangesUseCase(CommandGateway gateway, Membership membership, Clock clock) {
    this.gateway = gateway;
    this.membership = membership;
    this.clock = clock;
  }

  @Override
  public CompletionStage<LayoutRead> read() {
    return ask(new ReadLayout()).thenApply(LayoutRead.class::cast);
  }

  @Override
  public CompletionStage<ClusterLayout> begin(LayoutRequest request, boolean isDryRun) {
    return read()
        .thenCompose(
            read -> {
              ClusterLayout next = plan(read, request);
              return isDryRun || next.version() == read.layout().version()
                  ? CompletableFuture.completedStage(next)
                  : commit(next);
            });
  }

  private ClusterLayout plan(LayoutRead read, LayoutRequest request) {
    ClusterLayout now = read.layout();
    if (!read.isChangeable())
      throw new ChangeException(
          Refusal.INVALID,
          "Expected a broker that stores its data on disk, but this one keeps it in memory");
    if (now.step() != null)
      throw new ChangeException(
          Refusal.CONFLICT,
          "Expected no other cluster change in progress, but change %d is at %s. Wait for it to finish, or cancel it"
              .formatted(now.change().id(), now.step().describe(Zones.of(now))));
    try {
      List<Integer> running = membership.topology().brokers().stream().map(Broker::nodeId).toList();
      ChangePlan.Planned planned = ChangePlan.of(now, request, running);
      List<ChangeStep> steps = planned.steps();
      if (steps.isEmpty() && planned.zones().equals(Zones.of(now))) return now;
      return now.withZones(planned.zones()).begin(steps, clock.nowMs());
    } catch (IllegalArgumentException e) {
      throw new ChangeException(Refusal.INVALID, e.getMessage());
    }
  }

  @Override
  public CompletionStage<ClusterLayout> cancel(long changeId) {
    return read().thenCompose(read -> cancel(read.layout(), changeId, CANCEL_ATTEMPTS));
  }

  private CompletionStage<ClusterLayout> cancel(ClusterLayout now, long changeId, int attempts) {
    if (now.step() != null && now.change().id() == changeId)
      return commit(now.cancel(clock.nowMs()))
          .exceptionallyCompose(
              failure ->
                  attempts > 1 && isConflict(failure)
                      ? read().thenCompose(read -> cancel(read.layout(), changeId, attempts - 1))
                      : CompletableFuture.failedStage(failure));
    throw new ChangeException(
        Refusal.CONFLICT,
        "Expected change %d to be in progress, but %s is"
            .formatted(changeId, now.step() == null ? "none" : "change " + now.change().id()));
  }

  private static boolean isConflict(Throwable failure) {
    return failure.getCause() instanceof ChangeException refused
        && refused.refusal() == Refusal.CONFLICT;
  }

  private CompletionStage<ClusterLayout> commit(ClusterLayout next) {
    return ask(new ReplaceLayout(next))
        .thenApply(
            _ -> {
              // Publish now, so that the next request to this gateway sees it without waiting
              // for gossip.
              membership.publish(next);
              return next;
            });
  }

  private CompletionStage<PartitionResponse> ask(PartitionRequest command) {
    return gateway.ask(command, TIMEOUT_MS).thenApply(ClusterChangesUseCase::responseOf);
  }

  private static PartitionResponse responseOf(Reply reply) {
    return switch (reply) {
      case Reply.Answered(Rejection rejection) ->
          throw new ChangeException(Refusal.CONFLICT, rejection.message());
      case Reply.Answered(PartitionResponse given) -> given;
      case Reply.Refused refused ->
          throw new ChangeException(Refusal.UNREACHABLE, refused.message());
    };
  }
}
