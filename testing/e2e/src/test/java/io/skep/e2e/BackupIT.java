package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.client.api.command.ClientStatusException;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Takes a backup of three partitions while instances are created on all of them and receive
/// messages across partitions, then restores clusters from it.
@Tag("slow")
@Tag("backup")
class BackupIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  private static final String COMPLETED = "\"state\":\"COMPLETED\",\"details\"";
  private static final int PARTITIONS = 3;
  private static final String JOB_TYPE = "backup-work";

  @TempDir static Path directory;

  /// Orders whose instance and message were both acknowledged before the backup was asked for.
  private static Set<String> promised;

  /// A broker whose backups are in the directory, not started yet.
  private static SkepProcess broker(String name) {
    return withStore(SkepProcess.broker(directory.resolve(name)));
  }

  private static SkepProcess withStore(SkepProcess skep) {
    return skep.with("ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT", PARTITIONS)
        .with("ZEEBE_BROKER_DATA_BACKUP_STORE", "FILESYSTEM")
        .with("ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH", directory.resolve("backups"));
  }

  @BeforeAll
  static void takeABackupUnderLoad() {
    try (var skep = broker("before").start();
        var client = skep.client()) {
      Models.deploy(client, Models.messageThenTask("order", "paid", "order", JOB_TYPE));
      new StoredIdentities(new RestApi(skep.ports.rest())).keep("sales");
      var orders = new Orders(client);
      orders.start();
      orders.awaitMore(300);
      promised = orders.acknowledged();
      assertEquals(202, skep.post("/actuator/backups", "{\"backupId\":7}").statusCode());
      orders.awaitMore(300);
      awaitCompleted(skep, 7);
      orders.stop();
    }
  }

  private static void awaitCompleted(SkepProcess skep, long backupId) {
    String backup =
        Await.within(Duration.ofMinutes(5))
            .valueOrLast(
                () -> skep.page("/actuator/backups/" + backupId).body(),
                status ->
                    !status.contains("\"state\":\"IN_PROGRESS\",\"details\"")
                        || status.contains(COMPLETED));
    assertTrue(backup.contains(COMPLETED), backup);
  }

  private static void restore(String name, int nodeId, int clusterSize) {
    Path home = directory.resolve(name);
    var restore =
        withStore(SkepProcess.of(home, "restore", "--backup", "7", "--to", home + "/data"))
            .with("ZEEBE_BROKER_CLUSTER_NODEID", nodeId)
            .with("ZEEBE_BROKER_CLUSTER_CLUSTERSIZE", clusterSize)
            .with("ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR", clusterSize)
            .launch();
    assertEquals(0, restore.exitCode(), restore::log);
  }

  /// Checks that every acknowledged order continues with its own message, and that no message is
  /// correlated twice.
  private static void check(ZeebeClient client) {
    var instances = new TreeMap<String, Set<Long>>();
    Await.within(Duration.ofSeconds(60))
        .isMet(
            () -> {
              try {
                for (var job : Calls.activate(client, JOB_TYPE, Duration.ofSeconds(5))) {
                  String order = (String) job.getVariable("order");
                  assertEquals(order, job.getVariable("payment"));
                  instances
                      .computeIfAbsent(order, _ -> new TreeSet<>())
                      .add(job.getProcessInstanceKey());
                  client.newCompleteCommand(job).send().join();
                }
              } catch (ClientStatusException e) {
                // Leads change hands once all are there.
                if (!Load.isOutage(e)) throw e;
              }
              return instances.keySet().containsAll(promised);
            });
    var missing = new TreeSet<>(promised);
    missing.removeAll(instances.keySet());
    assertEquals(Set.of(), missing);
    instances.forEach((order, keys) -> assertEquals(1, keys.size(), order));
    assertTrue(promised.size() >= 300);
  }

  @Test
  void shouldContinueFromABackup() {
    // given
    restore("after", 0, 1);

    // when
    try (var skep = broker("after").start();
        var client = skep.client()) {
      // then
      check(client);
      new StoredIdentities(new RestApi(skep.ports.rest())).expect("sales");
      Models.createOnEach(client, "order", PARTITIONS);
      assertEquals(409, skep.post("/actuator/backups", "{\"backupId\":7}").statusCode());
      assertEquals(202, skep.post("/actuator/backups", "{\"backupId\":8}").statusCode());
      awaitCompleted(skep, 8);
    }
  }

  @Test
  void shouldRestoreABackupOfOneReplicaToThreeReplicas() {
    // given
    var brokers = new ArrayList<SkepProcess>();
    for (int id = 0; id < 3; id++) {
      restore("replica-" + id, id, 3);
      brokers.add(
          broker("replica-" + id)
              .with("ZEEBE_BROKER_CLUSTER_NODEID", id)
              .with("ZEEBE_BROKER_CLUSTER_CLUSTERSIZE", 3)
              .with("ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR", 3));
    }
    int contact = brokers.getFirst().ports.internal();
    for (SkepProcess skep : brokers)
      skep.with("ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS", "127.0.0.1:" + contact);

    // when
    brokers.forEach(SkepProcess::launch);
    try (var client = brokers.getFirst().client()) {
      brokers.forEach(SkepProcess::awaitReady);

      // then
      check(client);
      for (SkepProcess skep : brokers)
        new StoredIdentities(new RestApi(skep.ports.rest())).expect("sales");
    } finally {
      brokers.forEach(SkepProcess::close);
    }
  }

  /// Clients that create orders and pay for them.
  private static final class Orders {
    private static final int CLIENTS = 6;

    private final ZeebeClient client;
    private final Set<String> acknowledged = new TreeSet<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean goesOn = true;

    Orders(ZeebeClient client) {
      this.client = client;
    }

    void start() {
      for (int i = 0; i < CLIENTS; i++) {
        int number = i;
        threads.add(Thread.startVirtualThread(() -> order(number)));
      }
    }

    private void order(int clientNumber) {
      for (int i = 0; goesOn; i++) {
        String order = "order-%d-%d".formatted(clientNumber, i);
        // A message may come first, and wait.
        if (i % 2 == 0) pay(order);
        Models.create(client, "order", "{\"order\":\"%s\"}".formatted(order));
        if (i % 2 == 1) pay(order);
        synchronized (acknowledged) {
          acknowledged.add(order);
        }
      }
    }

    private void pay(String order) {
      client
          .newPublishMessageCommand()
          .messageName("paid")
          .correlationKey(order)
          .timeToLive(Duration.ofHours(1))
          .variables("{\"payment\":\"%s\"}".formatted(order))
          .send()
          .join();
    }

    Set<String> acknowledged() {
      synchronized (acknowledged) {
        return new TreeSet<>(acknowledged);
      }
    }

    void awaitMore(int count) {
      int enough = acknowledged().size() + count;
      Await.within(Duration.ofMinutes(5))
          .every(5)
          .until("more orders", () -> acknowledged().size() >= enough);
    }

    void stop() {
      goesOn = false;
      for (Thread thread : threads) {
        try {
          thread.join();
        } catch (InterruptedException e) {
          throw new IllegalStateException(e);
        }
      }
    }
  }
}
