package io.skep.domain.engine.process.businessid;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.BeginRecovery;
import io.skep.domain.engine.process.element.ElementInstance;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HolderRecountsTest {
  private final IdCluster cluster = new IdCluster();
  private final Partitions partitions = cluster.partitions;
  private final String id = cluster.idOf(3);
  private final String key = cluster.idOf(2);

  HolderRecountsTest() {
    partitions.deploy(
        ModelBuilder.process("claim").startOnMessage("start", "filed").task("work").end("end"));
    cluster.setUnique(true);
  }

  private void beginRecovery() {
    for (int partition = 1; partition <= 3; partition++)
      cluster.get(partition).process(new BeginRecovery(EngineFixture.START_MS, 3, 3));
  }

  private void recover() {
    beginRecovery();
    partitions.settle();
  }

  private void lostOn(int partitionId, Runnable action) {
    int kept = cluster.get(partitionId).commandCount();
    action.run();
    partitions.settle();
    partitions.loseLogAfter(partitionId, kept);
  }

  private int claims() {
    return cluster.get(3).state().claims().count();
  }

  @Test
  void shouldReleaseTheIdOfALostInstance() {
    // given
    lostOn(2, () -> cluster.publish("filed", key, id, 0));

    // when
    recover();

    // then
    assertEquals(0, claims());
  }

  @Test
  void shouldGiveAnIdWhoseReleaseWasLostToTheWaitingMessage() {
    // given
    cluster.publish("filed", key, id, 0);
    cluster.publish("filed", cluster.idOf(3), id, IdCluster.HOUR_MS);
    lostOn(3, () -> cluster.get(2).work("work"));

    // when
    recover();

    // then
    assertEquals(1, cluster.get(3).elements("claim").size());
    assertEquals(List.of(id), cluster.businessIds("claim"));
  }

  @Test
  void shouldKeepTheIdOfAnInstanceThatRunsOnAnotherPartition() {
    // given
    cluster.publish("filed", cluster.idOf(1), id, 0);
    lostOn(2, () -> cluster.publish("filed", key, id, 0));

    // when
    recover();

    // then
    assertEquals(1, claims());
  }

  @Test
  void shouldKeepAnIdThatPassesToAPartitionThatWasAlreadyAsked() {
    // given
    recover();
    cluster.publish("filed", key, id, 0);
    cluster.publish("filed", cluster.idOf(1), id, IdCluster.HOUR_MS);
    var claimKey = new long[1];
    cluster.get(3).state().claims().forEachKey(each -> claimKey[0] = each);
    var uniqueId = new UniqueId(EngineFixture.TENANT, "claim", id);

    // when
    cluster.get(2).work("work");
    cluster.get(2).process(new BusinessIdCommand.RecountHolders(uniqueId, claimKey[0], 1, 0, 1));
    partitions.settle();

    // then
    assertEquals(1, cluster.get(1).elements("claim").size());
    assertEquals(1, claims());
  }

  @Test
  @Tag("slow")
  void shouldKeepIdsUniqueWhileInstancesStartAndEndDuringTheCount() {
    Seeds.of(30, random -> new HolderRecountsTest().recountAtRandom(random));
  }

  private void recountAtRandom(SplittableRandom random) {
    // given
    if (random.nextBoolean()) cluster.publish("filed", cluster.idOf(random.nextInt(1, 4)), id, 0);
    lostOn(2, () -> cluster.publish("filed", key, id, 0));

    // when
    beginRecovery();
    for (int step = 0; step < 300; step++) {
      int partition = random.nextInt(1, 4);
      switch (random.nextInt(16)) {
        case 0 ->
            cluster.send(
                "filed", cluster.idOf(partition), id, random.nextBoolean() ? 0 : IdCluster.HOUR_MS);
        case 1 -> {
          for (ElementInstance root : cluster.get(partition).elements("claim"))
            cluster.get(partition).cancel(root.key());
        }
        case 2, 3, 4 -> partitions.repair(partition);
        default -> partitions.deliver(partition, random.nextInt(1, 4), random.nextInt(1, 4));
      }
      assertTrue(cluster.running("claim").size() <= 1, "instances with the same ID");
    }
    partitions.settle();

    // then
    assertEquals(cluster.running("claim").size(), claims());
  }
}
