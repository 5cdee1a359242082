package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.ZeebeClient;
import io.skep.harness.SkepProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Clusters that grow and shrink while clients create instances, send messages and complete jobs.
@Tag("slow")
@Tag("scaling")
@Timeout(420)
class ScalingIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  private static final int BUFFERED = 9;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private static void awaitWork(GrowingCluster cluster, Load load) {
    int enough = load.createdCount() + 100;
    cluster.await("more instances", () -> load.createdCount() > enough);
  }

  /// Deploys a process, and leaves an instance of it on a partition.
  private static long waitingOn(int partitionId, ZeebeClient client) {
    Models.deploy(client, Models.oneTask("idle", "nobody"));
    while (true) {
      long key =
          client
              .newCreateInstanceCommand()
              .bpmnProcessId("idle")
              .latestVersion()
              .send()
              .join()
              .getProcessInstanceKey();
      if (key >> 51 == partitionId) return key;
      client.newCancelInstanceCommand(key).send().join();
    }
  }

  @Test
  void shouldGrowFromOneBrokerAndMoveEverythingToAnother() throws Exception {
    try (var cluster = new GrowingCluster(directory)) {
      // given an instance that has ended, and records that no exporter has had
      cluster.start(1, 1, 1, 0);
      ZeebeClient client = cluster.gateway.start().client();
      long ended = waitingOn(1, client);
      assertTrue(cluster.instance(ended).contains("ACTIVE"));
      client.newCancelInstanceCommand(ended).send().join();
      SkepProcess first = cluster.brokers.getFirst();
      assertEquals(2, first.post("/actuator/exporting/pause").statusCode() / 100);

      try (var load = new Load(client).withLetters().start()) {
        cluster.await("a snapshot", () -> first.log().contains("wrote a checkpoint"));

        // when
        cluster.start(3, 2, 3, 1, 2);
        cluster.scale("--add 1,2 --replicas 3 --partitions 2");
        awaitWork(cluster, load);
        cluster.await(
            "an answer from three replicas", () -> cluster.instance(ended).contains("TERMINATED"));
        cluster.scale("--remove 0,1 --replicas 1");
        cluster.await("no replicas", () -> first.log().contains("Partition 2 was deleted"));
        first.terminate();
        cluster.brokers.get(1).terminate();
        SkepProcess last = cluster.brokers.get(2);
        last.kill();
        last.start();
        awaitWork(cluster, load);

        // then
        load.check();
        assertTrue(load.created().stream().anyMatch(key -> key >> 51 == 2));
        assertTrue(cluster.instance(ended).contains("TERMINATED"), cluster.instance(ended));
        assertFalse(Files.exists(directory.resolve("broker-0/data/history/partition-1.db")));
        assertEquals(2, last.post("/actuator/exporting/resume").statusCode() / 100);
        cluster.await("all records", () -> cluster.exported().containsAll(load.created()));
      }
    }
  }

  @Test
  void shouldReplaceALostBrokerThoughAllOthersAreKilledMeanwhile() throws Exception {
    try (var cluster = new GrowingCluster(directory)) {
      // given
      cluster.start(3, 2, 3, 0, 1, 2);
      try (var load = new Load(cluster.gateway.start()).withLetters().start()) {
        awaitWork(cluster, load);
        cluster.run("cluster scale --no-wait --add 3 --remove 1");
        cluster.awaitLayout("broker 3 to start");
        assertEquals(409, cluster.gateway.post("/actuator/cluster/brokers/4").statusCode());
        cluster.brokers.get(1).kill();

        // when
        cluster.start(4, 2, 3, 3);
        cluster.awaitLayout("\"pending\":[{\"operation\":\"PARTITION_");
        for (int id : List.of(0, 2, 3)) cluster.brokers.get(id).kill();
        cluster.start(4, 2, 3, 0, 2, 3);
        cluster.awaitLayout("\"status\":\"COMPLETED\"");

        // then the new one makes a majority, and the lost one finds that it has no part
        cluster.brokers.getFirst().kill();
        SkepProcess lost = cluster.brokers.get(1).start();
        cluster.await("no replicas", () -> lost.log().contains("Partition 2 was deleted"));
        awaitWork(cluster, load);
        load.check();
      }
    }
  }

  @Test
  void shouldAddAndDeletePartitionsAndRestoreThem() throws Exception {
    try (var cluster = new GrowingCluster(directory)) {
      // given
      cluster.start(1, 1, 1, 0);
      ZeebeClient client = cluster.gateway.start().client();
      for (int i = 0; i < BUFFERED; i++)
        client
            .newPublishMessageCommand()
            .messageName("paid")
            .correlationKey("o" + i)
            .timeToLive(Duration.ofHours(1))
            .send()
            .join();
      long kept;
      try (var load = new Load(client).withLetters().start()) {
        cluster.scale("--partitions 3");
        assertBuffered(cluster);
        long waiting = waitingOn(3, client);

        // when
        cluster.run("cluster scale --no-wait --partitions 1");
        cluster.awaitLayout("process instances to end: 1 ");
        cluster.run("cluster cancel");
        client.newCancelInstanceCommand(waiting).send().join();
        cluster.scale("--partitions 1");
        ProxiedCluster.await(client, topology -> topology.getPartitionsCount() == 1);
        cluster.await("its history", () -> cluster.instance(waiting).contains("TERMINATED"));
        cluster.scale("--partitions 3");
        awaitWork(cluster, load);

        // then
        assertTrue(cluster.instance(waiting).contains("TERMINATED"), cluster.instance(waiting));
        load.check();
        cluster.await("all records", () -> cluster.exported().containsAll(load.created()));
        assertBuffered(cluster);
        kept = waitingOn(3, client);
        cluster.run("backup create 7");
      }
      checkRestored(cluster, kept);
    }
  }

  private static void assertBuffered(GrowingCluster cluster) {
    String found = cluster.messages("paid");
    assertEquals(BUFFERED, found.split("\"messageKey\"", -1).length - 1, found);
  }

  private void checkRestored(GrowingCluster cluster, long kept) {
    Path home = directory.resolve("restored");
    var restore =
        cluster.withStore(SkepProcess.of(home, "restore", "--backup", "7", "--to", home + "/data"));
    assertEquals(
        0,
        restore.with("ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT", 3).launch().exitCode(),
        restore::log);
    try (var broker =
            SkepProcess.broker(home).with("ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT", 3).start();
        var client = broker.client()) {
      client.newCancelInstanceCommand(kept).send().join();
      Models.deploy(client, Models.messageThenTask("order", "paid", "order", "ship"));
      // Some of the buffered messages have moved three times.
      for (int i = 0; i < BUFFERED; i++) {
        client
            .newCreateInstanceCommand()
            .bpmnProcessId("order")
            .latestVersion()
            .variable("order", "o" + i)
            .send()
            .join();
        assertEquals(1, Calls.activate(client, "ship", Duration.ofSeconds(20)).size());
      }
      var homes = new TreeSet<Long>();
      for (int i = 0; i < BUFFERED; i++) {
        var publish = client.newPublishMessageCommand().messageName("paid").correlationKey("o" + i);
        homes.add(publish.send().join().getMessageKey() >> 51);
      }
      assertEquals(Set.of(1L, 2L, 3L), homes);
      assertEquals(202, broker.post("/actuator/cluster/brokers/1").statusCode());
    }
  }
}
