package io.skep.domain.engine.admin.purge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.admin.purge.PurgeCommand.SentUpTo;
import io.skep.domain.engine.admin.purge.PurgeCommand.SkipMessage;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PurgeTest {
  private final EngineFixture partition = new EngineFixture();

  private static ModelBuilder order() {
    return ModelBuilder.process("order")
        .start("start")
        .parallel("fork")
        .waitFor("wait", Events.after("PT1H"))
        .at("fork")
        .task("work");
  }

  /// With something of each kind.
  private long fill() {
    partition.deploy(order());
    long order = partition.create("order", "{\"x\":1}");
    partition.fail(partition.activate("work"), 0, 0);
    partition.publish("paid", "A1", "{}");
    return order;
  }

  private Answer.Purged purge() {
    return assertInstanceOf(
        Answer.Purged.class, partition.process(new PurgePartition(List.of())).answer());
  }

  @Test
  void shouldForgetEverything() {
    // given
    fill();

    // when
    Answer.Purged purged = purge();

    // then
    assertTrue(!purged.wasEmpty());
    partition.assertNothingLeft();
    EngineFixture.assertRejected(
        Rejection.Reason.NOT_FOUND,
        partition.process(EngineFixture.createCommand("order", "{}")).answer());
  }

  @Test
  void shouldKeepKeysAndPositionsIncreasing() {
    // given
    long before = fill();
    long position = partition.engine().position();

    // when
    purge();
    long after = fill();

    // then
    assertTrue(after > before);
    assertTrue(partition.engine().position() > position);
  }

  @Test
  @Tag("slow")
  void shouldForgetWhatCheckpointsHold() {
    // however far a checkpoint has come, which each turn takes further
    for (int turns = 0; turns < 10; turns++) {
      // given
      fill();
      for (int i = 0; i < turns; i++) partition.create("order");

      // when
      purge();

      // then
      partition.restart();
      assertEquals(0, partition.state().aggregates().sortedKeys().length);
      partition.restart();
    }
  }

  @Test
  void shouldNotifyCallersThatAwaitAResult() {
    // given
    partition.deploy(order());
    partition.createAwaiting("order", "{}");

    // when
    purge();

    // then
    assertEquals(1, partition.abandoned().stream().distinct().count());
  }

  @Test
  void shouldLeaveNoGapInMessagesToOtherPartitions() {
    // given: a deployment that partition 2 has yet to learn of
    var partitions = new Partitions(2);
    EngineFixture first = partitions.get(1);
    first.process(
        new DeployResources(
            List.of(first.file("order.bpmn", order().build())), EngineFixture.TENANT));
    assertEquals(1, first.state().mailboxes().get(2).unacknowledgedCount());

    // when
    var purged = first.process(new PurgePartition(List.of())).answer();

    // then
    assertEquals(new Answer.Purged(false, List.of(new SentUpTo(2, 1))), purged);
    assertEquals(new SkipMessage(), first.state().mailboxes().get(2).unacknowledged(0));
    partitions.settle();
    partitions.deploy(order());
    partitions.get(2).create("order");
  }

  @Test
  void shouldDropMessagesFromBeforeThePurgeOfTheirSender() {
    // given
    var partition = new EngineFixture(1, 2);
    partition.process(new PurgePartition(List.of(new SentUpTo(2, 5))));

    // when
    var late = new ReceiveMessages(2, 5, List.of(new SkipMessage(), new SkipMessage()));
    var step = partition.process(late);

    // then: the sixth is new
    assertEquals(new Answer.MessagesReceived(6), step.answer());
    assertEquals(1, step.events().size());
  }

  @Test
  void shouldSayOnceNothingIsLeft() {
    purge();
    assertTrue(purge().wasEmpty());
  }
}
