package io.skep.partition.leader;

import static io.skep.partition.replica.SimulatedPartition.TENANT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.FakeDecisions;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackToVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.json.JsonObject;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.NoMetrics;
import io.skep.port.out.PartitionMetrics.RolloutState;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RolloutReporterTest {
  private static final List<RolloutState> STOPPED =
      List.of(new RolloutState(TENANT, "order", 2, 0, true));

  private final BrokerWorld world = new BrokerWorld(1, 1);
  private SimulatedPartition partition;
  private List<RolloutState> reported = List.of();

  @BeforeEach
  void startARollout() {
    world.metrics =
        new NoMetrics() {
          @Override
          public void rollouts(List<RolloutState> rollouts) {
            reported = rollouts;
          }
        };
    partition = SimulatedPartition.alone(world);
    partition.deploy(SimulatedPartition.oneTask());
    var files = partition.deployment(SimulatedPartition.oneTask("order", "other")).resources();
    partition.run(new DeployResources(files, TENANT, true));
    var guard = new RolloutGuard(0, 1);
    partition.run(new RollOutVersion(TENANT, "order", 0, 0, 10_000, "", false, guard, false));
  }

  private void raiseAnIncident() {
    partition.run(SimulatedPartition.create("order"));
    long jobKey = partition.jobs("other").getFirst().key();
    Answer answer = partition.run(new FailJob(jobKey, 0, 0, "broken", JsonObject.empty()));
    assertEquals(Answer.Done.class, answer.getClass());
  }

  @Test
  void shouldReportARolloutUntilTheRollbackIsConfirmed() {
    assertEquals(List.of(new RolloutState(TENANT, "order", 2, 1, false)), reported);

    raiseAnIncident();
    assertEquals(STOPPED, reported);

    partition.run(new RollBackToVersion(TENANT, "order", 0, 0));
    assertEquals(List.of(), reported);
  }

  @Test
  void shouldReportAReleaseOfADecisionAlone() {
    // given
    partition.run(new RollBackToVersion(TENANT, "order", 0, 0));
    Resource rules = world.resources.file("rules.dmn", FakeDecisions.decisions("rules", "rate"));
    partition.run(new DeployResources(List.of(rules), TENANT));
    Resource next = world.resources.file("rules.dmn", FakeDecisions.tagged("rules", "2", "rate"));
    var staged =
        (Answer.ResourcesDeployed)
            partition.run(new DeployResources(List.of(next), TENANT, true, List.of(), true, false));

    // when
    partition.run(new RollOutRelease(staged.deploymentKey(), 500, "", false, null, false));

    // then
    String name = "release " + staged.deploymentKey();
    assertEquals(List.of(new RolloutState(TENANT, name, 0, 0.05, false)), reported);
  }

  @Test
  void shouldReportOnlyAsLeader() {
    raiseAnIncident();

    partition.stepDown();
    assertEquals(List.of(), reported);

    partition.elect(0);
    assertEquals(STOPPED, reported);
  }
}
