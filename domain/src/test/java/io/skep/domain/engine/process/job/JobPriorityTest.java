package io.skep.domain.engine.process.job;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.Rejection.Reason.INVALID_ARGUMENT;
import static io.skep.domain.engine.Rejection.Reason.INVALID_STATE;
import static io.skep.domain.engine.Rejection.Reason.NOT_FOUND;
import static io.skep.domain.engine.process.job.JobChanges.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Updates of a job's priority.
class JobPriorityTest {
  private final EngineFixture partition = new EngineFixture();

  /// Four that wait, the oldest first.
  private List<ActivatedJob> jobs;

  @BeforeEach
  void start() {
    partition.deploy(ModelBuilder.process("order").start("start").task("work").end("end"));
    for (int i = 0; i < 4; i++) partition.create("order");
    jobs = partition.activate("work", 4);
    partition.process(YieldJobs.of(jobs));
  }

  @Test
  void shouldHandOutByTheNewPrioritiesAlsoAfterARestart() {
    // when
    update(0, NONE.withPriority(Integer.MIN_VALUE));
    update(2, NONE.withPriority(9));
    update(2, NONE.withPriority(0));
    update(3, NONE.withPriority(5));
    partition.restart();

    // then
    List<ActivatedJob> handedOut = partition.activate("work", 4);
    assertEquals(keys(3, 1, 2, 0), handedOut.stream().map(ActivatedJob::key).toList());
    assertEquals(
        List.of(5, 0, 0, Integer.MIN_VALUE),
        handedOut.stream().map(ActivatedJob::priority).toList());
    assertEquals(jobs.get(3).customHeaders(), handedOut.getFirst().customHeaders());
  }

  @Test
  void shouldKeepThePriorityOfAJobThatAWorkerHasForItsNextTurn() {
    // given
    ActivatedJob taken = partition.activate("work", 1).getFirst();

    // when
    update(0, NONE.withPriority(-1));
    partition.fail(taken, 1, 0);

    // then
    assertEquals(keys(1, 2, 3, 0), order());
  }

  @Test
  void shouldMakeAllChangesOrNone() {
    // when
    assertRejected(INVALID_ARGUMENT, update(3, NONE.withPriority(1).withRetries(0)));
    assertRejected(INVALID_STATE, update(3, NONE.withPriority(1).withTimeout(1)));
    assertRejected(INVALID_ARGUMENT, update(3, NONE));

    // then
    assertEquals(keys(0, 1, 2, 3), order());
  }

  @Test
  void shouldRefuseUnknownJobsAndThoseOfSuspendedInstances() {
    // given
    partition.cancel(jobs.get(0).processInstanceKey());
    partition.process(new SuspendProcessInstance(jobs.get(1).processInstanceKey()));

    // then
    assertRejected(NOT_FOUND, update(0, NONE.withPriority(1)));
    assertRejected(INVALID_STATE, update(1, NONE.withPriority(1)));
  }

  @Test
  void shouldUpdateTheJobsOfABatchThatAreStillThere() {
    // given
    List<BatchItem> items =
        jobs.subList(1, 4).stream()
            .map(job -> new BatchItem(job.key(), job.processInstanceKey()))
            .toList();
    partition.process(
        new CreateBatch(1, 0, BatchWork.updating(NONE.withPriority(2).withRetries(7)), items));
    partition.cancel(jobs.get(2).processInstanceKey());

    // when
    partition.restart();
    while (partition.engine().hasBatches()) partition.process(new ContinueBatches());

    // then
    List<ActivatedJob> handedOut = partition.activate("work", 4);
    assertEquals(keys(1, 3, 0), handedOut.stream().map(ActivatedJob::key).toList());
    assertEquals(7, handedOut.getFirst().retries());
  }

  private Answer update(int job, JobChanges changes) {
    return partition.process(changes.of(jobs.get(job).key(), "")).answer();
  }

  private List<Long> keys(Integer... indexes) {
    return List.of(indexes).stream().map(index -> jobs.get(index).key()).toList();
  }

  private List<Long> order() {
    return partition.activate("work", 4).stream().map(ActivatedJob::key).toList();
  }
}
