package io.skep.gateway.jobs;

import static io.skep.gateway.jobs.JobActivationFixture.NO_WAIT;
import static io.skep.gateway.jobs.JobActivationFixture.command;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Answer.ResourcesNeeded;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.port.in.JobActivation;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Passes over 100 partitions that are far away.
class ParallelPassTest {
  private static final int PARTITIONS = 100;
  private static final int TRIP_MS = 60;

  private final JobActivationFixture fixture = new JobActivationFixture();
  private final SimulatedTime time = fixture.time;
  private final FakeBrokers brokers = fixture.brokers;
  private final FakeMembership membership = FakeMembership.withLeaders(2, PARTITIONS);
  private final JobActivation activation = fixture.activation(membership);

  /// By partition, the jobs that are not activated.
  private final int[] available = new int[PARTITIONS + 1];

  private IntUnaryOperator tripMs = _ -> TRIP_MS;
  private int overloaded;
  private int activated;
  private int givenBack;

  ParallelPassTest() {
    brokers.onSend =
        () -> {
          FakeBrokers.Sent sent = brokers.last();
          time.schedule(tripMs.applyAsInt(sent.partitionId()), () -> respond(sent));
        };
  }

  private void respond(FakeBrokers.Sent sent) {
    if (sent.command() instanceof YieldJobs(var activations)) {
      givenBack += activations.size();
      return;
    }
    int id = sent.partitionId();
    var command = (ActivateJobs) sent.command();
    if (id == overloaded) {
      sent.refuse(Reason.RESOURCE_EXHAUSTED);
    } else if (available[id] > 0 && isSurvey(sent)) {
      sent.answer(new ResourcesNeeded(List.of("process-" + id)));
    } else {
      assertTrue(command.maxJobs() > 0);
      var jobs = new ArrayList<ActivatedJob>();
      for (; available[id] > 0 && jobs.size() < command.maxJobs(); available[id]--)
        jobs.add(JobActivationFixture.job(id, ++activated));
      sent.answer(new JobsActivated(jobs, false));
    }
  }

  private static boolean isSurvey(FakeBrokers.Sent sent) {
    return sent.command() instanceof ActivateJobs command
        && OnlyProcesses.LEFT_OUT.equals(command.processes());
  }

  private final class Worker implements JobActivation.Receiver {
    int room = Integer.MAX_VALUE;
    int jobs;
    int elapsedMs;
    boolean ended;
    Reply failure;

    Worker poll(ActivateJobs command, long waitMs) {
      activation.activate(command, waitMs, this);
      return await();
    }

    Worker await() {
      for (; !ended && elapsedMs < 20_000; elapsedMs++) time.pass(1);
      assertTrue(ended);
      return this;
    }

    void assertWithin(int ms) {
      assertTrue(elapsedMs <= ms, "took %d ms".formatted(elapsedMs));
    }

    @Override
    public boolean onJobs(List<ActivatedJob> more) {
      if (jobs + more.size() > room) return false;
      jobs += more.size();
      return true;
    }

    @Override
    public void onDone() {
      ended = true;
    }

    @Override
    public void onFailure(Reply reply) {
      failure = reply;
      ended = true;
    }
  }

  private Worker poll(int maxJobs) {
    return new Worker().poll(command("work", maxJobs), NO_WAIT);
  }

  @ParameterizedTest
  @CsvSource({
    // maxJobs, every n-th partition has jobs, how many, jobs expected, round trips
    "1, 1, 0, 0, 2",
    "32, 1, 0, 0, 2",
    "1, 100, 5, 1, 3",
    "32, 100, 500, 32, 3",
    "32, 10, 1, 10, 3",
    "32, 10, 50, 32, 3",
    "32, 1, 50, 32, 1",
    "32, 1, 4, 32, 2",
    "1000, 1, 1, 100, 10",
  })
  void shouldTakeFewRoundTripsAndActivateOnlyWhatTheWorkerGets(
      int maxJobs, int every, int each, int expected, int trips) {
    // given
    for (int id = every; id <= PARTITIONS; id += every) available[id] = each;

    // when
    Worker worker = poll(maxJobs);

    // then
    worker.assertWithin(trips * TRIP_MS);
    assertEquals(expected, worker.jobs);
    assertEquals(expected, activated);
    assertEquals(0, time.scheduled());
  }

  @Test
  void shouldFillTheRequestFromAPartitionThatHasMoreThanItsShare() {
    // given
    for (int id = 10; id <= PARTITIONS; id += 10) available[id] = 1;
    available[50] = 500;

    // when
    Worker worker = poll(32);

    // then
    worker.assertWithin(4 * TRIP_MS);
    assertEquals(32, worker.jobs);
    assertEquals(32, activated);
  }

  @Test
  void shouldAskNearPartitionsOneAfterTheOther() {
    // given
    tripMs = _ -> 1;
    available[10] = 50;

    // when
    poll(32);

    // then
    assertEquals(IntStream.rangeClosed(1, 10).boxed().toList(), brokers.partitions());
  }

  @Test
  void shouldServeFarPartitionsAsOftenAsNearOnes() {
    // given
    tripMs = id -> id == 50 ? 25 : TRIP_MS;
    available[50] = 1_000;
    available[100] = 1_000;

    // when
    for (int i = 0; i < PARTITIONS; i++) poll(1);

    // then
    assertEquals(950, available[50]);
    assertEquals(950, available[100]);
  }

  @Test
  void shouldNotHoldJobsBackForAPartitionThatHangs() {
    // given
    tripMs = id -> id == 5 ? 15_000 : TRIP_MS;
    available[70] = 3;

    // when
    Worker worker = poll(32);

    // then
    worker.assertWithin(3 * TRIP_MS + (int) JobSurvey.GRACE_MS);
    assertEquals(3, worker.jobs);
  }

  @Test
  void shouldAskTheNewLeaderOfAPartitionThatHangs() {
    // given
    tripMs = id -> id == 5 ? 15_000 : TRIP_MS;
    available[5] = 1;
    var worker = new Worker();
    activation.activate(command("work", 1), NO_WAIT, worker);
    time.pass(1_000);

    // when
    tripMs = _ -> TRIP_MS;
    membership.lead(5, 1);

    // then
    worker.await().assertWithin(TRIP_MS);
    assertEquals(1, worker.jobs);
  }

  @Test
  void shouldWaitForANotificationAfterASurvey() {
    // given
    var worker = new Worker();
    activation.activate(command("work", 5), 0, worker);
    time.pass(5_000);
    assertEquals(PARTITIONS, brokers.sent.size());

    // when
    available[42] = 1;
    brokers.news().jobsAvailable(42, "work");

    // then
    worker.await().assertWithin(TRIP_MS);
    assertEquals(1, worker.jobs);
  }

  @Test
  void shouldGiveBackWhatDoesNotFitIntoTheResponse() {
    // given
    Arrays.fill(available, 1);
    var worker = new Worker();
    worker.room = 3;

    // when
    worker.poll(command("work", 1_000), NO_WAIT);
    time.pass(2 * TRIP_MS);

    // then
    assertEquals(3, worker.jobs);
    assertEquals(1 + JobPass.MAX_PARALLEL, activated);
    assertEquals(activated - 3, givenBack);
  }

  @Test
  void shouldPassOverPartitionsWithOnlyTheJobsOfOtherProcesses() {
    // given
    Arrays.fill(available, 2, PARTITIONS + 1, 1);
    var only = OnlyProcesses.of(List.of("process-80"));

    // when
    new Worker().poll(command("work", 5).limitedTo(only), NO_WAIT);

    // then
    var asked = brokers.sent.stream().filter(sent -> !isSurvey(sent));
    assertEquals(List.of(1, 80), asked.map(FakeBrokers.Sent::partitionId).toList());
    assertEquals(only, ((ActivateJobs) brokers.last().command()).processes());
  }

  @Test
  void shouldReportAnOverloadedPartitionIfNoOtherHasJobs() {
    // given
    overloaded = 30;

    // when
    Worker worker = poll(1);

    // then
    assertEquals(Reason.RESOURCE_EXHAUSTED, ((Reply.Refused) worker.failure).reason());
  }
}
