package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.client.api.response.ActivatedJob;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A broker that goes down while clients are at work, and comes up with the same data.
@Tag("slow")
@Tag("storage")
class CrashIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  /// `-Dseed=` repeats the moments at which the broker goes down.
  private final long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));

  private static final int ROUNDS = Integer.getInteger("rounds", 4);

  private final SplittableRandom random = new SplittableRandom(seed);

  @TempDir Path directory;

  @Test
  void shouldLoseNothingThatWasAcknowledgedWhenItIsKilledUnderLoad() throws Exception {
    System.out.println("Repeat with -Dseed=" + seed);
    // given
    try (var skep =
            SkepProcess.broker(directory).with("ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT", 3).start();
        var load = new Load(skep).atFullSpeed().start()) {
      for (int round = 0; round < ROUNDS; round++) {
        SkepProcess.pause(random.nextLong(100, 2_000));

        // when
        skep.kill();
        skep.start();

        // then
        awaitNewInstance(load);
      }
      load.check();
    }
  }

  @Test
  void shouldLoseNothingThatWasAcknowledgedWhenItIsStoppedUnderLoad() throws Exception {
    System.out.println("Repeat with -Dseed=" + seed);
    // given
    try (var skep = SkepProcess.broker(directory).start();
        var load = new Load(skep).atFullSpeed().start()) {
      awaitNewInstance(load);
      SkepProcess.pause(random.nextLong(100, 2_000));

      // when
      int exitCode = skep.terminate();

      // then
      assertEquals(0, exitCode, skep::log);
      assertTrue(skep.log().contains("Skep has stopped"), skep::log);
      skep.start();
      awaitNewInstance(load);
      load.check();
    }
  }

  @Test
  void shouldComeUpWithALogThatHoldsAnEndlessExpression() {
    // given
    var model =
        Bpmn.createExecutableProcess("endless")
            .startEvent()
            .serviceTask("first", task -> task.zeebeJobType("first"))
            .scriptTask("count")
            .zeebeExpression("count(for i in 1..100000000 return i)")
            .zeebeResultVariable("count")
            .endEvent()
            .done();
    try (var skep = SkepProcess.broker(directory).withLongRequestTimeout().start()) {
      try (var client = skep.client()) {
        Models.deploy(client, model);
        Models.deploy(client, Models.oneTask("order", "work"));
        Models.create(client, "endless");
        client.newCompleteCommand(job(client, "first")).send().join();
      }

      // when
      skep.kill();
      skep.start();

      // then
      try (var client = skep.client()) {
        Models.create(client, "order");
        client.newCompleteCommand(job(client, "work")).send().join();
      }
    }
  }

  private static ActivatedJob job(ZeebeClient client, String type) {
    var answer = client.newActivateJobsCommand().jobType(type).maxJobsToActivate(1).send().join();
    return answer.getJobs().getFirst();
  }

  /// After a restart, this also waits for the client. It pauses between its attempts to connect,
  /// for up to two thirds of the time that the broker has been down.
  private static void awaitNewInstance(Load load) {
    int count = load.createdCount();
    Await.within(Duration.ofSeconds(60)).until("a new instance", () -> load.createdCount() > count);
  }
}
