package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.client.api.command.ClientStatusException;
import io.camunda.zeebe.client.api.response.ActivatedJob;
import io.grpc.Status;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A broker with so many waiting instances or messages that what finds them takes nearly all of its
/// heap.
@Tag("slow")
@Tag("heap")
class FullHeapIT {
  // Without ClusterSpec: it exhausts or breaks the disk or the heap of a process.

  private static final String PROCESS = "full-create";

  /// Is full with about 90,000 instances or 180,000 messages.
  private static final int HEAP_MB = 40;

  /// How long it may take to fill the heap, also beside other tests.
  private static final long MOST_NANOS = 420_000_000_000L;

  private static final Pattern ONLY_HEAP_FAILS =
      Pattern.compile("\"missing\":\\[\"heap: [^\"]*\"]");

  @TempDir Path directory;

  @Test
  void shouldBeginNothingNewAndStartAgainWithAllOfIt() {
    // given
    try (var skep =
            SkepProcess.broker(directory)
                .with("JAVA_OPTS", "-Xmx%dm".formatted(HEAP_MB))
                .with("SKEP_BROKER_STATE_RESIDENTINSTANCES", 1_000)
                .withLongRequestTimeout()
                .start();
        var bench = bench(skep)) {

      // when
      bench.launch();

      // then
      awaitRefusal(skep);
      assertHealthy(skep);

      // when
      bench.terminate();
      skep.kill();
      skep.start();

      // then
      try (ZeebeClient client = skep.client()) {
        for (int i = 0; i < 20; i++) {
          List<ActivatedJob> jobs = jobs(client);
          assertEquals(500, jobs.size());
          jobs.stream()
              .map(client::newCompleteCommand)
              .map(c -> c.send())
              .toList()
              .forEach(f -> f.join());
        }
      }
      assertTrue(skep.isAlive());
    }
  }

  @Test
  void shouldTakeNoMoreMessagesThanItCanKeep() throws InterruptedException {
    // given
    try (var skep =
        SkepProcess.broker(directory)
            .with("JAVA_OPTS", "-Xmx%dm".formatted(HEAP_MB))
            .with("SKEP_BROKER_STATE_RESIDENTINSTANCES", 1_000)
            .start()) {

      // when
      long taken = publishUntilRefused(skep);

      // then: all of them are there after a start, so that there is room for few more
      skep.kill();
      skep.start();
      long more = publishUntilRefused(skep);
      assertTrue(more < taken / 2, () -> "%d messages, then %d more".formatted(taken, more));
      assertHealthy(skep);
    }
  }

  /// The broker stays ready and live. Only the check `heap` may fail.
  private static void assertHealthy(SkepProcess skep) {
    for (String probe : List.of("/ready", "/actuator/health/liveness"))
      assertEquals(200, skep.page(probe).statusCode(), skep::log);
    var health = skep.page("/health");
    boolean isOnlyHeap = ONLY_HEAP_FAILS.matcher(health.body()).find();
    assertTrue(health.statusCode() == 200 || isOnlyHeap, () -> health.body() + "\n" + skep.log());
  }

  /// Publishes messages that nobody waits for and that are kept for an hour.
  ///
  /// @return how many were accepted, apart from those still in flight
  private static long publishUntilRefused(SkepProcess skep) throws InterruptedException {
    long deadline = System.nanoTime() + MOST_NANOS;
    var inFlight = new Semaphore(128);
    var refused = new AtomicBoolean();
    var accepted = new AtomicLong();
    try (ZeebeClient client = skep.client()) {
      // Not polling: it fills the broker as fast as it accepts requests.
      for (long count = 0; !refused.get(); count++) {
        assertTrue(System.nanoTime() < deadline, skep::log);
        inFlight.acquire();
        client
            .newPublishMessageCommand()
            .messageName("paid")
            .correlationKey("order-" + count)
            .timeToLive(Duration.ofHours(1))
            .send()
            .whenComplete(
                (_, e) -> {
                  if (e == null) accepted.incrementAndGet();
                  else if (e.toString().contains("rejects messages")) refused.set(true);
                  inFlight.release();
                });
      }
      return accepted.get();
    }
  }

  private SkepProcess bench(SkepProcess skep) {
    return SkepProcess.of(directory.resolve("bench"), "bench")
        .withArgument("--address=127.0.0.1:" + skep.ports.gateway())
        .withArgument("--scenario=create")
        .withArgument("--process=full")
        .withArgument("--duration=600");
  }

  private static void awaitRefusal(SkepProcess skep) {
    String reason = "holds it because it grows while the heap is short";
    try (ZeebeClient client = skep.client()) {
      Await.within(Duration.ofNanos(MOST_NANOS))
          .every(50)
          .until(() -> refusal(client).contains(reason), skep::log);
    }
  }

  /// Why it refuses to create an instance, empty if it does not.
  private static String refusal(ZeebeClient client) {
    try {
      Models.create(client, PROCESS);
      return "";
    } catch (ClientStatusException e) {
      // Not found as long as nothing is deployed, and too much to do at times.
      if (!List.of(Status.Code.NOT_FOUND, Status.Code.RESOURCE_EXHAUSTED)
          .contains(e.getStatusCode())) throw e;
      return e.getMessage();
    }
  }

  private static List<ActivatedJob> jobs(ZeebeClient client) {
    return client
        .newActivateJobsCommand()
        .jobType(PROCESS)
        .maxJobsToActivate(500)
        .send()
        .join()
        .getJobs();
  }
}
