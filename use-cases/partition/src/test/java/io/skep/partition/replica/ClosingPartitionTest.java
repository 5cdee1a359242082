package io.skep.partition.replica;

import static io.skep.partition.replica.SimulatedPartition.activate;
import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ChangeStep;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Answer.InstanceCreated;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.port.out.Reply;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What a partition that is about to be deleted does with commands of a gateway that lags.
class ClosingPartitionTest {
  private final SimulatedPartition partition = SimulatedPartition.alone(new BrokerWorld(1, 1));

  @BeforeEach
  void start() {
    partition.deploy(oneTask("order", "pack"));
    partition.run(SimulatedPartition.create("order"));
  }

  private static ClusterLayout at(Operation operation) {
    return ClusterLayout.first(1, PartitionDistribution.roundRobin(1, 1, 1))
        .begin(List.of(new ChangeStep(operation, 1, -1, List.of())), 0);
  }

  @ParameterizedTest
  @EnumSource(names = {"PARTITION_DRAIN", "PARTITION_RETIRE", "PARTITION_DELETE"})
  void shouldRefuseNewInstancesButKeepRunningExistingOnes(Operation operation) {
    // when
    partition.replica(0).follow(at(operation));

    // then
    assertEquals(
        Reply.Reason.NOT_LEADER, partition.submit(SimulatedPartition.create("order")).refusal());
    var activated = assertInstanceOf(JobsActivated.class, partition.run(activate("pack")));
    assertEquals(1, activated.jobs().size());
  }

  @Test
  void shouldAcceptInstancesAgainOnceTheChangeIsCancelled() {
    // given
    ClusterLayout draining = at(Operation.PARTITION_DRAIN);
    partition.replica(0).follow(draining);

    // when
    partition.replica(0).follow(draining.cancel(1));

    // then
    assertInstanceOf(InstanceCreated.class, partition.run(SimulatedPartition.create("order")));
  }
}
