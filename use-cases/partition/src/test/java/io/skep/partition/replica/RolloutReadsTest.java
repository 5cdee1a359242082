package io.skep.partition.replica;

import static io.skep.partition.replica.SimulatedPartition.TENANT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.json.JsonObject;
import io.skep.domain.protocol.PartitionQuery.ReadReleases;
import io.skep.domain.protocol.PartitionQuery.ReadRollouts;
import io.skep.domain.protocol.QueryResult.ReleasesRead;
import io.skep.domain.protocol.QueryResult.RolloutsRead;
import io.skep.partition.log.Asker;
import io.skep.port.out.Reply;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Partition 2 gets the messages of partition 1 only when a test delivers them.
class RolloutReadsTest {
  enum Kind {
    PROCESS,
    ALL_PROCESSES,
    RELEASE,
    ALL_RELEASES
  }

  private record Status(Rollout rollout, List<String> warnings) {}

  private final BrokerWorld world = new BrokerWorld(1, 2);
  private final SimulatedPartition first = new SimulatedPartition(world, 1, 0);
  private final SimulatedPartition second = new SimulatedPartition(world, 2, 0);
  private long deploymentKey;

  @BeforeEach
  void startARollout() {
    first.elect(0);
    second.elect(0);
    change(first.deployment(SimulatedPartition.oneTask()));
    var files = first.deployment(SimulatedPartition.oneTask("order", "other")).resources();
    var staged = (Answer.ResourcesDeployed) change(new DeployResources(files, TENANT, true));
    deploymentKey = staged.deploymentKey();
    var guard = new RolloutGuard(0, 1);
    change(new RollOutVersion(TENANT, "order", 0, 0, Rollout.ALL, "", false, guard, false));
  }

  private Answer change(Command command) {
    Asker asker = first.submit(command);
    deliver();
    return asker.answer();
  }

  private void deliver() {
    pass(0);
    while (!world.sent.sent.isEmpty()) {
      var next = world.sent.sent.removeFirst();
      (next.partitionId() == 1 ? first : second).submit(0, next.request(), null, next.listener());
      pass(0);
    }
  }

  private void pass(long ms) {
    world.time.pass(ms);
    second.log.settle();
    first.log.settle();
  }

  private void triggerTheGuard() {
    first.run(SimulatedPartition.create("order"));
    long jobKey = first.jobs("other").getFirst().key();
    first.run(new FailJob(jobKey, 0, 0, "broken", JsonObject.empty()));
  }

  private int versionStartedOnSecond() {
    return ((Answer.InstanceCreated) second.run(SimulatedPartition.create("order"))).version();
  }

  private Asker ask(Kind kind) {
    Asker asker =
        first.submit(
            switch (kind) {
              case PROCESS -> new ReadRollouts(List.of(TENANT), "order", true);
              case ALL_PROCESSES -> new ReadRollouts(List.of(), "", false);
              case RELEASE -> new ReadReleases(List.of(), deploymentKey);
              case ALL_RELEASES -> new ReadReleases(List.of(), -1);
            });
    pass(0);
    return asker;
  }

  private static Status statusOf(Asker asker) {
    if (asker.response() instanceof RolloutsRead(var processes))
      return new Status(processes.getFirst().rollout(), processes.getFirst().warnings());
    var release = ((ReleasesRead) asker.response()).releases().getFirst();
    return new Status(release.rollout(), release.warnings());
  }

  @ParameterizedTest
  @EnumSource
  void shouldShowAStopOnlyOnceAllPartitionsHaveIt(Kind kind) {
    // given
    triggerTheGuard();

    // when
    Asker asker = ask(kind);
    pass(1_000);

    // then
    assertEquals(2, versionStartedOnSecond());
    assertTrue(asker.isWaiting(), "shows the stop while partition 2 starts the candidate");

    // when
    deliver();
    pass(50);

    // then
    assertFalse(statusOf(asker).rollout().isRunning());
    assertEquals(List.of(), statusOf(asker).warnings());
    assertEquals(1, versionStartedOnSecond());
  }

  @ParameterizedTest
  @EnumSource(names = {"PROCESS", "ALL_PROCESSES", "RELEASE"})
  void shouldShowAStopWithAWarningWhileAPartitionStaysUnreachable(Kind kind) {
    // given
    triggerTheGuard();
    pass(3_000);
    Asker early = ask(kind);

    // when
    pass(2_000);

    // then
    for (Asker asker : List.of(early, ask(kind))) {
      assertFalse(statusOf(asker).rollout().isRunning());
      String warnings = statusOf(asker).warnings().toString();
      assertTrue(warnings.contains("may still start instances of the stopped version"), warnings);
    }

    // when
    deliver();

    // then
    assertEquals(List.of(), statusOf(ask(kind)).warnings());
  }

  @Test
  void shouldShowARunningRolloutAtOnceWhileAChangeIsUnderWay() {
    first.submit(new RollOutVersion(TENANT, "order", 0, 0, 500, "", false, null, true));
    pass(0);

    Status status = statusOf(ask(Kind.PROCESS));

    assertEquals(500, status.rollout().share());
    assertEquals(List.of(), status.warnings());
  }

  @Test
  void shouldRefuseAWaitingRequestAfterLosingTheLeadership() {
    // given
    triggerTheGuard();
    Asker asker = ask(Kind.PROCESS);

    // when
    first.stepDown();
    pass(50);

    // then
    assertEquals(Reply.Reason.NOT_LEADER, asker.refusal());
  }
}
