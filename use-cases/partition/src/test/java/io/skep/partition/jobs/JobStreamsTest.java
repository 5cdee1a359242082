package io.skep.partition.jobs;

import static io.skep.partition.replica.SimulatedPartition.activate;
import static io.skep.partition.replica.SimulatedPartition.create;
import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.Activation;
import io.skep.domain.engine.process.job.JobCommand.EndJobStream;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.json.JsonObject;
import io.skep.partition.log.Asker;
import io.skep.partition.log.FakeSession;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.Reply.Reason;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Streams that are open at a partition get the jobs that turn up.
class JobStreamsTest {
  private final BrokerWorld world = new BrokerWorld(2, 1);
  private final SimulatedPartition partition = new SimulatedPartition(world, 1, 0, 1);
  private final FakeSession gateway = new FakeSession();
  private final FakeSession other = new FakeSession();

  @BeforeEach
  void deploy() {
    partition.elect(0);
    partition.deploy(oneTask());
  }

  @Test
  void shouldPushAJobThatIsCreated() {
    // given
    Asker stream = stream(gateway, 1);
    assertFalse(stream.isTold());

    // when
    partition.run(create("order"));

    // then
    ActivatedJob job = only(stream);
    assertEquals("streamer", job.worker());
    assertEquals(List.of(), partition.jobs("work"));
  }

  @Test
  void shouldNotTellThoseWhoAskOfAJobThatIsPushed() {
    // given
    partition.submit(0, activate("work"), other);
    Asker stream = stream(gateway, 1);

    // when
    partition.run(create("order"));

    // then
    only(stream);
    assertEquals(List.of(), other.news);

    // when: nobody waits at the stream's end any more
    partition.run(create("order"));
    assertEquals(List.of(), other.news);
    world.time.pass(100);

    // then
    assertEquals(List.of("work"), other.news);
  }

  @Test
  void shouldKeepJobsForTheNextRequestOfAnOpenStream() {
    // given
    Asker first = stream(gateway, 1);
    for (int i = 0; i < 3; i++) partition.submit(create("order"));
    partition.log.settle();
    int atOnce = jobs(first).size();

    // when
    Asker second = stream(gateway, 1);
    partition.log.settle();

    // then
    assertEquals(3, atOnce + (second.isTold() ? jobs(second).size() : 0));
  }

  @Test
  void shouldDealJobsOutToAllStreams() {
    // given
    Asker one = stream(gateway, 1);
    Asker two = stream(gateway, 2);
    Asker three = stream(other, 1);

    // when
    for (int i = 0; i < 3; i++) partition.run(create("order"));

    // then
    only(one);
    only(two);
    only(three);
  }

  @Test
  void shouldPushAJobThatComesBack() {
    // given
    Asker first = stream(gateway, 1);
    partition.run(create("order"));
    ActivatedJob job = only(first);

    // when: it fails
    Asker second = stream(gateway, 1);
    partition.run(new FailJob(job.key(), 2, 0, "", JsonObject.empty()));

    // then
    assertEquals(job.key(), only(second).key());

    // when: its back-off is over
    Asker third = stream(gateway, 1);
    partition.run(new FailJob(job.key(), 1, 500, "", JsonObject.empty()));
    assertFalse(third.isTold());
    world.time.pass(500);
    partition.log.settle();

    // then
    assertEquals(job.key(), only(third).key());

    // when: its worker's time is over
    Asker fourth = stream(gateway, 1);
    world.time.pass(60_000);
    partition.log.settle();
    assertFalse(fourth.isTold());
    world.time.pass(TimedOutJobs.HOLD_MS);
    partition.log.settle();

    // then
    assertEquals(job.key(), only(fourth).key());
  }

  @Test
  void shouldPushTheJobsOfAnInstanceThatIsResumed() {
    // given
    partition.run(create("order"));
    ActivatedJob job = partition.jobs("work").getFirst();
    partition.run(YieldJobs.of(List.of(job)));
    partition.run(new SuspendProcessInstance(job.processInstanceKey()));
    Asker stream = stream(gateway, 1);
    assertFalse(stream.isTold());

    // when
    partition.run(new ResumeProcessInstance(job.processInstanceKey()));

    // then
    assertEquals(job.key(), only(stream).key());
  }

  /// 300 buffered messages take more than one turn.
  @ParameterizedTest
  @ValueSource(ints = {1, 300})
  void shouldPushAJobThatHasWaitedForBufferedMessages(int messages) {
    // given
    partition.deploy(
        ModelBuilder.process("noting")
            .start("start")
            .task("work")
            .accompaniedBy("noted", Events.message("note", "id"))
            .end("end"));
    for (int i = 0; i < messages; i++)
      partition.run(
          new PublishMessage("note", "A", 60_000, "", JsonObject.empty(), EngineFixture.TENANT));
    Asker stream = stream(gateway, 1);

    // when
    partition.run(EngineFixture.createCommand("noting", "{\"id\":\"A\"}"));
    partition.log.settle();

    // then
    assertEquals("streamer", only(stream).worker());
  }

  @Test
  void shouldNotPushWhatCouldNotBeDelivered() {
    // given
    Asker first = stream(gateway, 1);
    partition.run(create("order"));
    ActivatedJob job = only(first);
    partition.submit(0, activate("work"), other);
    Asker second = stream(gateway, 1);

    // when
    partition.run(new YieldJobs(List.of(new Activation(job.key(), job.deadlineMs()))));

    // then
    assertFalse(second.isTold());
    assertEquals(List.of("work"), other.news);
    assertEquals(
        List.of(job.key()), partition.jobs("work").stream().map(ActivatedJob::key).toList());
  }

  @Test
  void shouldWaitOnIfSomebodyElseGotTheJob() {
    // given: a job that is taken while its key is on its way to the stream
    Asker stream = stream(gateway, 1);
    partition.submit(create("order"));
    Asker quicker = partition.submit(activate("work"));
    partition.log.settle();
    assertEquals(1, jobs(quicker).size());
    assertFalse(stream.isTold());

    // when
    partition.run(create("order"));

    // then
    only(stream);
  }

  @Test
  void shouldForgetAStreamThatEnds() {
    // given
    Asker stream = stream(gateway, 1);

    // when
    Asker end = partition.submit(0, new EndJobStream(1, "work"), gateway);

    // then
    assertEquals(new Answer.Done(0), end.answer());
    assertEquals(List.of(), jobs(stream));
    partition.run(create("order"));
    assertEquals(1, partition.jobs("work").size());
  }

  @Test
  void shouldForgetTheStreamsOfAGatewayThatHasGone() {
    // given
    Asker gone = stream(gateway, 1);
    Asker stays = stream(other, 1);

    // when
    partition.replica(0).forget(gateway);
    partition.run(create("order"));

    // then
    assertFalse(gone.isTold());
    only(stays);
  }

  @Test
  void shouldNotWaitForAStreamThatWasNotHeardOfForLong() {
    // given
    Asker first = stream(gateway, 1);
    partition.run(create("order"));
    only(first);
    partition.submit(0, activate("work"), other);

    // when
    world.time.pass(6_000);
    partition.run(create("order"));

    // then
    assertEquals(List.of("work"), other.news);
    assertEquals(1, partition.jobs("work").size());

    // when: it comes back
    Asker again = stream(gateway, 1);
    partition.run(create("order"));

    // then
    only(again);
  }

  @Test
  void shouldSendStreamsToTheNextLeader() {
    // given
    Asker stream = stream(gateway, 1);

    // when
    partition.elect(1);

    // then
    assertEquals(Reason.NOT_LEADER, stream.refusal());
    assertEquals(Reason.NOT_LEADER, stream(gateway, 1).refusal());
  }

  @Test
  void shouldRefuseStreamsWhenTheBrokerStops() {
    // given
    Asker stream = stream(gateway, 1);

    // when
    partition.replica(0).stopIntake();

    // then
    assertEquals(Reason.NOT_LEADER, stream.refusal());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5_000})
  void shouldPushToEachStreamOnlyWhatItMayTake(int furtherIds) {
    // given
    partition.deploy(oneTask("refund", "work"));
    partition.deploy(oneTask("theirs", "work"));
    var ids = new ArrayList<>(List.of("refund"));
    for (int i = 0; i < furtherIds; i++) ids.add("p" + i);
    Asker refunds = stream(gateway, 1, OnlyProcesses.of(ids));
    Asker orders = stream(gateway, 2, OnlyProcesses.of(List.of("order")));
    partition.submit(0, activate("work"), other);

    // when
    partition.run(create("theirs"));

    // then: it is left to those who ask, at once
    assertEquals(List.of("work"), other.news);

    // when
    partition.run(create("order"));
    assertFalse(refunds.isTold());
    partition.run(create("refund"));

    // then
    assertEquals("order", only(orders).bpmnProcessId());
    assertEquals("refund", only(refunds).bpmnProcessId());
  }

  @Test
  void shouldShareJobsBetweenLimitedStreamsAndOthers() {
    // given
    Asker limited = stream(gateway, 1, OnlyProcesses.of(List.of("order")));
    Asker any = stream(other, 1);

    // when
    for (int i = 0; i < 2; i++) partition.run(create("order"));

    // then
    assertNotEquals(only(limited).key(), only(any).key());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldTellALimitedPollOfTheNextJobBesideThoseOfOthers(boolean isPartial) {
    // given
    partition.deploy(oneTask("refund", "work"));
    partition.run(create("order"));
    var only = isPartial ? OnlyProcesses.LEFT_OUT : OnlyProcesses.of(List.of("refund"));
    partition.submit(0, activate("work").limitedTo(only), other);
    partition.log.settle();
    assertEquals(List.of(), other.news);

    // when
    partition.run(create("refund"));

    // then
    assertEquals(List.of("work"), other.news);
  }

  private Asker stream(FakeSession session, long streamId) {
    return stream(session, streamId, null);
  }

  private Asker stream(FakeSession session, long streamId, OnlyProcesses processes) {
    var command =
        new StreamJobs(
            streamId,
            "work",
            "streamer",
            60_000,
            List.of(),
            List.of(SimulatedPartition.TENANT),
            1_000_000,
            List.of(),
            processes,
            false);
    Asker asker = partition.submit(0, command, session);
    // The first stream looks for missed jobs.
    partition.log.settle();
    return asker;
  }

  private static List<ActivatedJob> jobs(Asker asker) {
    return assertInstanceOf(JobsActivated.class, asker.answer()).jobs();
  }

  private static ActivatedJob only(Asker asker) {
    List<ActivatedJob> jobs = jobs(asker);
    assertEquals(1, jobs.size());
    return jobs.getFirst();
  }
}
