package io.skep.partition.jobs;

import static io.skep.partition.replica.SimulatedPartition.TENANT;
import static io.skep.partition.replica.SimulatedPartition.complete;
import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.EndJobStream;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeCommand.LimitJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseProcess;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.domain.json.JsonObject;
import io.skep.partition.log.Asker;
import io.skep.partition.log.FakeSession;
import io.skep.partition.log.Pending;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Streams get the jobs that became available while no stream could take them.
class MissedJobsTest {
  private static final long TIMEOUT_MS = 60_000;

  private final BrokerWorld world = new BrokerWorld(2, 1);
  private final SimulatedPartition partition = new SimulatedPartition(world, 1, 0, 1);
  private final List<Worker> workers = new ArrayList<>();

  @BeforeEach
  void deploy() {
    partition.elect(0);
    partition.deploy(oneTask());
    assertEquals(List.of(), poll("a", 10));
  }

  @AfterEach
  void compareReplicas() {
    partition.assertReplicasAgree();
  }

  /// The Node SDK opens its stream first, but on a new channel, so the poll is sent earlier.
  @Test
  void shouldPushAJobThatIsCreatedBetweenAnEmptyPollAndTheStream() {
    createJobs(1);

    assertEquals(1, stream("a").jobs.size());
  }

  @Test
  void shouldPushAJobThatIsCreatedAfterAPollHasEmptiedTheQueue() {
    createJobs(2);
    assertEquals(2, poll("b", 3).size());
    createJobs(1);

    assertEquals(1, stream("b").jobs.size());
  }

  @Test
  void shouldLeaveEarlierJobsToPollsIfTheWorkerHasNotPolled() {
    createJobs(1);

    Worker worker = stream("b");
    createJobs(1);
    pass(10_000);

    assertEquals(1, worker.jobs.size());
    assertEquals(1, poll("b", 10).size());
  }

  @Test
  void shouldLeaveEarlierJobsToPollsIfTheLastPollWasFull() {
    createJobs(2);
    assertEquals(1, poll("a", 1).size());

    assertEquals(List.of(), stream("a").jobs);
  }

  @Test
  void shouldLeaveJobsToPollsThatWereCreatedAfterTheWorkerClosedItsStream() {
    end(stream("a"));
    createJobs(1);

    assertEquals(List.of(), stream("a").jobs);
  }

  @Test
  void shouldPushJobsThatWereCreatedWhileTheGatewayWasDown() {
    partition.replica(0).forget(stream("b").session);
    createJobs(3);
    pass(600_000);

    assertEquals(3, stream("b").jobs.size());
  }

  @Test
  void shouldPushJobsThatWereCreatedAfterASlowStreamWasDropped() {
    Worker worker = stream("a");
    worker.isReading = false;
    createJobs(1);
    pass(6_000);
    createJobs(2);

    worker.isReading = true;
    settle();

    assertEquals(3, worker.jobs.size());
  }

  @Test
  void shouldPushAJobThatWasGivenBackAfterADelay() {
    Worker gone = stream("gone");
    createJobs(1);
    Worker other = stream("other");
    end(gone);

    partition.run(YieldJobs.of(gone.jobs));
    settle();
    assertEquals(List.of(), other.jobs);
    pass(1_000);

    assertEquals(keys(gone.jobs), keys(other.jobs));
  }

  @Test
  void shouldNotRepeatJobsAtOnceThatTheGatewayCannotDeliver() {
    createJobs(100);
    Worker worker = stream("a");

    partition.run(YieldJobs.of(worker.jobs));
    settle();

    assertEquals(64, worker.jobs.size());
  }

  @Test
  void shouldPushJobsThatWereKeptForAStreamWithOtherPermissions() {
    poll("other", 1);
    Worker stalled = stream("stalled", OnlyProcesses.of(List.of("order")));
    stalled.isReading = false;
    createJobs(3);
    Worker other = stream("other");
    assertEquals(2, other.jobs.size());
    other.isReading = false;
    createJobs(5);
    other.isReading = true;

    end(stalled);
    pass(1_000);

    assertEquals(7, other.jobs.size());
  }

  @Test
  void shouldPushABacklogOnlyAsFastAsTheWorkerFinishesIt() {
    createJobs(200);

    Worker worker = stream("a");
    pass(TIMEOUT_MS - 1_000);
    assertEquals(64, worker.jobs.size());

    for (int i = 0; i < 200; i++) {
      partition.run(complete(worker.jobs.get(i)));
      settle();
      assertEquals(Math.min(200, 64 + (i + 1) / 32 * 32), worker.jobs.size());
    }
    assertEquals(keys(worker.jobs).stream().sorted().distinct().toList(), keys(worker.jobs));
  }

  @Test
  void shouldCountFailedAndCanceledJobsAsFinished() {
    createJobs(100);
    Worker worker = stream("a");

    for (ActivatedJob job : List.copyOf(worker.jobs.subList(0, 16)))
      partition.run(new FailJob(job.key(), 0, 0, "", JsonObject.empty()));
    for (ActivatedJob job : List.copyOf(worker.jobs.subList(16, 32)))
      partition.run(new CancelProcessInstance(job.processInstanceKey()));
    settle();

    assertEquals(96, worker.jobs.size());
  }

  @Test
  void shouldShareABacklogWithOtherStreamsAndPolls() {
    createJobs(130);

    Worker first = stream("a");
    Worker second = stream("b");

    assertEquals(64, first.jobs.size());
    assertEquals(64, second.jobs.size());
    assertEquals(2, partition.jobs("work").size());
  }

  @Test
  void shouldPushNewJobsWhileABacklogWaits() {
    partition.deploy(oneTask("refund", "work"));
    createJobs(100);
    Worker worker = stream("a");

    partition.run(SimulatedPartition.create("refund"));
    settle();

    assertEquals(65, worker.jobs.size());
    assertEquals("refund", worker.jobs.getLast().bpmnProcessId());
  }

  @Test
  void shouldPushOnlyJobsThatTheStreamMayTake() {
    partition.deploy(oneTask("refund", "work"));
    partition.deploy(oneTask("paused", "work"));
    partition.run(new PauseProcess(new PausedProcess(TENANT, "paused"), true));
    poll("limited", 1);
    for (String process : List.of("order", "paused", "refund"))
      partition.run(SimulatedPartition.create(process));

    Worker foreign = stream("foreign", "other-tenant", null);
    Worker limited = stream("limited", OnlyProcesses.of(List.of("paused", "refund")));

    assertEquals(List.of(), foreign.jobs);
    assertEquals(
        List.of("refund"), limited.jobs.stream().map(ActivatedJob::bpmnProcessId).toList());
  }

  @Test
  void shouldKeepTheLimitOfAJobType() {
    partition.run(new LimitJobType(TENANT, "work", new JobLimit(2, 0, 1_000, "", 0, 0)));
    createJobs(5);

    assertEquals(2, stream("a").jobs.size());
  }

  @Test
  void shouldLookForMissedJobsOnlyOnce() {
    Worker worker = stream("a");
    long entries = partition.log.committedIndex();

    stream("b");
    pass(10_000);

    assertEquals(entries, partition.log.committedIndex());
    assertEquals(List.of(), worker.jobs);
  }

  @Test
  void shouldLeaveMissedJobsToPollsWhileTheirInstancesDoNotFitInMemory() {
    var fits = new AtomicBoolean();
    var submitted = new ArrayList<Pending>();
    var streams =
        new JobStreams(
            world.codec, world.time, world.time, submitted::add, _ -> {}, _ -> {}, _ -> fits.get());
    streams.lead();
    streams.polled(pollOf("a", 1), true);
    StreamJobs request = request("a", TENANT, null);
    var pending = new Pending(request, new byte[0], new FakeSession(), new Asker(), false, 0);

    streams.await(pending);
    assertEquals(List.of(), submitted);
    fits.set(true);
    streams.dispatch("work");

    assertEquals(List.of(request), submitted.stream().map(Pending::command).toList());
  }

  private List<ActivatedJob> poll(String worker, int maxJobs) {
    Asker poll = partition.submit(0, pollOf(worker, maxJobs), new FakeSession());
    partition.log.settle();
    return ((JobsActivated) poll.answer()).jobs();
  }

  private static ActivateJobs pollOf(String worker, int maxJobs) {
    return new ActivateJobs(
        "work", worker, TIMEOUT_MS, maxJobs, List.of(), List.of(TENANT), 1_000_000);
  }

  private void createJobs(int count) {
    for (int i = 0; i < count; i++) {
      partition.run(SimulatedPartition.create("order"));
      settle();
    }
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

  private Worker stream(String name) {
    return stream(name, null);
  }

  private Worker stream(String name, OnlyProcesses processes) {
    return stream(name, TENANT, processes);
  }

  private Worker stream(String name, String tenantId, OnlyProcesses processes) {
    var worker = new Worker(request(name, tenantId, processes));
    workers.add(worker);
    settle();
    return worker;
  }

  private static StreamJobs request(String name, String tenantId, OnlyProcesses processes) {
    return new StreamJobs(
        1,
        "work",
        name,
        TIMEOUT_MS,
        List.of(),
        List.of(tenantId),
        1_000_000,
        List.of(),
        processes,
        false);
  }

  private void end(Worker worker) {
    workers.remove(worker);
    partition.submit(0, new EndJobStream(1, "work"), worker.session);
  }

  private static List<Long> keys(List<ActivatedJob> jobs) {
    return jobs.stream().map(ActivatedJob::key).toList();
  }

  /// Behaves like a gateway: repeats its request after each answer, while the worker reads.
  private final class Worker {
    final FakeSession session = new FakeSession();
    final List<ActivatedJob> jobs = new ArrayList<>();
    boolean isReading = true;
    private final StreamJobs request;
    private Asker asker;

    Worker(StreamJobs request) {
      this.request = request;
      asker = partition.submit(0, request, session);
    }

    void receive() {
      if (!isReading || !asker.isTold()) return;
      jobs.addAll(((JobsActivated) asker.answer()).jobs());
      asker = partition.submit(0, request, session);
    }
  }
}
