package io.skep.partition.jobs;

import static io.skep.partition.replica.SimulatedPartition.TENANT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeCommand.LimitJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseProcess;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.NoMetrics;
import io.skep.port.out.PartitionMetrics.JobBacklog;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JobBacklogsTest {
  private final BrokerWorld world = new BrokerWorld(1, 1);
  private SimulatedPartition partition;
  private List<JobBacklog> reported = List.of();

  @BeforeEach
  void createAJob() {
    world.metrics =
        new NoMetrics() {
          @Override
          public void jobBacklogs(int partitionId, List<JobBacklog> backlogs) {
            reported = backlogs;
          }
        };
    partition = new SimulatedPartition(world, 1, 0);
    partition.elect(0);
    partition.deploy(SimulatedPartition.oneTask());
    assertEquals(backlog(1, 0), after(SimulatedPartition.create("order")));
  }

  @Test
  void shouldMeasureTheTimeSinceTheLastActivation() {
    assertEquals(backlog(2, JobReporter.DELAY_MS), after(SimulatedPartition.create("order")));
    assertEquals(backlog(1, 0), after(activate(1)));
    assertEquals(List.of(), after(activate(1)));
  }

  @Test
  void shouldExpectNoWorkerForAPausedType() {
    assertEquals(backlog(1, -1), after(new PauseJobType(TENANT, "work", true)));
    assertEquals(backlog(1, 0), after(new PauseJobType(TENANT, "work", false)));
  }

  @Test
  void shouldExpectNoWorkerForAPausedProcess() {
    var process = new ProcessName(TENANT, "order");

    assertEquals(backlog(1, -1), after(new SetProcessPaused(process, true)));
    assertEquals(backlog(1, 0), after(new SetProcessPaused(process, false)));
  }

  @Test
  void shouldExpectNoWorkerWhileTheJobsOfAProcessArePaused() {
    var process = new PausedProcess(TENANT, "order");

    assertEquals(backlog(1, -1), after(new PauseProcess(process, true)));
    assertEquals(backlog(1, 0), after(new PauseProcess(process, false)));
  }

  @Test
  void shouldExpectNoWorkerWhileALimitHoldsJobsBack() {
    partition.run(new LimitJobType(TENANT, "work", new JobLimit(1, 0, 1_000, "", 0, 0)));
    partition.run(SimulatedPartition.create("order"));

    assertEquals(backlog(1, -1), after(activate(2)));
  }

  @Test
  void shouldReportOnlyAsLeader() {
    partition.stepDown();
    assertEquals(List.of(), reported);

    partition.elect(0);
    world.time.pass(JobReporter.DELAY_MS);
    assertEquals(backlog(1, 0), reported);
  }

  private static Command activate(int jobs) {
    return new ActivateJobs("work", "w", 60_000, jobs, List.of(), List.of(TENANT), 1_000_000);
  }

  private static List<JobBacklog> backlog(long waiting, long unservedMs) {
    return List.of(new JobBacklog(TENANT, "work", waiting, unservedMs));
  }

  private List<JobBacklog> after(Command command) {
    partition.run(command);
    world.time.pass(JobReporter.DELAY_MS);
    return reported;
  }
}
