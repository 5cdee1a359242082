package io.skep.domain.engine.process.job.quota;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.process.job.quota.LimitedCluster.TYPE;
import static io.skep.domain.engine.process.job.quota.LimitedCluster.atOnce;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.clock.ClockCommand.ResetTime;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.admin.scale.ScaleCommand.SetPartitionCount;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeCommand.LimitJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseProcess;
import io.skep.domain.engine.process.job.type.JobWaits;
import io.skep.domain.engine.process.job.type.PausedProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// [EngineFixture] checks after each turn that the events and a checkpoint give the same state.
class JobLimitsTest {
  private final LimitedCluster cluster = new LimitedCluster();

  private static String customer(Object id) {
    return "{\"order\":{\"customer\":%s}}".formatted(id);
  }

  private static JobLimit perCustomer(int maxActive, int maxActivePerKey) {
    return new JobLimit(maxActive, 0, 1_000, "order.customer", maxActivePerKey, 0);
  }

  private static List<String> customersOf(List<ActivatedJob> jobs) {
    return jobs.stream().map(job -> job.variables().toString()).sorted().toList();
  }

  @Test
  void shouldHandOutNoMoreAtOnceThanTheLimitOverAllPartitions() {
    cluster.limit(atOnce(4));
    for (int id = 1; id <= 3; id++) cluster.create(id, 3, "{}");

    List<ActivatedJob> jobs = cluster.takeAll();
    cluster.pass(1_000);
    jobs.addAll(cluster.takeAll());
    assertEquals(4, jobs.size());

    cluster.complete(jobs.getFirst());
    assertEquals(1, cluster.takeAll().size());
  }

  @Test
  void shouldFreeTheSlotHoweverAJobLeavesItsWorker() {
    cluster.limit(atOnce(1));
    cluster.create(2, 5, "{}");
    EngineFixture partition = cluster.get(2);
    List<Consumer<ActivatedJob>> endings =
        List.of(
            job -> partition.fail(job, 3, 3_600_000),
            job -> partition.throwError(job, "unknown", "{}"),
            job -> partition.cancel(job.processInstanceKey()),
            job -> partition.process(YieldJobs.of(List.of(job))),
            job -> {
              partition.process(new UpdateJobTimeout(job.key(), 1));
              cluster.pass(1);
            });

    for (Consumer<ActivatedJob> ending : endings) {
      List<ActivatedJob> jobs = cluster.take(2);
      assertEquals(1, jobs.size());
      ending.accept(jobs.getFirst());
    }

    assertEquals(1, cluster.take(2).size());
  }

  @Test
  void shouldKeepTheRateInAnySpanOfItsPeriod() {
    cluster.limit(new JobLimit(0, 3, 10_000, "", 0, 0));
    cluster.create(2, 1, "{}");
    assertEquals(1, cluster.takeAll().size());
    cluster.pass(6_000);
    cluster.create(3, 6, "{}");

    assertEquals(0, cluster.take(1).size());
    int taken = cluster.take(3).size();
    cluster.pass(3_999);
    assertEquals(2, taken + cluster.take(3).size());
    cluster.pass(1);
    assertEquals(1, cluster.take(3).size());
    cluster.pass(5_999);
    assertEquals(0, cluster.take(3).size());
  }

  @Test
  void shouldFreeARateWithinItsPeriodAfterTheTimeWasReset() {
    cluster.limit(new JobLimit(0, 3, 10_000, "", 0, 0));
    cluster.pass(Duration.ofDays(40).toMillis());
    cluster.create(2, 6, "{}");
    assertEquals(3, cluster.take(2).size());

    for (int id = 1; id <= 3; id++) {
      cluster.get(id).setClock(EngineFixture.START_MS);
      cluster.get(id).process(new ResetTime());
    }

    assertEquals(0, cluster.take(2).size());
    cluster.pass(10_000);
    assertEquals(3, cluster.take(2).size());
  }

  @Test
  void shouldCountJobsThatWorkersHadBeforeTheLimitOrALowerOne() {
    cluster.create(2, 3, "{}");
    List<ActivatedJob> before = cluster.take(2);
    cluster.create(1, 3, "{}");
    cluster.get(2).limitFollowUps(2);

    cluster.limit(atOnce(4));
    assertEquals(1, cluster.take(1).size());
    cluster.limit(atOnce(2));
    cluster.complete(before.get(0));
    cluster.complete(before.get(1));
    assertEquals(0, cluster.take(1).size());
    cluster.complete(before.get(2));
    assertEquals(1, cluster.take(1).size());

    cluster.limit(null);
    assertEquals(1, cluster.take(1).size());
  }

  @Test
  void shouldPassOverTheJobsOfAKeyAtItsLimit() {
    cluster.create(2, 4, customer(7));
    cluster.limit(perCustomer(0, 2));
    cluster.create(3, 2, customer("\"7\""));
    cluster.create(2, 1, customer(8));
    cluster.create(3, 3, "{}");

    assertEquals(
        List.of(customer(7), customer(7), customer(8), "{}", "{}"), customersOf(cluster.takeAll()));
  }

  @Test
  void shouldLetKeysTakeTurns() {
    cluster.limit(perCustomer(1, 0));
    cluster.create(1, 5, customer(1));
    cluster.create(1, 1, customer(2));
    cluster.create(1, 1, customer(3));

    var jobs = new ArrayList<ActivatedJob>();
    for (int i = 0; i < 3; i++) {
      jobs.addAll(cluster.take(1));
      cluster.complete(jobs.getLast());
    }

    assertEquals(List.of(customer(1), customer(2), customer(3)), customersOf(jobs));
  }

  @Test
  void shouldFollowJobsThroughSuspensionAndMigration() {
    long target = cluster.deploy("other");
    cluster.limit(perCustomer(0, 1));
    EngineFixture partition = cluster.get(2);
    long first = partition.create("order", customer(1));
    long second = partition.create("order", customer(1));
    ActivatedJob job = cluster.take(2).getFirst();

    for (long instance : List.of(first, second))
      partition.process(
          new MigrateProcessInstance(instance, target, List.of(new Mapping(TYPE, TYPE))));
    partition.process(new SuspendProcessInstance(first));
    assertEquals(List.of(), cluster.take(2));
    partition.process(new ResumeProcessInstance(first));
    partition.process(new SuspendProcessInstance(second));
    cluster.complete(job);
    assertEquals(List.of(), cluster.take(2));
    partition.process(new ResumeProcessInstance(second));

    assertEquals("other", cluster.take(2).getFirst().bpmnProcessId());
  }

  @Test
  void shouldKeepTheSlotsOfASilentPartitionUntilItsJobsHaveTimedOut() {
    cluster.limit(atOnce(1));
    cluster.create(2, 2, "{}");
    cluster.create(1, 1, "{}");
    assertEquals(1, cluster.take(2).size());

    // when: no mail goes, and workers have their jobs for five minutes
    EngineFixture first = cluster.get(1);
    assertEquals(List.of(), first.activate(TYPE, 1));
    first.pass(Duration.ofSeconds(329));
    assertEquals(List.of(), first.activate(TYPE, 1));
    first.pass(Duration.ofSeconds(1));
    cluster.get(2).pass(Duration.ofSeconds(330));

    // then
    assertEquals(1, first.activate(TYPE, 1).size());
    assertEquals(List.of(), cluster.get(2).activate(TYPE, 1));
    assertEquals(List.of(), cluster.take(2));
  }

  @Test
  void shouldApplyOnAnAddedPartitionAndKeepWorkingAfterItsRemoval() {
    cluster.limit(atOnce(1));
    EngineFixture added = cluster.partitions.add();
    cluster.set(new SetPartitionCount(4));
    cluster.deploy("order2");
    added.create("order2");
    added.create("order2");
    cluster.create(1, 1, "{}");

    assertEquals(1, cluster.take(4).size());

    cluster.partitions.removeLast();
    cluster.set(new SetPartitionCount(3));
    assertEquals(1, cluster.take(1).size());
  }

  @Test
  void shouldHaveNothingToDoOnceTheJobsAreDoneAndForgetAllInAPurge() {
    cluster.limit(new JobLimit(2, 5, 1_000, "order.customer", 1, 5));
    for (int id = 1; id <= 3; id++) {
      cluster.create(id, 1, customer(id));
      cluster.pass(1_000);
      cluster.take(id).forEach(cluster::complete);
    }

    for (int i = 0; i < 3; i++) cluster.pass(5_000);

    cluster.partitions.assertNothingLeft();
    cluster.get(1).process(new PurgePartition(List.of()));
    assertTrue(cluster.get(1).state().isEmpty());
    assertTrue(cluster.get(1).state().quotas().isEmpty());
  }

  @Test
  void shouldLeaveOtherTenantsAloneAndRefuseWhatIsNoLimit() {
    cluster.set(new LimitJobType("other", TYPE, atOnce(1)));
    cluster.set(new PauseJobType("other", TYPE, true));
    cluster.create(2, 3, "{}");

    assertEquals(3, cluster.take(2).size());
    for (JobLimit bad :
        List.of(
            atOnce(0),
            atOnce(-1),
            atOnce(1_000_001),
            new JobLimit(0, 1, 9, "", 0, 0),
            new JobLimit(1, 0, 1_000, "", 1, 0),
            new JobLimit(1, 0, 1_000, "=a", 0, 0),
            new JobLimit(1, 0, 1_000, "a..b", 0, 0)))
      assertRejected(
          Reason.INVALID_ARGUMENT, cluster.set(new LimitJobType(TENANT, TYPE, bad)).answer());
  }

  @Test
  void shouldHoldBackAPausedTypeFromPollsAndStreams() {
    cluster.create(2, 2, "{}");
    long offered = cluster.get(2).state().jobs().nextActivatable(List.of(TYPE)).key();
    var stream =
        new StreamJobs(1, TYPE, "w", 1_000, List.of(), List.of(), 1 << 20, List.of(), null, false);

    cluster.set(new PauseJobType(TENANT, TYPE, true));
    assertEquals(List.of(), cluster.take(2));
    assertEquals(0, pushed(stream.withJobs(List.of(offered))));
    assertEquals(0, pushed(stream));
    assertFalse(JobWaits.isWorthAsking(TYPE, cluster.get(2).state()));

    var announced = new ArrayList<String>();
    cluster.get(2).onStep(step -> announced.addAll(step.availableJobTypes()));
    cluster.set(new PauseJobType(TENANT, TYPE, false));
    assertEquals(List.of(TYPE), announced);
    assertEquals(2, pushed(stream));
  }

  private int pushed(StreamJobs request) {
    return ((Answer.JobsActivated) cluster.get(2).process(request).answer()).jobs().size();
  }

  @Test
  void shouldHoldBackOnlyTheJobsOfAPausedProcess() {
    cluster.deploy("other");
    var order = new PausedProcess(TENANT, "order");
    cluster.set(new PauseProcess(order, true));
    cluster.create(2, 1, "{}");
    cluster.get(2).create("other");

    assertEquals(
        List.of("other"), cluster.take(2).stream().map(ActivatedJob::bpmnProcessId).toList());
    cluster.limit(perCustomer(5, 0));
    assertEquals(List.of(), cluster.take(2));

    var announced = new ArrayList<String>();
    cluster.get(2).onStep(step -> announced.addAll(step.availableJobTypes()));
    cluster.set(new PauseProcess(order, false));
    assertEquals(List.of(TYPE), announced);
    assertEquals(1, cluster.take(2).size());
    assertRejected(
        Reason.NOT_FOUND,
        cluster.set(new PauseProcess(new PausedProcess(TENANT, "none"), true)).answer());
  }
}
