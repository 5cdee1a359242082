package io.skep.partition.layout;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.admission.ReplicaHold;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.RecoveryOrder;
import io.skep.domain.cluster.layout.SurvivingLog;
import io.skep.domain.cluster.layout.Survivor;
import io.skep.partition.replica.PartitionEnvironment;
import io.skep.partition.replica.PartitionReplica;
import io.skep.port.out.LogCodec;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.RecoveryStore;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Answers the coordinator of a [ForcedRecovery] with this broker's layout and the extent of its
/// logs. If the request contains a pending recovery order, it stops the replicas first.
final class SurvivorReports {
  private final int self;
  private final Membership membership;
  private final LogCodec codec;
  private final RecoveryStore store;
  private final HeldReplicas replicas;
  private final Supplier<ClusterLayout> layout;
  private final OperatorLog log;

  SurvivorReports(
      PartitionEnvironment environment,
      RecoveryStore store,
      HeldReplicas replicas,
      Supplier<ClusterLayout> layout) {
    self = environment.settings().nodeId();
    membership = environment.membership();
    codec = environment.codec();
    log = environment.log();
    this.store = store;
    this.replicas = replicas;
    this.layout = layout;
  }

  /// Reports the logs. Waits for the disk.
  ///
  /// @param order `null` to leave the replicas running
  /// @throws IOException if this broker cannot take part now; the message follows "but"
  Survivor report(@Nullable RecoveryOrder order) throws IOException {
    if (!store.hasListened())
      throw new IOException("it has just started, and is still looking for the other brokers");
    for (PartitionReplica replica : replicas.all()) {
      ReplicaHold hold = replica.log().hold();
      if (hold != null && hold.reason() == ReplicaHold.Reason.OTHER_HISTORY)
        throw new IOException("its data belongs to another history");
    }
    // Under the lock that opening takes, so that a repeated order cannot stop a recovered broker.
    synchronized (replicas) {
      RecoveryOrder known = store.order();

      if (order == null || !order.isPendingIn(layout.get())) return survivor(known, false);
      if (known == null || known.id() < order.id())
        log.warn(
            "Forced recovery %d keeps the brokers %s. This broker stops its replicas until all of them have reported"
                .formatted(order.id(), order.survivors()));
      replicas.stopFor(order, store);
      return survivor(order, true);
    }
  }

  private Survivor survivor(@Nullable RecoveryOrder order, boolean isStopped) {
    List<SurvivingLog> logs =
        store.logs(isStopped, entry -> codec.decodeEntry(entry).batch().timeMs());
    List<Integer> reachable = membership.topology().brokers().stream().map(Broker::nodeId).toList();
    return new Survivor(self, layout.get(), order, reachable, logs);
  }
}
