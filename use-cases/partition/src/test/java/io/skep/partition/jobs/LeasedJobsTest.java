package io.skep.partition.jobs;

import static io.skep.domain.engine.EngineFixture.withLease;
import static io.skep.partition.replica.SimulatedPartition.TENANT;
import static io.skep.partition.replica.SimulatedPartition.activate;
import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.EndJobStream;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.Leases;
import io.skep.domain.json.JsonObject;
import io.skep.partition.log.Asker;
import io.skep.partition.log.FakeSession;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.NoMetrics;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Which jobs a leader announces and pushes to workers with and without leases, and in which order.
class LeasedJobsTest {
  private final List<String> skipped = new ArrayList<>();
  private final FakeSession plain = new FakeSession();
  private final FakeSession leasing = new FakeSession();
  private SimulatedPartition partition;
  private ActivatedJob leased;

  @BeforeEach
  void leaseAJob() {
    var world = new BrokerWorld(2, 1);
    world.metrics =
        new NoMetrics() {
          @Override
          public void job(int partitionId, String action, String type) {
            if (action.equals("skipped")) skipped.add(type);
          }
        };
    partition = new SimulatedPartition(world, 1, 0, 1);
    partition.elect(0);
    partition.deploy(oneTask());
    partition.run(SimulatedPartition.create("order"));
    leased = ask(0, withLease(activate("work")), leasing).getFirst();
  }

  @Test
  void shouldWakeOnlyGatewaysThatCanTakeALeasedJob() {
    // given
    ask(0, activate("work"), plain);
    ask(0, withLease(activate("work")), leasing);

    // when
    giveUp();

    // then
    assertEquals(List.of(), plain.news);
    assertEquals(List.of(Leases.queueOf("work")), leasing.news);
  }

  @Test
  void shouldAnswerPollsWithoutLeasesWithoutTheLogAndCountThem() {
    // given
    giveUp();
    long index = partition.log.committedIndex();

    // when
    assertEquals(List.of(), ask(0, activate("work"), plain));

    // then
    assertEquals(index, partition.log.committedIndex());
    assertEquals(List.of("work"), skipped);

    // when: the job is gone
    partition.run(new CompleteJob(leased.key(), JsonObject.empty(), null, Leases.ANY, ""));
    ask(0, activate("work"), plain);

    // then
    assertEquals(List.of("work"), skipped);
  }

  @Test
  void shouldKnowOfLeasedJobsAsANewLeader() {
    // given
    giveUp();

    // when
    partition.elect(1);

    // then
    assertEquals(List.of(), ask(1, activate("work"), plain));
    assertEquals(List.of("work"), skipped);
    assertEquals(leased.key(), ask(1, withLease(activate("work")), leasing).getFirst().key());
  }

  @Test
  void shouldPushALeasedJobOnlyToAStreamWithLeases() {
    // given
    Asker without = partition.submit(0, stream(false), plain);
    Asker with = partition.submit(0, stream(true), leasing);

    // when
    giveUp();

    // then
    assertFalse(without.isTold());
    assertEquals(leased.key(), jobs(with).getFirst().key());
    assertNotEquals(leased.leaseToken(), jobs(with).getFirst().leaseToken());
    assertEquals(List.of(), skipped);
  }

  @Test
  void shouldLeaveALeasedJobToPollsIfNoStreamTakesLeases() {
    // given
    Asker without = partition.submit(0, stream(false), plain);
    ask(0, withLease(activate("work")), leasing);

    // when
    giveUp();

    // then
    assertFalse(without.isTold());
    assertEquals(List.of("work"), skipped);
    assertEquals(List.of(Leases.queueOf("work")), leasing.news);
  }

  @Test
  void shouldLeaveALeasedJobToPollsWhenItsStreamEnds() {
    // given: the stream's only request has come back
    var streaming = new FakeSession();
    partition.submit(0, stream(true), streaming);
    partition.run(SimulatedPartition.create("order"));
    giveUp();

    // when
    partition.submit(0, new EndJobStream(1, "work"), streaming);

    // then
    assertEquals(leased.key(), ask(0, withLease(activate("work")), leasing).getFirst().key());
  }

  @Test
  void shouldPushJobsThatWaitForAStreamByPriority() {
    // given: three wait while the stream's only request is on its way
    Asker first = partition.submit(0, stream(false), plain);
    for (int i = 0; i < 4; i++) partition.run(SimulatedPartition.create("order"));
    long step = jobs(first).getFirst().key() - leased.key();
    long last = leased.key() + 4 * step;

    // when
    partition.run(JobChanges.NONE.withPriority(1).of(last, ""));

    // then
    assertEquals(
        List.of(last, last - 2 * step, last - step),
        ask(0, stream(false), plain).stream().map(ActivatedJob::key).toList());
  }

  private void giveUp() {
    partition.run(new FailJob(leased.key(), 1, 0, "", JsonObject.empty(), leased.leaseToken()));
  }

  private static StreamJobs stream(boolean withLease) {
    return new StreamJobs(
        1, "work", "w", 60_000, List.of(), List.of(TENANT), 1_000_000, List.of(), null, withLease);
  }

  private List<ActivatedJob> ask(int nodeId, Command request, FakeSession session) {
    Asker asker = partition.submit(nodeId, request, session);
    partition.log.settle();
    return jobs(asker);
  }

  private static List<ActivatedJob> jobs(Asker asker) {
    return assertInstanceOf(JobsActivated.class, asker.answer()).jobs();
  }
}
