package io.skep.partition.jobs;

import static io.skep.partition.replica.SimulatedPartition.TENANT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeCommand.LimitJobType;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.NoMetrics;
import io.skep.port.out.PartitionMetrics.LimitUsage;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JobReporterTest {
  private static final List<LimitUsage> REACHED =
      List.of(new LimitUsage(TENANT, "work", 1, 2, true));

  private final BrokerWorld world = new BrokerWorld(1, 1);
  private SimulatedPartition partition;
  private List<LimitUsage> reported = List.of();

  @BeforeEach
  void reachALimit() {
    world.metrics =
        new NoMetrics() {
          @Override
          public void jobLimits(int partitionId, List<LimitUsage> limits) {
            reported = limits;
          }
        };
    partition = new SimulatedPartition(world, 1, 0);
    partition.elect(0);
    partition.deploy(SimulatedPartition.oneTask());
    partition.run(new LimitJobType(TENANT, "work", new JobLimit(1, 0, 1_000, "", 0, 0)));
    for (int i = 0; i < 3; i++) partition.run(SimulatedPartition.create("order"));
    partition.run(new ActivateJobs("work", "w", 60_000, 3, List.of(), List.of(TENANT), 1_000_000));
  }

  @Test
  void shouldReportALimitUntilItIsRemoved() {
    assertEquals(REACHED, nextReport());

    partition.run(new LimitJobType(TENANT, "work", null));

    assertEquals(List.of(), nextReport());
  }

  @Test
  void shouldReportOnlyAsLeader() {
    assertEquals(REACHED, nextReport());

    partition.stepDown();
    assertEquals(List.of(), nextReport());

    partition.elect(0);
    assertEquals(REACHED, nextReport());
  }

  private List<LimitUsage> nextReport() {
    world.time.pass(JobReporter.DELAY_MS + 1);
    return reported;
  }
}
