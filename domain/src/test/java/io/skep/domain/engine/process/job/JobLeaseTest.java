package io.skep.domain.engine.process.job;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.withLease;
import static io.skep.domain.engine.Rejection.Reason.INVALID_STATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Only the latest activation of a leased job can end it.
class JobLeaseTest {
  private static final JsonObject NONE = JsonObject.empty();
  private static final ActivateJobs POLL =
      new ActivateJobs("work", "w", 1_000, 10, List.of(), List.of(TENANT), 100_000);

  private final EngineFixture partition = new EngineFixture();
  private long instance;

  @BeforeEach
  void start() {
    partition.deploy(ModelBuilder.process("order").start("start").task("work").end("end"));
    instance = partition.create("order");
  }

  @ParameterizedTest
  @ValueSource(strings = {"complete", "fail", "throw"})
  void shouldLetOnlyTheLatestTokenEndAJob(String how) {
    // given
    ActivatedJob first = lease();
    timeOut();
    ActivatedJob second = lease();
    partition.restart();

    // then
    assertRejected(INVALID_STATE, run(end(how, first.key(), "")));
    assertRejected(INVALID_STATE, run(end(how, first.key(), first.leaseToken())));
    assertDone(end(how, first.key(), second.leaseToken()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"complete", "fail", "throw"})
  void shouldLetALeaseBeOverridden(String how) {
    assertDone(end(how, lease().key(), Leases.ANY));
  }

  @Test
  void shouldLetALateWorkerFinishUntilAnotherHasTheJob() {
    // given
    ActivatedJob job = lease();

    // when
    timeOut();

    // then
    assertRejected(INVALID_STATE, run(end("complete", job.key(), "")));
    assertDone(end("complete", job.key(), job.leaseToken()));
    partition.assertNothingLeft();
  }

  @Test
  void shouldTakeAnyTokenForAJobWithoutALease() {
    // given
    ActivatedJob job = jobs(POLL).getFirst();

    // then
    assertEquals("", job.leaseToken());
    assertDone(end("complete", job.key(), "other"));
  }

  @Test
  void shouldGiveEachActivationItsOwnTokenAlsoAtOneTime() {
    // given
    partition.create("order");
    var tokens = new HashSet<String>();

    // when
    for (int i = 0; i < 10; i++) {
      List<ActivatedJob> jobs = jobs(withLease(POLL));
      jobs.forEach(job -> tokens.add(job.leaseToken()));
      run(YieldJobs.of(jobs));
    }

    // then
    assertEquals(20, tokens.size());
  }

  @Test
  void shouldDeriveTheSameTokenOnEveryReplicaButNotAtAnotherTime() {
    // given
    var replica = new EngineFixture();
    var restored = new EngineFixture();
    for (EngineFixture other : List.of(replica, restored)) {
      other.deploy(ModelBuilder.process("order").start("start").task("work").end("end"));
      other.create("order");
    }
    restored.pass(Duration.ofMillis(1));

    // when
    String token = lease().leaseToken();

    // then
    assertEquals(token, jobs(replica, withLease(POLL)).getFirst().leaseToken());
    assertNotEquals(token, jobs(restored, withLease(POLL)).getFirst().leaseToken());
  }

  @Test
  void shouldCheckTheTokenOfAnUpdateOnlyIfThereIsOne() {
    // given
    ActivatedJob job = lease();
    JobChanges none = JobChanges.NONE;

    // then
    for (JobChanges changes :
        List.of(none.withRetries(9), none.withTimeout(9), none.withPriority(9))) {
      assertRejected(INVALID_STATE, run(changes.of(job.key(), "stale")));
      assertDone(changes.of(job.key(), ""));
      assertDone(changes.of(job.key(), job.leaseToken()));
    }
    assertDone(end("complete", job.key(), job.leaseToken()));
  }

  @Test
  void shouldKeepALeasedJobFromWorkersWithoutLeasesForGood() {
    // given: after an incident, a suspension and a restart
    ActivatedJob job = lease();
    run(new FailJob(job.key(), 0, 0, "no", NONE, job.leaseToken()));
    run(JobChanges.NONE.withRetries(1).of(job.key(), ""));
    partition.resolve(partition.incident().key());
    run(new SuspendProcessInstance(instance));
    run(new ResumeProcessInstance(instance));
    partition.restart();
    long other = partition.create("order");

    // when
    List<ActivatedJob> polled = jobs(POLL);
    List<ActivatedJob> pushed =
        jobs(
            new StreamJobs(
                1,
                "work",
                "w",
                1_000,
                List.of(),
                List.of(TENANT),
                100_000,
                List.of(job.key()),
                null,
                false));

    // then
    assertEquals(List.of(other), polled.stream().map(ActivatedJob::processInstanceKey).toList());
    assertEquals(List.of(), pushed);
    assertEquals(List.of(), partition.incidents());
    assertEquals(job.key(), lease().key());
  }

  @Test
  void shouldHandOutLeasedJobsAndOthersInOneOrder() {
    // given
    ActivatedJob oldest = lease();
    timeOut();
    partition.create("order");
    partition.create("order");
    List<ActivatedJob> others = jobs(POLL);
    run(YieldJobs.of(others));
    run(JobChanges.NONE.withPriority(1).of(others.getLast().key(), ""));

    // then
    assertEquals(
        List.of(others.getLast().key(), oldest.key(), others.getFirst().key()),
        jobs(withLease(POLL)).stream().map(ActivatedJob::key).toList());
  }

  @Test
  void shouldRenewLeasesWithoutMakingNewOnes() {
    // given
    ActivatedJob leased = lease();
    timeOut();
    partition.create("order");

    // when
    List<ActivatedJob> jobs = jobs(POLL.renewing());

    // then
    assertFalse(jobs.getFirst().leaseToken().isEmpty());
    assertNotEquals(leased.leaseToken(), jobs.getFirst().leaseToken());
    assertTrue(jobs.get(1).leaseToken().isEmpty());
  }

  private static Command end(String how, long key, String token) {
    return switch (how) {
      case "complete" -> new CompleteJob(key, NONE, null, token, "");
      case "fail" -> new FailJob(key, 1, 0, "", NONE, token);
      default -> new ThrowError(key, "code", "", NONE, token);
    };
  }

  private void timeOut() {
    partition.pass(Duration.ofSeconds(2));
  }

  private ActivatedJob lease() {
    return jobs(withLease(POLL)).getFirst();
  }

  private List<ActivatedJob> jobs(Command request) {
    return jobs(partition, request);
  }

  private static List<ActivatedJob> jobs(EngineFixture of, Command request) {
    return assertInstanceOf(Answer.JobsActivated.class, of.process(request).answer()).jobs();
  }

  private Answer run(Command command) {
    return partition.process(command).answer();
  }

  private void assertDone(Command command) {
    assertInstanceOf(Answer.Done.class, run(command));
  }
}
