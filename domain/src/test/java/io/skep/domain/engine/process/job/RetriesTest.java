package io.skep.domain.engine.process.job;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.envelope.RestrictedCommand;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobDecisionCommand.EndBackoff;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.SetRetryPolicy;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetriesTest {
  private static final RetryPolicy DOUBLING =
      RetryPolicy.parse("PT1S", "2", "PT5S", "", List.of("NoSuchAccount"));
  private static final RetryPolicy HOURLY = RetryPolicy.parse("PT1H", "", "", "", List.of("403"));

  private final EngineFixture partition = new EngineFixture();
  private long job;

  private static ModelBuilder order() {
    return ModelBuilder.process("order").start("start").task("pay").end("end");
  }

  private long start(ModelBuilder model) {
    partition.deploy(model);
    return partition.create("order");
  }

  /// Fails the job as a client does whose handler has thrown.
  ///
  /// @return how long it waits, in milliseconds
  private long fail(int retries, long backoffMs, String message) {
    job = partition.activate("pay").key();
    partition.process(new FailJob(job, retries, backoffMs, message, JsonObject.empty()));
    long dueAtMs = partition.state().jobs().get(job).dueAtMs();
    return dueAtMs == 0 ? 0 : dueAtMs - partition.nowMs();
  }

  private long failAndWait() {
    long ms = fail(3, 0, "later");
    partition.pass(Duration.ofMillis(ms));
    return ms;
  }

  @Test
  void shouldWaitLongerEachTimeWhateverRetriesTheWorkerSends() {
    start(order().retrying("pay", DOUBLING));

    assertEquals(1_000, failAndWait());
    assertEquals(2_000, failAndWait());
    partition.restart();
    assertEquals(4_000, failAndWait());
    assertEquals(5_000, fail(3, 0, ""));

    partition.pass(Duration.ofMillis(4_999));
    assertEquals(List.of(), partition.activate("pay", 1));
    partition.pass(Duration.ofMillis(1));
    partition.work("pay");
    partition.assertNothingLeft();
  }

  @Test
  void shouldPreferWorkerToTypeToTaskToProcess() {
    start(order().retrying("order", RetryPolicy.parse("PT7S", "", "", "", List.of())));
    assertEquals(7_000, failAndWait());
    partition.work("pay");

    start(order().retrying("order", HOURLY).retrying("pay", DOUBLING));
    assertEquals(1_000, failAndWait());

    partition.process(new SetRetryPolicy(TENANT, "pay", HOURLY));
    partition.process(new PauseJobType(TENANT, "pay", false));
    partition.restart();
    assertEquals(3_600_000, failAndWait());
    assertEquals(10, fail(3, 10, ""));
    partition.pass(Duration.ofMillis(10));

    partition.process(new SetRetryPolicy(TENANT, "pay", null));
    assertEquals(4_000, failAndWait());
    assertTrue(partition.state().jobTypes().isEmpty());
  }

  @Test
  void shouldKeepTheBackoffOfTheModelUnderAPolicyOfErrorsAlone() {
    start(order().retrying("pay", DOUBLING));
    partition.process(
        new SetRetryPolicy(TENANT, "pay", RetryPolicy.parse("", "", "", "", List.of("403"))));

    assertEquals(1_000, failAndWait());
  }

  @Test
  void shouldRaiseAnIncidentForAnErrorThatEitherPolicyNames() {
    start(order().retrying("pay", DOUBLING));
    partition.process(new SetRetryPolicy(TENANT, "pay", HOURLY));

    // The cause stands at the end of a stack trace, of which only the beginning is kept.
    for (String message : List.of("at ".repeat(5_000) + "com.shop.NoSuchAccount", "403")) {
      assertEquals(0, fail(2, 500, message));
      assertEquals(0, partition.state().jobs().get(job).retries());
      partition.process(new UpdateJobRetries(job, 3));
      partition.resolve(partition.incident().key());
    }
  }

  @Test
  void shouldResetTheBackoffAfterAnIncident() {
    start(order().retrying("pay", DOUBLING));
    failAndWait();
    failAndWait();
    fail(0, 0, "");

    partition.process(new UpdateJobRetries(job, 3));
    partition.resolve(partition.incident().key());

    assertEquals(1_000, failAndWait());
  }

  @Test
  void shouldSpreadJobsThatFailTogether() {
    partition.deploy(order().retrying("pay", RetryPolicy.parse("PT1H", "", "", "1", List.of())));
    var waits = new HashSet<Long>();

    for (int i = 0; i < 5; i++) {
      partition.create("order");
      waits.add(fail(3, 0, ""));
    }

    assertEquals(5, waits.size());
  }

  @Test
  void shouldKeepItsCountAndTakeTheNewPolicyInAMigration() {
    long instance = start(order().retrying("pay", DOUBLING));
    failAndWait();
    var tenfold = RetryPolicy.parse("PT1S", "10", "", "", List.of());
    long target = partition.deploy(order().retrying("pay", tenfold)).key();

    partition.process(
        new MigrateProcessInstance(instance, target, List.of(new Mapping("pay", "pay"))));

    assertEquals(10_000, failAndWait());
  }

  @Test
  void shouldLeaveOtherJobsAndOlderEntriesAlone() {
    start(order());
    partition.process(new SetRetryPolicy("other", "pay", HOURLY));
    assertEquals(0, fail(2, 0, "403"));
    assertNull(partition.state().jobs().get(job).origin().details());

    var older = new EngineFixture();
    older.follow(7);
    older.deploy(order().retrying("pay", DOUBLING));
    older.create("order");
    older.fail(older.activate("pay"), 2, 0);
    assertEquals(1, older.activate("pay", 1).size());
  }

  @Test
  void shouldRefuseAPolicyOutOfItsRanges() {
    var wrong = new RetryPolicy(List.of(-1L), 1_000, 0, 0, List.of(), 0);

    var answer = partition.process(new SetRetryPolicy(TENANT, "pay", wrong)).answer();

    assertRejected(Reason.INVALID_ARGUMENT, answer);
  }

  @Test
  void shouldEndABackoffByHand() {
    long instance = start(order().retrying("pay", HOURLY));
    fail(2, 0, "");
    var retry = new EndBackoff(job);

    assertRejected(
        Reason.NOT_FOUND, partition.process(RestrictedCommand.of(retry, List.of("b"))).answer());
    partition.process(new SuspendProcessInstance(instance));
    assertRejected(Reason.INVALID_STATE, partition.process(retry).answer());
    partition.process(new ResumeProcessInstance(instance));

    assertEquals(List.of("pay"), partition.process(retry).availableJobTypes());
    assertRejected(Reason.INVALID_STATE, partition.process(retry).answer());
    fail(0, 0, "");
    assertRejected(Reason.INVALID_STATE, partition.process(retry).answer());
  }
}
