package io.skep.domain.engine.process.businessid;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.process.businessid.IdCluster.HOUR_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.admin.scale.ScaleCommand;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.AssignBusinessId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// One running root instance for each process and business id, over all partitions.
class UniqueIdsTest {
  private final IdCluster cluster = new IdCluster();
  private final Partitions partitions = cluster.partitions;
  private final String id = cluster.idOf(3);
  private final String key = cluster.idOf(2);

  @BeforeEach
  void deploy() {
    partitions.deploy(ModelBuilder.process("order").start("start").task("work").end("end"));
    partitions.deploy(
        ModelBuilder.process("claim").startOnMessage("start", "filed").task("work").end("end"));
  }

  @Test
  void shouldRefuseASecondInstanceOnEveryPartitionUntilTheFirstHasEnded() {
    // given
    cluster.setUnique(true);
    long first = cluster.created(1, "order", id);
    cluster.restart();

    // then
    for (int partition = 1; partition <= 3; partition++)
      assertRejected(Reason.ALREADY_EXISTS, cluster.create(partition, "order", id));

    // when
    partitions.ofKey(first).work("work");

    // then
    cluster.cancel(cluster.created(2, "order", id));
    partitions.assertNothingLeft();
  }

  @Test
  void shouldCountInstancesFromBeforeItWasSwitchedOn() {
    // given
    long first = cluster.created(1, "order", id);
    long second = cluster.created(2, "order", id);
    cluster.restart();

    // when
    cluster.setUnique(true);

    // then
    cluster.cancel(first);
    assertRejected(Reason.ALREADY_EXISTS, cluster.create(3, "order", id));
    cluster.cancel(second);
    cluster.created(3, "order", id);
  }

  @Test
  void shouldGrantNothingUntilAllPartitionsHaveReportedTheirInstances() {
    // given
    cluster.created(2, "order", id);
    cluster.get(1).process(new BusinessIdCommand.ConfigureUniqueness(true));
    partitions.deliver(1, 3, Integer.MAX_VALUE);

    // when
    Answer early = cluster.create(3, "order", id);
    cluster.send("filed", cluster.idOf(3), id, 0);
    cluster.restart();

    // then
    assertEquals(new Answer.Redirected(3), early);
    assertEquals(List.of(), cluster.businessIds("claim"));
    partitions.settle();
    assertRejected(Reason.ALREADY_EXISTS, cluster.create(3, "order", id));
    assertEquals(List.of(id), cluster.businessIds("claim"));
  }

  @Test
  void shouldAllowDuplicatesAgainWhenSwitchedOffAndCountEachOnceWhenSwitchedOn() {
    // given
    cluster.setUnique(true);
    long first = cluster.created(1, "order", id);

    // when
    cluster.setUnique(false);
    long second = cluster.created(1, "order", id);
    cluster.setUnique(true);
    cluster.cancel(first);
    cluster.cancel(second);

    // then
    partitions.assertNothingLeft();
  }

  @Test
  void shouldScopeIdsByProcessAndNotCountCalledInstances() {
    // given
    partitions.deploy(
        ModelBuilder.process("outer").start("start").call("call", "order").end("end"));
    cluster.setUnique(true);

    // when
    long outer = cluster.created(1, "outer", id);
    long own = cluster.created(1, "order", id);

    // then
    assertEquals(List.of(id, id), cluster.businessIds("order"));
    cluster.cancel(outer);
    assertRejected(Reason.ALREADY_EXISTS, cluster.create(1, "order", id));
    cluster.cancel(own);
    partitions.assertNothingLeft();
  }

  @Test
  void shouldMoveTheIdWithAMigrationWithoutCheckingIt() {
    // given
    long target =
        partitions.deploy(ModelBuilder.process("other").start("start").task("work").end("end"));
    cluster.setUnique(true);
    long there = cluster.created(1, "other", id);
    long moved = cluster.created(1, "order", id);

    // when
    var migrate = new MigrateProcessInstance(moved, target, List.of(new Mapping("work", "work")));
    assertInstanceOf(Answer.Done.class, partitions.ofKey(moved).process(migrate).answer());
    cluster.cancel(there);

    // then
    assertRejected(Reason.ALREADY_EXISTS, cluster.create(1, "other", id));
    cluster.cancel(cluster.created(1, "order", id));
    cluster.cancel(moved);
    partitions.assertNothingLeft();
  }

  @Test
  void shouldLetKeptMessagesStartOneAfterTheOtherAndDropOthers() {
    // given
    cluster.setUnique(true);
    cluster.publish("filed", key, id, 0);

    // when
    cluster.publish("filed", cluster.idOf(3), id, 0);
    cluster.publish("filed", cluster.idOf(3), id, 1_000);
    cluster.publish("filed", cluster.idOf(1), id, HOUR_MS);
    cluster.publish("filed", cluster.idOf(3), id, HOUR_MS);
    cluster.pass(Duration.ofSeconds(2));
    cluster.restart();

    // then
    for (int partition : List.of(2, 1, 3)) {
      assertEquals(List.of(id), cluster.businessIds("claim"));
      long running = cluster.running("claim").getFirst().key();
      assertEquals(partition, Routing.ofKey(running));
      cluster.cancel(running);
    }
    cluster.pass(Duration.ofHours(1));
    partitions.assertNothingLeft();
  }

  @Test
  void shouldStartTheOldestMessageFirstEvenIfItsClaimArrivesLast() {
    assertEquals(List.of(2, 1, 3), partitionsOfStartsWithSlowClaims());
  }

  @Test
  void shouldStartMessagesInTheOrderOfTheirClaimsUnderLogicVersion10() {
    cluster.get(3).follow(10);

    assertEquals(List.of(3, 1, 2), partitionsOfStartsWithSlowClaims());
  }

  /// Publishes on partitions 2, 1 and 3 while the ID is in use. The claims arrive in reverse order,
  /// and the newer messages expire sooner.
  private List<Integer> partitionsOfStartsWithSlowClaims() {
    cluster.setUnique(true);
    cluster.publish("filed", otherKeyOf(3), id, 0);
    long timeToLiveMs = HOUR_MS;
    for (int partition : List.of(2, 1, 3)) {
      cluster.send("filed", cluster.idOf(partition), id, timeToLiveMs);
      timeToLiveMs /= 2;
      for (int each = 1; each <= 3; each++) cluster.get(each).pass(Duration.ofMillis(1));
    }
    partitions.deliver(1, 3, 1);
    cluster.restart();
    partitions.settle();
    var starts = new ArrayList<Integer>();
    for (int i = 0; i < 3; i++) {
      cluster.cancel(cluster.running("claim").getFirst().key());
      assertEquals(List.of(id), cluster.businessIds("claim"));
      starts.add(Routing.ofKey(cluster.running("claim").getFirst().key()));
    }
    return starts;
  }

  @Test
  void shouldKeepThePlaceOfAMessageThatWaitedForItsCorrelationKey() {
    // given: the messages are published in the same millisecond, on one partition
    cluster.setUnique(true);
    cluster.publish("filed", cluster.idOf(1), id, 0);
    cluster.publish("filed", key, "other", 0);
    cluster.publish("filed", key, id, HOUR_MS);
    cluster.publish("filed", otherKeyOf(2), id, HOUR_MS);
    cluster.cancel(cluster.get(2).element("claim").key());

    // when
    cluster.cancel(cluster.get(1).element("claim").key());

    // then
    long started = cluster.get(2).element("claim").key();
    assertEquals(key, cluster.get(2).state().startLocks().heldBy(started).correlationKey());
  }

  private String otherKeyOf(int partitionId) {
    for (int i = 0; ; i++)
      if (partitions.ofCorrelationKey("other" + i).equals(cluster.get(partitionId)))
        return "other" + i;
  }

  @Test
  void shouldPassOverAKeptMessageWhoseIdIsInUse() {
    // given
    cluster.setUnique(true);
    cluster.publish("filed", cluster.idOf(1), id, 0);
    cluster.publish("filed", key, "first", 0);
    cluster.publish("filed", key, id, HOUR_MS);
    cluster.publish("filed", key, "free", HOUR_MS);

    // when
    cluster.cancel(cluster.get(2).element("claim").key());

    // then
    assertEquals(List.of("free", id), cluster.businessIds("claim"));
  }

  @Test
  void shouldReportWhetherACorrelationStartedAnInstance() {
    // given
    cluster.setUnique(true);

    // when
    Answer first = cluster.correlate("filed", key, id);
    Answer second = cluster.correlate("filed", cluster.idOf(3), id);

    // then
    assertTrue(
        cluster.isRunning(assertInstanceOf(Answer.MessageTaken.class, first).processInstanceKey()));
    assertRejected(Reason.ALREADY_EXISTS, second);
  }

  @Test
  void shouldRefuseAnAssignment() {
    // given
    long instance = cluster.get(2).create("order");
    cluster.setUnique(true);

    // then
    assertRejected(
        Reason.INVALID_STATE, cluster.get(2).process(new AssignBusinessId(instance, id)).answer());
  }

  @Test
  void shouldForgetTheIdsButNotTheSettingInAPurge() {
    // given
    cluster.setUnique(true);
    cluster.created(1, "order", id);

    // when
    for (int partition = 1; partition <= 3; partition++)
      cluster.get(partition).process(new PurgePartition(List.of()));
    deploy();

    // then
    cluster.created(1, "order", id);
    assertRejected(Reason.ALREADY_EXISTS, cluster.create(1, "order", id));
  }

  @Test
  void shouldSendTheSettingToAnAddedPartition() {
    // given
    cluster.setUnique(true);
    EngineFixture added = partitions.add();

    // when
    cluster.get(1).process(new ScaleCommand.SetPartitionCount(4));
    partitions.settle();

    // then
    assertTrue(added.state().claims().uniqueness().isOn());
  }

  @Test
  void shouldNeverRunTwoWithOneIdHoweverMailIsDelayed() {
    long seed = Seeds.first();
    var random = new SplittableRandom(seed);
    List<String> texts = List.of(cluster.idOf(1), key, id);
    partitions.deploy(
        ModelBuilder.process("both")
            .start("start")
            .task("work")
            .end("end")
            .startOnMessage("message", "sent")
            .task("more")
            .end("done"));
    for (int partition = 1; partition <= 3; partition++) cluster.get(partition).limitFollowUps(3);
    cluster.setUnique(true);

    for (int step = 0; step < 600; step++) {
      int partition = 1 + random.nextInt(3);
      String businessId = texts.get(random.nextInt(3));
      List<ElementInstance> running = cluster.running("both");
      switch (random.nextInt(10)) {
        case 0 -> cluster.create(partition, "both", businessId);
        case 1, 2 ->
            cluster.send(
                "sent",
                random.nextBoolean() ? "" : texts.get(partition - 1),
                businessId,
                random.nextInt(2) * 5_000L);
        case 3 ->
            running.stream()
                .skip(random.nextInt(3))
                .findFirst()
                .ifPresent(root -> partitions.ofKey(root.key()).cancel(root.key()));
        case 4 -> cluster.get(partition).pass(Duration.ofSeconds(1));
        case 5 -> cluster.get(partition).settle();
        default -> partitions.deliver(partition, 1 + random.nextInt(3), 1 + random.nextInt(3));
      }
      List<String> ids = cluster.businessIds("both");
      assertEquals(ids.stream().distinct().toList(), ids, "repeat with -DfirstSeed=" + seed);
    }

    cluster.pass(Duration.ofHours(1));
    for (ElementInstance root : cluster.running("both")) cluster.cancel(root.key());
    partitions.assertNothingLeft();
  }
}
