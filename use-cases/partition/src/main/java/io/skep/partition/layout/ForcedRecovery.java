package io.skep.partition.layout;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.RecoveryOrder;
import io.skep.domain.cluster.layout.RecoveryPlan;
import io.skep.domain.cluster.layout.Survivor;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.domain.protocol.QueryResult.RecoveryPlanned;
import io.skep.domain.protocol.QueryResult.SurvivorFound;
import io.skep.domain.protocol.RecoveryCall;
import io.skep.domain.protocol.RecoveryCall.RecoverCluster;
import io.skep.domain.protocol.RecoveryCall.SurveySurvivor;
import io.skep.partition.replica.PartitionEnvironment;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Clock;
import io.skep.port.out.Layouts;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.RecoveryStore;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import jakarta.inject.Provider;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Performs this broker's part of a forced recovery, which removes lost brokers without a quorum.
/// The first survivor coordinates: all survivors store the recovery order and stop their replicas,
/// and the coordinator then derives a new layout from their logs and stores it. Gossip spreads that
/// layout. See ADR 80.
public final class ForcedRecovery {
  private static final long ANSWER_MS = 40_000;
  private static final long RETRY_MS = 1_000;

  private final int self;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Membership membership;
  private final Provider<BrokerClient> brokers;
  private final OperatorLog log;
  private final Layouts layouts;
  private final RecoveryStore store;
  private final HeldReplicas replicas;
  private final Supplier<ClusterLayout> layout;
  private final SurvivorReports reports;

  /// Held by the thread that coordinates.
  private final Object coordinating = new Object();

  private final AtomicBoolean isResuming = new AtomicBoolean();
  private volatile boolean isRunning;
  private volatile String obstacle = "";

  /// Creates the recovery without starting it.
  ///
  /// @param layout supplies the newest layout
  public ForcedRecovery(
      PartitionEnvironment environment,
      Layouts layouts,
      RecoveryStore store,
      HeldReplicas replicas,
      Supplier<ClusterLayout> layout) {
    self = environment.settings().nodeId();
    clock = environment.clock();
    scheduler = environment.scheduler();
    membership = environment.membership();
    brokers = environment.brokers();
    log = environment.log();
    this.layouts = layouts;
    this.store = store;
    this.replicas = replicas;
    this.layout = layout;
    reports = new SurvivorReports(environment, store, replicas, layout);
  }

  /// Continues a recovery that a restart has interrupted. To be called once the replicas are open.
  public void start() {
    isRunning = true;
    resumeSoon();
  }

  public void stop() {
    isRunning = false;
  }

  /// Why this broker's replicas are closed, for operators; `null` unless it waits for a recovery.
  public @Nullable String problem() {
    RecoveryOrder order = isRunning ? pendingOrder() : null;
    if (order == null) return null;
    return "The replicas are stopped for a forced recovery, which continues when all of the brokers %s are up. If one of them is lost, run 'skep cluster recover' again and remove it too%s"
        .formatted(order.survivors(), obstacle.isEmpty() ? "" : ". " + obstacle);
  }

  private @Nullable RecoveryOrder pendingOrder() {
    RecoveryOrder order = store.order();
    return order != null && order.isPendingIn(layout.get()) ? order : null;
  }

  /// Answers a call on another thread.
  public void answer(RecoveryCall call, Reply.Listener listener) {
    scheduler.runBlocking("recovery", () -> listener.onReply(replyTo(call)));
  }

  private Reply replyTo(RecoveryCall call) {
    try {
      if (!isRunning)
        throw new IOException(
            "Expected broker %d to run, but it is starting or stopping".formatted(self));
      return new Reply.Answered(
          switch (call) {
            case RecoverCluster request -> new RecoveryPlanned(recover(request));
            case SurveySurvivor(RecoveryOrder order) -> new SurvivorFound(report(order));
          });
    } catch (IllegalArgumentException e) {
      return new Reply.Answered(
          new Rejection(Rejection.Reason.INVALID_ARGUMENT, String.valueOf(e.getMessage())));
    } catch (IllegalStateException e) {
      return new Reply.Answered(
          new Rejection(Rejection.Reason.INVALID_STATE, String.valueOf(e.getMessage())));
    } catch (IOException | RuntimeException e) {
      return new Reply.Refused(Reply.Reason.INTERNAL, String.valueOf(e.getMessage()), -1);
    }
  }

  private Survivor report(@Nullable RecoveryOrder order) throws IOException {
    try {
      return reports.report(order);
    } catch (IOException e) {
      throw new IOException(
          "Expected broker %s to take part in the recovery, but %s"
              .formatted(nameOf(self), e.getMessage()),
          e);
    }
  }

  private RecoveryPlan recover(RecoverCluster request) throws IOException {
    List<Integer> nodeIds = request.survivors();
    if (nodeIds.isEmpty() || nodeIds.getFirst() != self)
      throw new IllegalArgumentException(
          "Expected broker %d to be the first survivor, but they are %s".formatted(self, nodeIds));
    synchronized (coordinating) {
      List<Survivor> survivors = survey(nodeIds, null);
      RecoveryOrder order = RecoveryOrder.after(survivors, clock.nowMs());
      RecoveryPlan plan = RecoveryPlan.of(order, survivors);
      expectRemovedToBeDown(plan, survivors);
      if (request.isDryRun() || plan.changesNothing()) return plan;
      try {
        return carryOut(order);
      } finally {
        resumeSoon();
      }
    }
  }

  private void expectRemovedToBeDown(RecoveryPlan plan, List<Survivor> survivors) {
    for (int removed : plan.removed())
      if (survivors.stream().anyMatch(each -> each.reachable().contains(removed)))
        throw new IllegalStateException(RecoveryOrder.stillReachable(nameOf(removed)));
  }

  private RecoveryPlan carryOut(RecoveryOrder order) throws IOException {
    // First here, so that the order outlives this process before any other broker stops for it.
    report(order);
    List<Survivor> survivors = survey(order.survivors(), order);
    RecoveryPlan plan = RecoveryPlan.of(order, survivors);
    if (plan.changesNothing()) return plan;
    // They may have returned and acknowledged commands while the recovery was interrupted.
    expectRemovedToBeDown(plan, survivors);
    // Stored before it is gossiped, so that the order has only one result.
    replicas.keep(plan.after(), layouts);
    obstacle = "";
    log.warn(
        "Forced recovery %d has removed the brokers %s. The cluster continues with the brokers %s"
            .formatted(order.id(), plan.removed(), order.survivors()));
    for (RecoveryPlan.Reach reach : plan.reaches())
      log.info(
          "Partition %d continues from entry %d of broker %d"
              .formatted(reach.partitionId(), reach.index(), reach.nodeId()));
    return plan;
  }

  /// Asks all survivors at once.
  private List<Survivor> survey(List<Integer> nodeIds, @Nullable RecoveryOrder order)
      throws IOException {
    var replies = new ArrayList<CompletableFuture<Reply>>();
    for (int nodeId : nodeIds) {
      Broker broker = membership.topology().broker(nodeId);
      if (broker == null)
        throw new IllegalStateException(RecoveryOrder.unreachable(nameOf(nodeId)));
      var reply = new CompletableFuture<Reply>();
      brokers
          .get()
          .send(
              broker,
              Routing.DEPLOYMENT_PARTITION,
              new SurveySurvivor(order),
              ANSWER_MS,
              reply::complete);
      replies.add(reply);
    }
    var survivors = new ArrayList<Survivor>();
    for (CompletableFuture<Reply> reply : replies) survivors.add(survivorOf(scheduler.join(reply)));
    return survivors;
  }

  private static Survivor survivorOf(Reply reply) throws IOException {
    return switch (reply) {
      case Reply.Answered(Rejection rejection) ->
          throw new IllegalStateException(rejection.message());
      case Reply.Answered(PartitionResponse response) -> ((SurvivorFound) response).survivor();
      case Reply.Refused refused -> throw new IOException(refused.message());
    };
  }

  private String nameOf(int nodeId) {
    return Zones.of(layout.get()).brokerId(nodeId);
  }

  private void resumeSoon() {
    RecoveryOrder order = isRunning ? pendingOrder() : null;
    if (order != null
        && order.survivors().getFirst() == self
        && isResuming.compareAndSet(false, true))
      scheduler.schedule(RETRY_MS, () -> scheduler.runBlocking("recovery", this::resume));
  }

  private void resume() {
    try {
      synchronized (coordinating) {
        RecoveryOrder order = isRunning ? pendingOrder() : null;
        if (order != null && order.survivors().getFirst() == self) carryOut(order);
      }
    } catch (IOException | RuntimeException e) {
      String found = String.valueOf(e.getMessage());
      if (!found.equals(obstacle)) log.warn("The forced recovery is waiting. " + found);
      obstacle = found;
    } finally {
      isResuming.set(false);
      resumeSoon();
    }
  }
}
