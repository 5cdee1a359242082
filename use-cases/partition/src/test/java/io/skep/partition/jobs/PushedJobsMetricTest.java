package io.skep.partition.jobs;

import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.json.JsonObject;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.NoMetrics;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PushedJobsMetricTest {
  private int pushed;

  @ParameterizedTest
  @CsvSource({"0, 0", "7, 1"})
  void shouldCountOnlyTheJobsOfStreams(long streamId, int expected) {
    // given
    var world = new BrokerWorld(2, 1);
    world.metrics =
        new NoMetrics() {
          @Override
          public void pushed(int partitionId, int jobs) {
            pushed += jobs;
          }
        };
    var partition = new SimulatedPartition(world, 1, 0);
    partition.elect(0);
    partition.deploy(oneTask());
    partition.run(SimulatedPartition.create("order"));
    long key = partition.jobs("work").getFirst().key();
    partition.run(new FailJob(key, 1, 0, "", JsonObject.empty()));

    // when
    var answer =
        partition.run(
            new StreamJobs(
                streamId,
                "work",
                "worker",
                60_000,
                List.of(),
                List.of(SimulatedPartition.TENANT),
                1_000_000,
                List.of(key),
                null,
                false));

    // then
    assertEquals(1, assertInstanceOf(JobsActivated.class, answer).jobs().size());
    assertEquals(expected, pushed);
  }
}
