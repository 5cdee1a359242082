package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.client.api.response.ActivatedJob;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Leaders are killed under load, and a client that never retries notices nothing but a delay.
@Tag("slow")
@Tag("replication")
class LeaderKillIT {
  /// `-Drounds=20` for a longer run.
  private static final int ROUNDS = Integer.getInteger("rounds", 2);

  private static final int SENDERS = 8;
  private static final Duration DEADLINE = Duration.ofSeconds(60);

  private final AtomicInteger orders = new AtomicInteger();
  private final Map<Integer, Long> created = new ConcurrentHashMap<>();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private volatile boolean isOver;

  @Test
  void shouldFailNoCallAndDuplicateNoInstance(@TempDir Path directory) throws InterruptedException {
    try (var cluster = ProxiedCluster.start(directory);
        var client = clientWithoutRetries(cluster)) {
      // given
      Models.deploy(client, Models.oneTask("order", "ship"));
      var senders = new ArrayList<Thread>();
      for (int i = 0; i < SENDERS; i++) senders.add(Thread.ofVirtual().start(() -> send(client)));

      // when
      try {
        for (int round = 0; round < ROUNDS; round++) {
          cluster.awaitRest(client);
          awaitMoreOrders();
          SkepProcess leader = cluster.leaderOf(round % ProxiedCluster.PARTITIONS + 1, client);
          leader.kill();
          awaitMoreOrders();
          leader.start();
        }
      } finally {
        isOver = true;
        for (Thread sender : senders) sender.join();
      }

      // then
      assertEquals(List.of(), List.copyOf(failures), cluster::logs);
      assertEquals(orders.get(), created.size());
      assertEachOrderHasOneInstance(cluster, client);
      System.out.printf("%d leaders killed during %d calls%n", ROUNDS, 2 * orders.get());
    }
  }

  private static ZeebeClient clientWithoutRetries(ProxiedCluster cluster) {
    return ZeebeClient.newClientBuilder()
        .grpcAddress(URI.create(cluster.gateways.getFirst().grpcAddress()))
        .usePlaintext()
        .useDefaultRetryPolicy(false)
        .build();
  }

  /// A second run of the creation would leave a second instance. A second run of the publication
  /// would be rejected, because the message has an ID.
  private void send(ZeebeClient client) {
    // Not polling: it generates load until it is stopped.
    while (!isOver) {
      if (SkepProcess.isAnyStarting()) Pace.pause();
      int order = orders.getAndIncrement();
      try {
        var instance =
            client
                .newCreateInstanceCommand()
                .bpmnProcessId("order")
                .latestVersion()
                .variables(Map.of("id", order))
                .requestTimeout(DEADLINE)
                .send()
                .join();
        created.put(order, instance.getProcessInstanceKey());
        client
            .newPublishMessageCommand()
            .messageName("paid")
            .correlationKey(String.valueOf(order))
            .messageId("payment-" + order)
            .timeToLive(Duration.ofHours(1))
            .requestTimeout(DEADLINE)
            .send()
            .join();
      } catch (RuntimeException e) {
        failures.add("order " + order + ": " + e);
      }
    }
  }

  private void awaitMoreOrders() {
    int wanted = orders.get() + 100;
    Await.within(DEADLINE).every(10).value(orders::get, now -> now >= wanted, _ -> "no progress");
  }

  private void assertEachOrderHasOneInstance(ProxiedCluster cluster, ZeebeClient client) {
    cluster.awaitRest(client);
    var found = new HashMap<Integer, Long>();
    for (var jobs = activate(client); !jobs.isEmpty(); jobs = activate(client)) {
      for (ActivatedJob job : jobs) {
        var order = (Integer) job.getVariable("id");
        assertNull(found.put(order, job.getProcessInstanceKey()), "two instances for " + order);
      }
    }
    assertTrue(created.equals(found), () -> found.size() + " instances of " + created.size());
  }

  private static List<ActivatedJob> activate(ZeebeClient client) {
    return client
        .newActivateJobsCommand()
        .jobType("ship")
        .maxJobsToActivate(500)
        .timeout(Duration.ofHours(1))
        .requestTimeout(Duration.ofSeconds(5))
        .send()
        .join()
        .getJobs();
  }
}
