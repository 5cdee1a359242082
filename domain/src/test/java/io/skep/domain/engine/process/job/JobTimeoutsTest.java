package io.skep.domain.engine.process.job;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.type.JobTypeCommand.SetRetryPolicy;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A job that times out goes to the back of its queue, and a retry policy can limit its timeouts.
class JobTimeoutsTest {
  private final EngineFixture partition = new EngineFixture();

  private static ModelBuilder order() {
    return ModelBuilder.process("order").start("start").task("pay").end("end");
  }

  private static RetryPolicy maxTimeouts(String count) {
    return RetryPolicy.parse("", "", "", "", List.of(), count);
  }

  /// Activates the first job and lets it time out.
  private ActivatedJob timeOut() {
    ActivatedJob job = partition.activate("pay", 1).getFirst();
    partition.pass(Duration.ofMillis(job.deadlineMs() - partition.nowMs()));
    return job;
  }

  private List<Long> instancesInOrder() {
    return partition.activate("pay", 10).stream().map(ActivatedJob::processInstanceKey).toList();
  }

  @Test
  void shouldGoBehindWaitingJobsAndBeforeLaterOnes() {
    partition.deploy(order());
    long first = partition.create("order");
    long second = partition.create("order");

    timeOut();
    long third = partition.create("order");
    partition.restart();

    assertEquals(List.of(second, first, third), instancesInOrder());
  }

  @Test
  void shouldKeepItsPlaceInOlderLogs() {
    partition.follow(10);
    partition.deploy(order());
    long first = partition.create("order");
    long second = partition.create("order");

    timeOut();

    assertEquals(List.of(first, second), instancesInOrder());
  }

  @Test
  void shouldKeepItsPriority() {
    partition.deploy(order());
    long first = partition.create("order");
    long second = partition.create("order");
    long job = timeOut().key();

    partition.process(JobChanges.NONE.withPriority(1).of(job, ""));

    assertEquals(job, timeOut().key());
    assertEquals(List.of(first, second), instancesInOrder());
  }

  @Test
  void shouldRaiseAnIncidentAtTheLimitAndCountAgainAfterIt() {
    partition.deploy(order().retrying("pay", maxTimeouts("2")));
    partition.create("order");

    for (int round = 0; round < 2; round++) {
      timeOut();
      partition.fail(partition.activate("pay"), 1, 0);
      partition.restart();
      assertEquals(List.of(), partition.incidents());
      long job = timeOut().key();

      var incident = partition.incident();
      assertEquals(IncidentType.JOB_NO_RETRIES, incident.type());
      assertTrue(incident.message().startsWith("The job timed out 2 times"), incident.message());
      assertEquals(List.of(), partition.activate("pay", 1));
      partition.process(new UpdateJobRetries(job, 3));
      partition.resolve(incident.key());
    }

    partition.work("pay");
    partition.assertNothingLeft();
  }

  @Test
  void shouldPreferTheLimitOfTheJobType() {
    partition.deploy(order().retrying("pay", maxTimeouts("1")));
    partition.process(new SetRetryPolicy(TENANT, "pay", maxTimeouts("3")));
    partition.create("order");
    timeOut();
    assertEquals(List.of(), partition.incidents());

    var withoutLimit = RetryPolicy.parse("PT1S", "", "", "", List.of());
    partition.process(new SetRetryPolicy(TENANT, "pay", withoutLimit));
    timeOut();

    assertEquals(1, partition.incidents().size());
  }

  @Test
  void shouldNotCountATimeoutDuringASuspension() {
    partition.deploy(order().retrying("pay", maxTimeouts("1")));
    long instance = partition.create("order");
    partition.activate("pay");

    partition.process(new SuspendProcessInstance(instance));
    partition.pass(Duration.ofDays(1));
    partition.process(new ResumeProcessInstance(instance));

    partition.work("pay");
    partition.assertNothingLeft();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "1.5", "1000001", "99999999999", "many"})
  void shouldRejectAnInvalidLimit(String count) {
    var failure = assertThrows(IllegalArgumentException.class, () -> maxTimeouts(count));

    assertTrue(failure.getMessage().startsWith("Expected maxTimeouts to be"));
  }
}
