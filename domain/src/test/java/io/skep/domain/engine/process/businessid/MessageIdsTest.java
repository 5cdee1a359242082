package io.skep.domain.engine.process.businessid;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.process.businessid.IdCluster.HOUR_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.instance.InstanceCommand.AssignBusinessId;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.message.MessageModels;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Business ids of messages, and those that running instances are given.
class MessageIdsTest {
  private final IdCluster cluster = new IdCluster();
  private final String key = cluster.idOf(2);

  @BeforeEach
  void deploy() {
    cluster.partitions.deploy(MessageModels.waiting("order"));
  }

  private long waiting(int partitionId, String businessId) {
    long instance = cluster.created(partitionId, "order", businessId);
    cluster.partitions.settle();
    return instance;
  }

  private Answer assign(long instance, String businessId) {
    return cluster
        .partitions
        .ofKey(instance)
        .process(new AssignBusinessId(instance, businessId))
        .answer();
  }

  @Test
  void shouldGiveAMessageWithAnIdOnlyToTheInstanceThatHasIt() {
    // given
    long without = waiting(1, "");
    long other = waiting(2, "B");
    long meant = waiting(3, "A");
    cluster.restart();

    // when
    cluster.publish("paid", key, "A", 0);

    // then
    assertEquals(
        List.of(true, true, false),
        Stream.of(without, other, meant).map(cluster::isRunning).toList());
    assertRejected(Reason.NOT_FOUND, cluster.correlate("paid", key, "A"));
    assertEquals(
        other,
        assertInstanceOf(Answer.MessageTaken.class, cluster.correlate("paid", key, "B"))
            .processInstanceKey());
  }

  @Test
  void shouldKeepAMessageForTheInstanceWithItsIdAndGiveTheOldestFirst() {
    // given
    cluster.publish("paid", key, "A", HOUR_MS);
    cluster.restart();
    assertTrue(cluster.isRunning(waiting(1, "")));
    assertTrue(cluster.isRunning(waiting(1, "B")));
    cluster.running("order").forEach(root -> cluster.cancel(root.key()));
    cluster.publish("paid", key, "", HOUR_MS);

    // when
    long first = waiting(3, "A");
    long second = waiting(3, "B");

    // then
    assertFalse(cluster.isRunning(first));
    assertFalse(cluster.isRunning(second));
  }

  @Test
  void shouldPassARefusedMessageOnOnlyToAnInstanceWithItsId() {
    // given
    long ending = waiting(1, "A");
    long other = waiting(1, "B");
    long next = waiting(3, "A");

    // when
    cluster.send("paid", key, "A", 0);
    cluster.get(1).cancel(ending);
    cluster.restart();
    cluster.partitions.settle();

    // then
    assertTrue(cluster.isRunning(other));
    assertFalse(cluster.isRunning(next));
  }

  @Test
  void shouldStartInstancesWithTheIdOfTheirMessageAlsoFromTheBuffer() {
    // given
    cluster.partitions.deploy(
        ModelBuilder.process("claim").startOnMessage("start", "filed").task("work").end("end"));
    cluster.publish("filed", key, "A", 0);
    cluster.publish("filed", key, "B", HOUR_MS);
    assertEquals(List.of("A"), cluster.businessIds("claim"));

    // when
    cluster.get(2).work("work");

    // then
    assertEquals(List.of("B"), cluster.businessIds("claim"));
  }

  @Test
  void shouldRefuseAMessageWhoseIdIsTooLong() {
    assertRejected(Reason.INVALID_ARGUMENT, cluster.send("paid", key, "x".repeat(257), 0));
    assertRejected(Reason.INVALID_ARGUMENT, cluster.correlate("paid", key, "x".repeat(257)));
  }

  @Test
  void shouldLeaveAnOpenSubscriptionWithoutAnAssignedIdAlsoAfterASuspension() {
    // given
    long instance = waiting(1, "");

    // when
    assertEquals(new Answer.Done(instance), assign(instance, "A"));
    cluster.restart();
    cluster.get(1).process(new SuspendProcessInstance(instance));
    assertRejected(Reason.INVALID_STATE, assign(instance, "A"));
    cluster.get(1).process(new ResumeProcessInstance(instance));
    cluster.partitions.settle();

    // then
    assertEquals(List.of("A"), cluster.businessIds("order"));
    assertRejected(Reason.NOT_FOUND, cluster.correlate("paid", key, "A"));
    assertInstanceOf(Answer.MessageTaken.class, cluster.correlate("paid", key, ""));
  }

  @Test
  void shouldPassAnAssignedIdToWhatComesLater() {
    // given
    cluster.partitions.deploy(
        ModelBuilder.process("outer").start("start").task("work").call("call", "order").end("end"));
    long instance = cluster.created(1, "outer", "");
    assign(instance, "A");

    // when
    cluster.get(1).work("work");
    cluster.partitions.settle();

    // then
    assertRejected(Reason.INVALID_STATE, assign(cluster.get(1).element("order").key(), "A"));
    cluster.publish("paid", key, "A", 0);
    assertFalse(cluster.isRunning(instance));
  }

  @Test
  void shouldAssignOnceAndTakeARetry() {
    // given
    long instance = waiting(1, "");

    // then
    assertRejected(Reason.INVALID_ARGUMENT, assign(instance, " "));
    assertRejected(Reason.INVALID_ARGUMENT, assign(instance, "x".repeat(257)));
    assertRejected(Reason.NOT_FOUND, assign(instance + 1_000, "A"));
    assertEquals(new Answer.Done(instance), assign(instance, "A"));
    assertEquals(new Answer.Done(instance), assign(instance, "A"));
    assertRejected(Reason.INVALID_STATE, assign(instance, "B"));
  }

  @Test
  void shouldOpenSubscriptionsOfFormerLogsWithoutAnId() {
    // given
    cluster.get(1).follow(6);

    // when
    waiting(1, "A");

    // then
    assertRejected(Reason.NOT_FOUND, cluster.correlate("paid", key, "A"));
  }
}
