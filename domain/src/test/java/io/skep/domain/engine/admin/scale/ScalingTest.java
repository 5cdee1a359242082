package io.skep.domain.engine.admin.scale;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.process.message.MessageModels.waiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Founding;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.scale.ScaleCommand.ReplaceLayout;
import io.skep.domain.engine.admin.scale.ScaleCommand.RetirePartition;
import io.skep.domain.engine.admin.scale.ScaleCommand.SetPartitionCount;
import io.skep.domain.engine.admin.scale.ScaleCommand.ShareDefinitions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ScalingTest {
  private final Partitions partitions = new Partitions(2);
  private final EngineFixture first = partitions.get(1);

  private EngineFixture addPartition() {
    EngineFixture added = partitions.add();
    first.process(new SetPartitionCount(partitions.count()));
    shareAll();
    return added;
  }

  private void shareAll() {
    long key = 0;
    do {
      key =
          ((Answer.Done) first.process(new ShareDefinitions(partitions.count(), key)).answer())
              .key();
      partitions.settle();
    } while (key != 0);
  }

  private static boolean retires(EngineFixture partition) {
    return partition.process(new RetirePartition()).answer() instanceof Answer.Done;
  }

  private static ClusterLayout changed(long backupId) {
    var partitions = ClusterLayout.first(1, PartitionDistribution.roundRobin(1, 2, 1)).partitions();
    return ClusterLayout.first(new Founding(1, 2, backupId), partitions, 0).begin(List.of(), 0);
  }

  @Test
  void shouldCommitEachVersionOfALayoutOnce() {
    // given
    first.process(new ReplaceLayout(changed(0)));

    // when
    first.restart();

    // then
    assertEquals(changed(0), first.state().scale().get().layout());
    assertRejected(Reason.INVALID_STATE, first.process(new ReplaceLayout(changed(0))).answer());
  }

  @Test
  void shouldRestartLayoutVersionsInARestoredCluster() {
    first.process(new ReplaceLayout(changed(0)));

    first.process(new ReplaceLayout(changed(7)));

    assertEquals(changed(7), first.state().scale().get().layout());
  }

  @Test
  @Tag("slow")
  void shouldGiveANewPartitionAllThatIsDeployedAndSet() {
    // given
    for (int i = 0; i < 40; i++)
      partitions.deploy(ModelBuilder.process("p" + i).start("start").end("end"));
    first.process(new CreateClusterVariable("limit", new byte[] {'5'}, ""));

    // when
    EngineFixture added = addPartition();

    // then
    assertEquals(40, added.state().processes().size());
    assertEquals("limit", added.state().clusterVariables().all().getFirst().name());
    assertEquals(3, Routing.ofKey(added.create("p39")));
  }

  @Test
  void shouldKeepTheNewestVersionThoughOlderOnesComeLater() {
    // given
    partitions.deploy(ModelBuilder.process("order").start("start").end("end"));
    EngineFixture added = partitions.add();
    first.process(new SetPartitionCount(3));

    // when
    long newest =
        partitions.deploy(ModelBuilder.process("order").start("start").task("work").end("end"));
    shareAll();

    // then
    assertEquals(2, added.state().processes().size());
    assertEquals(newest, added.state().processes().latest("order", EngineFixture.TENANT).key());
  }

  @Test
  void shouldRouteMessagesAsBefore() {
    // given
    partitions.deploy(waiting("order"));
    for (int i = 0; i < 12; i++) partitions.publish("paid", "key" + i, "{}", Duration.ofHours(1));
    addPartition();

    for (int i = 0; i < 12; i++) {
      // when
      EngineFixture partition = partitions.get(i / 4 + 1);
      partition.restart();
      long instance = partition.create("order", "{\"id\":\"key" + i + "\"}");
      partitions.settle();

      // then
      assertFalse(partition.isRunning(instance));
    }
  }

  @Test
  void shouldRetireOnlyOnceAMessageOnItsWayHasGoneToTheNext() {
    // given
    partitions.deploy(waiting("order"));
    EngineFixture added = addPartition();
    String key = partitions.correlationKeyOf(2);
    long ending = added.create("order", "{\"id\":\"" + key + "\"}");
    partitions.settle();
    long next = first.create("order", "{\"id\":\"" + key + "\"}");
    partitions.settle();
    assertFalse(retires(added));

    // when all its own mail has arrived, but the message has not
    partitions.publish("paid", key, "{}");
    added.cancel(ending);
    assertFalse(retires(added));
    partitions.deliver(3, 1, 100);
    partitions.deliver(3, 2, 100);

    // then
    assertFalse(retires(added));
    partitions.settle();
    assertTrue(retires(added));
    assertFalse(first.isRunning(next));
    added.restart();
    assertRejected(
        Reason.INVALID_STATE, added.process(EngineFixture.createCommand("order", "{}")).answer());
  }

  @Test
  void shouldStartFreshOnAPartitionWhoseIdWasUsedBefore() {
    // given
    partitions.deploy(waiting("order"));
    addPartition();
    partitions.get(2).broadcast("alarm", "{}");
    partitions.removeLast();

    // when
    first.process(new SetPartitionCount(2));
    partitions.settle();

    // then
    assertFalse(partitions.get(2).state().mailboxes().hasUnacknowledged());
    assertEquals(1, addPartition().state().processes().size());
  }
}
