package io.skep.partition.jobs;

import static io.skep.partition.replica.SimulatedPartition.TENANT;
import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeCommand.LimitJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseProcess;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.domain.json.JsonObject;
import io.skep.partition.log.Asker;
import io.skep.partition.log.FakeSession;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which worker gets a job after a timeout, under a limit, and after a migration.
class WorkerTurnsTest {
  private static final long TIMEOUT_MS = 3_000;

  private final BrokerWorld world = new BrokerWorld(1, 1);
  private final SimulatedPartition partition = new SimulatedPartition(world, 1, 0);
  private final List<Worker> workers = new ArrayList<>();

  /// The names of the workers that got jobs, in order.
  private final List<String> receivers = new ArrayList<>();

  private final List<ActivatedJob> jobs = new ArrayList<>();

  @BeforeEach
  void deploy() {
    partition.elect(0);
    partition.deploy(oneTask());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldLeaveATimedOutJobToAPoll(boolean isLimited) {
    if (isLimited) limitToOne();
    stream("hung", false);
    createJobs(1);
    poll();

    pass(TIMEOUT_MS);

    assertEquals(List.of("hung", "poll"), receivers);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldPushATimedOutJobToAnotherWorker(boolean withLease) {
    stream("hung", false);
    stream("sound", withLease);
    createJobs(2);
    complete(jobs.get(1));

    pass(TIMEOUT_MS);

    assertEquals(List.of("hung", "sound", "sound"), receivers);
  }

  @Test
  void shouldPushATimedOutJobToTheSameWorkerIfThereIsNoOther() {
    stream("only", false);
    createJobs(1);

    pass(TIMEOUT_MS);
    assertEquals(1, receivers.size());
    pass(TimedOutJobs.HOLD_MS);

    assertEquals(List.of("only", "only"), receivers);
  }

  @Test
  void shouldNotLeaveAJobToAHungPollThatHasTheNameOfTheStream() {
    createJobs(1);
    poll();
    stream(jobs.getFirst().worker(), false);

    for (int i = 0; i < 2; i++) pass(TIMEOUT_MS);

    assertEquals(List.of("poll", "poll", jobs.getFirst().worker()), receivers);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldLetStreamsTakeTurnsUnderALimit(boolean withLease) {
    limitToOne();
    stream("a", false);
    stream("b", withLease);
    createJobs(6);

    completeJobs(6);

    assertEquals(List.of("a", "b", "a", "b", "a", "b"), receivers);
  }

  @Test
  void shouldLetStreamsAndPollsTakeTurnsUnderALimit() {
    limitToOne();
    stream("a", false);
    createJobs(6);
    poll();

    completeJobs(6);

    assertEquals(List.of("a", "poll", "a", "poll", "a", "poll"), receivers);
  }

  @Test
  void shouldWaitOnlyOnceForAPollThatHasGone() {
    limitToOne();
    stream("a", false);
    createJobs(3);
    workers.remove(poll());

    completeJobs(1);
    assertEquals(1, receivers.size());
    pass(LimitTurns.HEAD_START_MS);
    completeJobs(1);

    assertEquals(List.of("a", "a", "a"), receivers);
  }

  @Test
  void shouldPushAJobThatIsMigratedOutOfAPausedProcess() {
    var deployed =
        (Answer.ResourcesDeployed) partition.run(partition.deployment(oneTask("refund", "work")));
    partition.run(new PauseProcess(new PausedProcess(TENANT, "order"), true));
    stream("a", false);
    var created = (Answer.InstanceCreated) partition.run(SimulatedPartition.create("order"));
    settle();
    assertEquals(List.of(), receivers);

    partition.run(
        new MigrateProcessInstance(
            created.processInstanceKey(),
            deployed.processes().getFirst().key(),
            List.of(new Mapping("work", "work"))));
    settle();

    assertEquals(List.of("a"), receivers);
  }

  private void limitToOne() {
    partition.run(new LimitJobType(TENANT, "work", new JobLimit(1, 0, 1_000, "", 0, 0)));
  }

  private void createJobs(int count) {
    for (int i = 0; i < count; i++) {
      partition.run(SimulatedPartition.create("order"));
      settle();
    }
  }

  private void completeJobs(int count) {
    for (int i = 0; i < count; i++) {
      complete(jobs.getLast());
      settle();
    }
  }

  private void complete(ActivatedJob job) {
    partition.run(new CompleteJob(job.key(), JsonObject.empty(), null, job.leaseToken(), ""));
  }

  private void pass(long ms) {
    world.time.pass(ms);
    settle();
  }

  private void settle() {
    for (int i = 0; i < 5; i++) {
      partition.log.settle();
      workers.forEach(Worker::receive);
    }
  }

  private void stream(String name, boolean withLease) {
    var request =
        new StreamJobs(
            1,
            "work",
            name,
            TIMEOUT_MS,
            List.of(),
            List.of(TENANT),
            1_000_000,
            List.of(),
            null,
            withLease);
    workers.add(new Worker(name, request));
    settle();
  }

  private Worker poll() {
    var request =
        new ActivateJobs("work", "poller", TIMEOUT_MS, 1, List.of(), List.of(TENANT), 1_000_000);
    var worker = new Worker("poll", request);
    workers.add(worker);
    settle();
    return worker;
  }

  /// Behaves like a gateway: repeats its request after jobs, or when it is notified.
  private final class Worker {
    private final FakeSession session = new FakeSession();
    private final String name;
    private final Command request;
    private Asker asker;

    Worker(String name, Command request) {
      this.name = name;
      this.request = request;
      asker = partition.submit(0, request, session);
    }

    void receive() {
      if (!asker.isTold()) return;
      List<ActivatedJob> received = ((JobsActivated) asker.answer()).jobs();
      if (received.isEmpty() && session.news.isEmpty()) return;
      received.forEach(_ -> receivers.add(name));
      jobs.addAll(received);
      session.news.clear();
      asker = partition.submit(0, request, session);
    }
  }
}
