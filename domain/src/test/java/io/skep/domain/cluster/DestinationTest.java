package io.skep.domain.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.Seeds;
import io.skep.domain.cluster.Destination.Any;
import io.skep.domain.cluster.Destination.Fixed;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeDeployment;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.Activation;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class DestinationTest {
  private static final JsonObject NONE = JsonObject.empty();

  @Test
  void shouldSendWhatHasAKeyWhereTheKeyWasMade() {
    Seeds.of(
        1_000,
        random -> {
          // given
          int partition = 1 + random.nextInt(Routing.MAX_PARTITIONS);
          long key = Routing.key(partition, random.nextLong(1L << 51));

          // then
          for (var command : commandsAbout(key)) {
            assertEquals(new Fixed(partition), command.destination(), command::toString);
          }
        });
  }

  private static List<Command> commandsAbout(long key) {
    return List.of(
        new CancelProcessInstance(key),
        new CompleteJob(key, NONE),
        new FailJob(key, 1, 0, "", NONE),
        new ThrowError(key, "code", "", NONE),
        new UpdateJobRetries(key, 1),
        new UpdateJobTimeout(key, 1),
        new YieldJobs(List.of(new Activation(key, 1))),
        new ResolveIncident(key),
        new SetVariables(key, NONE, false));
  }

  @Test
  void shouldDeployOnTheFirstPartition() {
    assertEquals(new Fixed(1), new DeployResources(List.of(), "<default>").destination());
  }

  @Test
  void shouldCreateInstancesAnywhere() {
    assertEquals(
        new Any(),
        new CreateProcessInstance("order", -1, 0, NONE, null, "<default>").destination());
  }

  @Test
  void shouldRefuseWhatIsNotForOnePartition() {
    var commands =
        List.of(
            new ActivateJobs("work", "w", 1, 1, List.of(), List.of(), 1),
            new YieldJobs(List.of()),
            new TriggerDue(),
            new DistributeDeployment(1, List.of()));
    for (var command : commands) {
      assertThrows(IllegalArgumentException.class, () -> command.destination(), command::toString);
    }
  }
}
