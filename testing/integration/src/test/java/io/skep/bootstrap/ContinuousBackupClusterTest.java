package io.skep.bootstrap;

import static io.skep.bootstrap.BackedUpCluster.PATIENTLY;
import static io.skep.bootstrap.BackedUpCluster.skep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.harness.ClusterSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Ships the logs of three brokers through changes of leader and of the cluster.
@Tag("slow")
@Tag("backup")
class ContinuousBackupClusterTest {
  @TempDir Path directory;

  @Test
  void shouldRestoreWhatWasShippedWhenAllDisksAreLostUnderLoad() throws Exception {
    Path store = directory.resolve("backups");
    Path lost = directory.resolve("lost");
    Set<String> paid = ConcurrentHashMap.newKeySet();
    Set<String> shipped;

    // given
    try (var cluster =
            new BackedUpCluster(ClusterSpec.in(directory.resolve("first")).brokers(3), store);
        var clients = Executors.newVirtualThreadPerTaskExecutor()) {
      cluster.awaitRanges(1);
      cluster.deploy();
      var goesOn = new AtomicBoolean(true);
      Future<?> load = clients.submit(() -> orderAndPay(cluster, paid, goesOn));
      try {
        awaitMore(paid, load);
        cluster.brokers.stop(1);
        awaitMore(paid, load);
        cluster.brokers.start(1);
        awaitMore(paid, load);
        shipped = Set.copyOf(paid);
        cluster.awaitShipped();
        assertEquals(1, cluster.ranges().size(), () -> cluster.state().toString());

        // when
        BackedUpCluster.copy(store, lost);
      } finally {
        goesOn.set(false);
      }
      load.get();

      assertAddedPartitionBeginsARange(cluster);
    }

    // then
    skep("backup verify", lost).ok();
    ClusterSpec restored = ClusterSpec.in(directory.resolve("restored")).brokers(3);
    for (int id = 0; id < 3; id++)
      skep(
              "restore --to-time latest",
              lost,
              "--to=" + restored.directoryOf(id).resolve("data"),
              "--zeebe.broker.cluster.nodeId=" + id,
              "--zeebe.broker.cluster.clusterSize=3",
              "--zeebe.broker.cluster.replicationFactor=3",
              "--zeebe.broker.cluster.partitionsCount=3")
          .ok();
    try (var cluster = new BackedUpCluster(restored, lost)) {
      Set<String> orders = cluster.orders();
      assertTrue(orders.containsAll(shipped), () -> orders + " lacks some of " + shipped);
      // A message that one partition takes for delivered and another lacks would leave one waiting.
      for (String order : orders) if (!shipped.contains(order)) cluster.pay(order);
      PATIENTLY.until("all orders to end", () -> cluster.running() == 0);
    }
  }

  private static void orderAndPay(BackedUpCluster cluster, Set<String> paid, AtomicBoolean goesOn) {
    for (int i = 0; goesOn.get(); i++) {
      cluster.order("order-" + i);
      cluster.pay("order-" + i);
      paid.add("order-" + i);
    }
  }

  private static void awaitMore(Set<String> paid, Future<?> load) throws Exception {
    int enough = paid.size() + 20;
    PATIENTLY.until("more orders", () -> paid.size() >= enough || load.isDone());
    if (load.isDone()) load.get();
  }

  private static void assertAddedPartitionBeginsARange(BackedUpCluster cluster) {
    skep(cluster.addresses(), List.of("cluster", "scale", "--partitions", "4")).ok();
    PATIENTLY.until(
        () -> cluster.state().get("ranges").findValuesAsText("partitionId").contains("4"),
        () -> cluster.state().toString());
    assertFalse(cluster.state().get("gaps").isEmpty());
  }
}
