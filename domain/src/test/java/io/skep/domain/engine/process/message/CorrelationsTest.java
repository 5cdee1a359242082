package io.skep.domain.engine.process.message;

import static io.skep.domain.engine.process.message.MessageModels.interrupted;
import static io.skep.domain.engine.process.message.MessageModels.waiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.MessageTaken;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Message correlations whose sender waits for the result.
class CorrelationsTest {
  private final Partitions partitions = new Partitions(2);
  private final EngineFixture here = partitions.get(1);
  private final EngineFixture there = partitions.get(2);
  private final String key = partitions.correlationKeyOf(2);
  private final String variables = "{\"id\":\"" + key + "\"}";

  private static Answer correlate(EngineFixture partition, String name, String key) {
    return partition
        .process(new CorrelateAtOnce(name, key, JsonObject.empty(), "<default>"))
        .answer();
  }

  private static MessageTaken taken(EngineFixture partition) {
    assertEquals(1, partition.replies().size());
    return assertInstanceOf(MessageTaken.class, partition.replies().getFirst().answer());
  }

  @Test
  void shouldReturnTheCorrelatedInstance() {
    // given
    var partition = new EngineFixture();
    partition.deploy(waiting("order"));
    long instance = partition.create("order", "{\"id\":\"1\"}");

    // when
    correlate(partition, "paid", "1");

    // then
    assertFalse(partition.isRunning(instance));
    assertEquals(instance, taken(partition).processInstanceKey());
    partition.pass(Duration.ofHours(1));
    partition.assertNothingLeft();
  }

  @Test
  void shouldRejectAndDiscardAMessageWithoutASubscription() {
    // given
    var partition = new EngineFixture();
    partition.deploy(waiting("order"));

    // when
    Answer answer = correlate(partition, "paid", "1");

    // then
    assertEquals(Reason.NOT_FOUND, assertInstanceOf(Rejection.class, answer).reason());
    assertTrue(partition.isRunning(partition.create("order", "{\"id\":\"1\"}")));
  }

  @Test
  void shouldReturnTheInstanceThatTheMessageStarted() {
    // given
    var partition = new EngineFixture();
    partition.deploy(
        ModelBuilder.process("order").startOnMessage("start", "ordered").task("work").end("end"));

    // when
    Answer answer = correlate(partition, "ordered", "");

    // then
    long instance = assertInstanceOf(MessageTaken.class, answer).processInstanceKey();
    assertTrue(partition.isRunning(instance));
  }

  @Test
  void shouldReturnAnInstanceOnAnotherPartition() {
    // given
    partitions.deploy(interrupted());
    long instance = here.create("order", variables);
    partitions.settle();

    // when
    correlate(there, "cancelled", key);
    assertTrue(there.replies().isEmpty());
    partitions.settle();

    // then
    assertEquals(instance, taken(there).processInstanceKey());
    assertFalse(here.isRunning(instance));
  }

  @Test
  void shouldReturnTheNextInstanceIfTheFirstHasEndedMeanwhile() {
    // given
    partitions.deploy(interrupted());
    long first = here.create("order", variables);
    long second = here.create("order", variables);
    partitions.settle();

    // when
    correlate(there, "cancelled", key);
    here.cancel(first);
    partitions.settle();

    // then
    assertEquals(second, taken(there).processInstanceKey());
  }

  @Test
  void shouldRejectTheMessageIfAllSubscribersHaveEndedMeanwhile() {
    // given
    partitions.deploy(interrupted());
    long instance = here.create("order", variables);
    partitions.settle();

    // when
    correlate(there, "cancelled", key);
    here.cancel(instance);
    partitions.settle();

    // then
    Answer answer = there.replies().getFirst().answer();
    assertEquals(Reason.NOT_FOUND, assertInstanceOf(Rejection.class, answer).reason());
  }
}
