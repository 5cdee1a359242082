package io.skep.gateway.admin;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutRequest;
import io.skep.domain.cluster.layout.RecoveryOrder;
import io.skep.domain.cluster.layout.RecoveryPlan;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.domain.protocol.QueryResult.RecoveryPlanned;
import io.skep.domain.protocol.RecoveryCall.RecoverCluster;
import io.skep.port.in.admin.ClusterChanges.ChangeException;
import io.skep.port.in.admin.ClusterChanges.Refusal;
import io.skep.port.in.admin.ClusterRecovery;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/// Passes a forced recovery to the first survivor, which coordinates it.
@Singleton
final class ClusterRecoveryUseCase implements ClusterRecovery {
  /// The survivors close all their replicas meanwhile.
  private static final long TIMEOUT_MS = 55_000;

  private final Membership membership;
  private final BrokerClient brokers;

  @Inject
  ClusterRecoveryUseCase(Membership membership, BrokerClient brokers) {
    this.membership = membership;
    this.brokers = brokers;
  }

  @Override
  public CompletionStage<RecoveryPlan> recover(LayoutRequest request, boolean isDryRun) {
    return CompletableFuture.completedStage(membership.topology())
        .thenCompose(
            topology -> ask(topology, new RecoverCluster(survivors(request, topology), isDryRun)))
        .thenApply(ClusterRecoveryUseCase::planOf);
  }

  private static List<Integer> survivors(LayoutRequest request, Topology topology) {
    if (topology.brokers().isEmpty())
      throw new ChangeException(
          Refusal.UNREACHABLE,
          "Expected to reach a broker, but this gateway knows none. Send the request to a surviving broker");
    ClusterLayout layout = topology.layout();
    List<Integer> all =
        layout == null
            ? IntStream.range(0, topology.clusterSize()).boxed().toList()
            : layout.brokers();
    List<Integer> survivors;
    try {
      survivors = RecoveryOrder.survivorsOf(request, all, Zones.of(layout));
      RecoveryOrder.checkRemoved(request, all, layout);
    } catch (IllegalArgumentException e) {
      throw new ChangeException(Refusal.INVALID, e.getMessage());
    }
    for (int nodeId : all) {
      String name = Zones.of(layout).brokerId(nodeId);
      boolean isReachable = topology.broker(nodeId) != null;
      if (isReachable && !survivors.contains(nodeId))
        throw new ChangeException(Refusal.CONFLICT, RecoveryOrder.stillReachable(name));
      if (!isReachable && survivors.contains(nodeId))
        throw new ChangeException(Refusal.CONFLICT, RecoveryOrder.unreachable(name));
    }
    return survivors;
  }

  private CompletionStage<Reply> ask(Topology topology, RecoverCluster request) {
    var reply = new CompletableFuture<Reply>();
    Broker coordinator = topology.broker(request.survivors().getFirst());
    brokers.send(coordinator, Routing.DEPLOYMENT_PARTITION, request, TIMEOUT_MS, reply::complete);
    return reply;
  }

  private static RecoveryPlan planOf(Reply reply) {
    return switch (reply) {
      case Reply.Answered(Rejection rejection) ->
          throw new ChangeException(
              rejection.reason() == Rejection.Reason.INVALID_ARGUMENT
                  ? Refusal.INVALID
                  : Refusal.CONFLICT,
              rejection.message());
      case Reply.Answered(PartitionResponse response) -> ((RecoveryPlanned) response).plan();
      case Reply.Refused refused ->
          throw new ChangeException(
              Refusal.UNREACHABLE, refused.message() + ". It is safe to repeat the request");
    };
  }
}
