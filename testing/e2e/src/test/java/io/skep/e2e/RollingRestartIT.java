package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeSet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster of which each process is restarted, one after the other, while a worker is connected.
@Tag("slow")
@Tag("replication")
class RollingRestartIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path directory;

  @Test
  void shouldPushJobsToWorkersAgain() throws Exception {
    // given
    var received = new LinkedBlockingQueue<Long>();
    try (var cluster = ProxiedCluster.start(directory);
        var client = cluster.client();
        var _ =
            client
                .newWorker()
                .jobType("rolling-work")
                .handler(
                    (jobs, job) -> {
                      jobs.newCompleteCommand(job).send().join();
                      received.add(job.getProcessInstanceKey());
                    })
                .streamEnabled(true)
                .open()) {
      Models.deploy(client, Models.oneTask("rolling", "rolling-work"));
      SkepProcess gateway = cluster.gateways.getFirst();
      awaitStream(gateway);

      // when
      for (SkepProcess broker : cluster.brokers) {
        broker.terminate();
        broker.start();
      }
      gateway.terminate();
      gateway.start();

      // then
      awaitStream(gateway);
      ProxiedCluster.await(
          client, topology -> ProxiedCluster.leaders(topology).size() == ProxiedCluster.PARTITIONS);
      var expected = new TreeSet<Long>();
      for (long key : Models.createOnEach(client, "rolling", ProxiedCluster.PARTITIONS)) {
        if (key != 0) expected.add(key);
      }
      var handled = new TreeSet<Long>();
      while (!handled.containsAll(expected)) {
        Long key = received.poll(30, TimeUnit.SECONDS);
        assertTrue(key != null, () -> "got " + handled + " of " + expected);
        handled.add(key);
      }
      assertTrue(pushed(cluster) > 0, "they were only handed out on request");
    }
  }

  /// How many jobs brokers have pushed since they were started.
  private static double pushed(ProxiedCluster cluster) {
    return cluster.brokers.stream()
        .flatMap(broker -> broker.page("/metrics").body().lines())
        .filter(line -> line.startsWith("zeebe_broker_jobs_pushed_count_total{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
        .sum();
  }

  private static void awaitStream(SkepProcess gateway) {
    Await.within(PATIENCE)
        .every(100)
        .until(
            "the worker's stream of jobs",
            () ->
                gateway
                    .page("/metrics")
                    .body()
                    .contains("\nzeebe_gateway_job_stream_clients 1.0\n"));
  }
}
