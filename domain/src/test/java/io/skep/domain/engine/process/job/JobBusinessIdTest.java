package io.skep.domain.engine.process.job;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.Rejection.Reason.INVALID_ARGUMENT;
import static io.skep.domain.engine.Rejection.Reason.INVALID_STATE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.instance.InstanceCommand.AssignBusinessId;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.json.JsonObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Jobs carry the business ID to their workers, and workers may assign one.
class JobBusinessIdTest {
  private final EngineFixture partition = new EngineFixture();
  private long instance;

  @BeforeEach
  void start() {
    partition.deploy(
        ModelBuilder.process("order").start("start").task("pay").task("ship").end("end"));
    instance = partition.create("order");
  }

  @Test
  void shouldGiveLaterJobsTheIdOfACompletion() {
    // when
    complete(partition.activate("pay"), "ORD-1");

    // then
    assertEquals("ORD-1", partition.activate("ship").businessId());
  }

  @Test
  void shouldNotGiveAnIdToAJobThatWasThereBeforeIt() {
    // when
    partition.process(new AssignBusinessId(instance, "ORD-1"));

    // then
    assertEquals("", partition.activate("pay").businessId());
  }

  @Test
  void shouldLeaveTheJobOpenIfItsInstanceCannotHaveTheId() {
    // given
    ActivatedJob job = partition.activate("pay");
    assertRejected(INVALID_ARGUMENT, complete(job, "x".repeat(257)));
    partition.process(new AssignBusinessId(instance, "ORD-1"));

    // when
    assertRejected(INVALID_STATE, complete(job, "ORD-2"));

    // then
    assertEquals(new Answer.Done(job.key()), complete(job, "ORD-1"));
  }

  private Answer complete(ActivatedJob job, String businessId) {
    return partition
        .process(new CompleteJob(job.key(), JsonObject.empty(), null, "", businessId))
        .answer();
  }
}
