package io.skep.domain.engine.admin.recovery;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.Events.message;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.skep.domain.Seeds;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.admin.clustervariable.ClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.DeleteClusterVariable;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.BeginRecovery;
import io.skep.domain.engine.admin.savedview.SavedView;
import io.skep.domain.engine.admin.savedview.SavedViewCommand;
import io.skep.domain.engine.admin.savedview.SavedViewCommand.CreateSavedView;
import io.skep.domain.engine.admin.savedview.SavedViewCommand.DeleteSavedView;
import io.skep.domain.engine.admin.savedview.SavedViewCommand.UpdateSavedView;
import io.skep.domain.engine.admin.savedview.ViewContent;
import io.skep.domain.engine.admin.savedview.ViewOwner;
import io.skep.domain.engine.admin.savedview.Viewer;
import io.skep.domain.engine.admin.scale.ScaleCommand.FlushMail;
import io.skep.domain.engine.admin.scale.ScaleCommand.RetirePartition;
import io.skep.domain.engine.admin.slot.SlotCommand;
import io.skep.domain.engine.kernel.outbox.OutboxCommand;
import io.skep.domain.engine.process.deployment.DefinitionRepairs;
import io.skep.domain.engine.process.deployment.DeploymentCommand;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeCommand.LimitJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseJobType;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.slot.SlotTable;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveriesTest {
  private static final Viewer ADA =
      new Viewer(new ViewOwner("ada", false, 0, ""), false, List.of(TENANT), List.of());

  private final Partitions cluster = new Partitions(3);
  private long recoveryId = EngineFixture.START_MS;

  private static ModelBuilder order() {
    return ModelBuilder.process("order")
        .start("start")
        .receive("wait", message("paid", "id"))
        .task("ship");
  }

  /// Its events compete, so an instance asks the home for buffered messages.
  private static ModelBuilder race() {
    return ModelBuilder.process("race")
        .start("start")
        .firstOf("gateway")
        .waitFor("paid", message("paid", "id"))
        .at("gateway")
        .waitFor("late", Events.after("P1D"));
  }

  private static String id(String correlationKey) {
    return "{\"id\":\"%s\"}".formatted(correlationKey);
  }

  private void begin() {
    recoveryId += 1_000;
    for (int id = 1; id <= cluster.count(); id++) {
      cluster.get(id).setClock(recoveryId);
      cluster.get(id).process(new BeginRecovery(recoveryId, cluster.count(), cluster.count()));
    }
  }

  private void recover() {
    begin();
    cluster.settle();
    assertNull(RecoveryMark.of(cluster.get(1).state()).waitingFor(recoveryId));
    for (int id = 1; id <= cluster.count(); id++)
      assertTrue(RecoveryMark.of(cluster.get(id).state()).isDone());
  }

  /// Does something on the whole cluster, which one partition then loses.
  private void lostOn(int partitionId, Runnable action) {
    int kept = cluster.get(partitionId).commandCount();
    action.run();
    cluster.settle();
    cluster.loseLogAfter(partitionId, kept);
  }

  private List<Long> definitionsOf(int partitionId) {
    return DefinitionRepairs.keys(
        0, Long.MAX_VALUE, Integer.MAX_VALUE, cluster.get(partitionId).state());
  }

  private List<String> variablesOf(int partitionId) {
    return cluster.get(partitionId).state().clusterVariables().all().stream()
        .map(ClusterVariable::name)
        .toList();
  }

  private void setVariable(String name) {
    cluster
        .get(1)
        .process(new CreateClusterVariable(name, new byte[] {'1'}, "", false, JsonObject.empty()));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldGiveAllPartitionsWhatOneHasLostOfDeploymentsAndSettings(int loser) {
    // given
    long deleted = cluster.deploy(race());
    setVariable("old");
    cluster.settle();
    lostOn(
        loser,
        () -> {
          cluster.deploy(order());
          cluster.get(1).process(new DeleteResource(deleted));
          cluster.get(1).process(new DeleteClusterVariable("old", ""));
          setVariable("new");
          cluster.get(1).process(new PauseJobType(TENANT, "ship", true));
        });
    List<Long> definitions = definitionsOf(3);

    // when
    recover();

    // then
    assertEquals(1, definitions.size());
    for (int id = 1; id <= 3; id++) {
      assertEquals(definitions, definitionsOf(id));
      assertEquals(List.of("new"), variablesOf(id));
      assertTrue(cluster.get(id).state().jobTypes().all().getFirst().isPaused());
    }
    long second = cluster.deploy(order().end("end"));
    assertEquals(2, cluster.get(2).state().processes().get(second).version());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldRepairTheProcessesOfASharedFile(int loser) {
    // given
    EngineFixture first = cluster.get(1);
    var file = first.file("all.bpmn", order().build(), race().build());
    lostOn(loser, () -> first.deploy(file));

    // when
    recover();

    // then
    assertEquals(2, definitionsOf(loser).size());
    assertEquals(1, cluster.get(loser).state().processes().files().count());
    assertTrue(cluster.get(loser).isRunning(cluster.get(loser).create("order", id("a"))));
  }

  @Test
  void shouldKeepTheSavedViewsThatTheFirstPartitionRecovers() {
    // given
    SavedView changed = saveView("Changed");
    SavedView deleted = saveView("Deleted");
    var lost = new ArrayList<SavedView>();
    lostOn(
        1,
        () -> {
          changeView(new UpdateSavedView(ADA, changed.key(), 1, view("Renamed")));
          changeView(new DeleteSavedView(ADA, deleted.key(), 1));
          lost.add(saveView("Lost"));
        });

    // when
    recover();

    // then
    assertEquals(List.of(changed, deleted), cluster.get(1).state().savedViews().all());
    // A link to the lost view must not open another one.
    assertTrue(saveView("Lost").key() > lost.getFirst().key());
  }

  private static ViewContent view(String name) {
    return new ViewContent(name, "tasks", "who=mine", List.of(), null);
  }

  private SavedView saveView(String name) {
    return changeView(new CreateSavedView(ADA.self(), view(name)));
  }

  private SavedView changeView(SavedViewCommand command) {
    Answer answer = cluster.get(1).process(command).answer();
    return assertInstanceOf(Answer.SavedViewChanged.class, answer).view();
  }

  @Test
  void shouldDelayDeploymentsUntilAllPartitionsHaveReported() {
    // given
    begin();
    EngineFixture first = cluster.get(1);
    var deploy = new DeployResources(List.of(first.file("order.bpmn", order().build())), TENANT);

    // when
    Answer early = first.process(deploy).answer();
    cluster.settle();
    first.process(deploy);

    // then
    assertEquals(new Answer.Redirected(1), early);
    assertEquals(1, definitionsOf(1).size());
  }

  @Test
  void shouldUseNoKeyAndNoPositionOfTheLostEntries() {
    // given
    cluster.deploy(order());
    int kept = cluster.get(2).commandCount();
    long lost = cluster.get(2).create("order", id("a"));
    long position = cluster.get(2).engine().position();
    cluster.loseLogAfter(2, kept);

    // when
    recover();

    // then
    assertTrue(cluster.get(2).create("order", id("a")) > lost + 1_000_000);
    assertTrue(cluster.get(2).engine().position() > position + 1_000_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldRunUnacknowledgedMessagesOnceAlsoIfTheRecoveryIsRepeated(int attempts) {
    // given
    cluster.deploy(
        ModelBuilder.process("count")
            .start("start")
            .waitFor("one", Events.signal("go"))
            .waitFor("two", Events.signal("go"))
            .waitFor("three", Events.signal("go")));
    cluster.get(2).create("count");
    cluster.get(3).broadcast("go", "{}");
    cluster.get(3).broadcast("go", "{}");
    cluster.bring(3, 2, 1);

    // when
    for (int i = 1; i < attempts; i++) begin();
    recover();

    // then
    assertEquals(1, cluster.get(2).elements("three").size());
  }

  @Test
  void shouldIgnoreTheMessagesOfARemovedLeader() {
    // given
    cluster.deploy(order());
    long next = cluster.get(2).state().mailboxes().get(1).lastReceived() + 1;
    recover();
    List<Long> definitions = definitionsOf(2);

    // when
    cluster
        .get(2)
        .process(
            new OutboxCommand.ReceiveMessages(
                1,
                next,
                List.of(new DeploymentCommand.DistributeDeletion(definitions.getFirst()))));

    // then
    assertEquals(definitions, definitionsOf(2));
  }

  @Test
  void shouldOpenSubscriptionsAgainThatTheirHomeHasLost() {
    // given
    cluster.deploy(order());
    String key = cluster.correlationKeyOf(3);
    lostOn(3, () -> cluster.get(2).create("order", id(key)));

    // when
    recover();
    cluster.publish("paid", key, "{}", Duration.ZERO);
    cluster.settle();

    // then
    assertEquals(1, cluster.get(2).elements("ship").size());
  }

  @Test
  void shouldCloseSubscriptionsOfLostInstances() {
    // given
    cluster.deploy(order());
    lostOn(2, () -> cluster.get(2).create("order", id(cluster.correlationKeyOf(3))));

    // when
    recover();

    // then
    assertEquals(0, cluster.get(3).state().messageSubscriptions().count());
  }

  @Test
  void shouldDeliverAMessageAgainThatTheInstanceHasLost() {
    // given
    cluster.deploy(order());
    String key = cluster.correlationKeyOf(3);
    cluster.get(2).create("order", id(key));
    cluster.settle();
    int kept = cluster.get(2).commandCount();
    cluster.publish("paid", key, "{}", Duration.ZERO);
    cluster.deliver(3, 2, 1);
    cluster.loseLogAfter(2, kept);

    // when
    recover();

    // then
    assertEquals(1, cluster.get(2).elements("ship").size());
    cluster.assertSubscriptionsMatch();
  }

  @Test
  void shouldNotDeliverAMessageAgainWhoseHomeHasLostTheAnswer() {
    // given
    cluster.deploy(order());
    String key = cluster.correlationKeyOf(3);
    cluster.get(2).create("order", id(key));
    cluster.get(2).create("order", id(key));
    cluster.settle();
    cluster.publish("paid", key, "{}");
    lostOn(3, () -> {});

    // when
    recover();

    // then
    assertEquals(1, cluster.get(2).elements("ship").size());
    assertEquals(1, cluster.get(2).elements("wait").size());
    cluster.assertSubscriptionsMatch();
  }

  @Test
  void shouldHandOutLimitedJobsAgainWhoseReportWasLost() {
    // given
    cluster.deploy(ModelBuilder.process("pack").start("start").task("pack"));
    cluster.get(1).process(new LimitJobType(TENANT, "pack", new JobLimit(5, 0, 1_000, "", 0, 0)));
    cluster.settle();
    cluster.get(2).create("pack");
    int kept = cluster.get(1).commandCount();
    assertEquals(List.of(), cluster.get(2).activate("pack", 1));
    cluster.deliver(2, 1, Integer.MAX_VALUE);
    cluster.loseLogAfter(1, kept);

    // when
    recover();
    var jobs = new ArrayList<>(cluster.get(2).activate("pack", 1));
    cluster.settle();
    jobs.addAll(cluster.get(2).activate("pack", 1));

    // then
    assertEquals(1, jobs.size());
  }

  @Test
  void shouldFinishASlotMoveWhoseReportsWereLost() {
    // given
    cluster.deploy(order());
    cluster.activate();
    cluster.get(1).process(new SlotCommand.MoveSlots(4));
    for (int id = 2; id <= 4; id++) cluster.deliver(1, id, Integer.MAX_VALUE);
    lostOn(1, () -> {});
    cluster.loseLogAfter(3, 0);

    // when
    recover();

    // then
    for (int id = 1; id <= 4; id++)
      assertEquals(new SlotTable(4, null), SlotTable.of(cluster.get(id).state()));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void shouldRetireAPartitionWhoseFlushWasLost(int loser) {
    // given
    cluster.activate();
    cluster.settle();
    int kept = cluster.get(loser).commandCount();
    cluster.get(4).process(new RetirePartition());
    for (int id = 1; id <= 3; id++) cluster.deliver(4, id, Integer.MAX_VALUE);
    cluster.loseLogAfter(loser, kept);

    // when
    begin();
    flushAgain(4);
    cluster.retireLast();

    // then
    assertEquals(3, cluster.count());
    assertNull(RecoveryMark.of(cluster.get(1).state()).waitingFor(recoveryId));
  }

  @Test
  void shouldNotRetireAPartitionBeforeItHasReconciled() {
    // given
    cluster.activate();
    cluster.get(4).process(new RetirePartition());
    cluster.settle();

    // when
    begin();
    for (int id = 1; id <= 3; id++) cluster.deliver(4, id, Integer.MAX_VALUE);

    // then
    assertEquals(
        new RepeatedFlush.Delay("partition 4 to reconcile with the others", 0),
        new RepeatedFlush(recoveryId).next(cluster.get(4).state()));
  }

  /// Acts as the leader of a retiring partition.
  private void flushAgain(int partitionId) {
    var flush = new RepeatedFlush(recoveryId);
    for (int round = 0; round < 10; round++) {
      RepeatedFlush.Delay delay = flush.next(cluster.get(partitionId).state());
      if (delay == null) return;
      if (delay.partitionToAsk() == 0) {
        cluster.settle();
        continue;
      }
      Answer answer =
          cluster.get(delay.partitionToAsk()).process(new FlushMail(partitionId)).answer();
      assertInstanceOf(Answer.Done.class, answer);
      flush.asked();
    }
    fail("the flush does not end");
  }

  @Test
  void shouldEndASubscriptionWhoseHeldMessageItsHomeHasLost() {
    // given: the instance has the message, and waits for the report on the buffer
    cluster.deploy(race());
    cluster.settle();
    String key = cluster.correlationKeyOf(1);
    int kept = cluster.get(1).commandCount();
    cluster.publish("paid", key, "{}");
    cluster.get(2).create("race", id(key));
    cluster.deliver(2, 1, 10);
    cluster.deliver(1, 2, 2);
    cluster.loseLogAfter(1, kept);

    // when
    recover();

    // then
    assertEquals(0, cluster.get(2).state().elements().size());
    cluster.assertSubscriptionsMatch();
  }

  @Test
  void shouldEndASubscriptionWhoseHeldCorrelationItsHomeHasLost() {
    // given
    cluster.deploy(race());
    cluster.settle();
    String key = cluster.correlationKeyOf(1);
    int kept = cluster.get(1).commandCount();
    cluster.get(2).create("race", id(key));
    cluster.deliver(2, 1, 1);
    cluster.get(1).process(new CorrelateAtOnce("paid", key, JsonObject.empty(), Tenants.DEFAULT));
    cluster.deliver(2, 1, 10);
    cluster.deliver(1, 2, 2);
    cluster.loseLogAfter(1, kept);

    // when
    recover();

    // then
    assertEquals(0, cluster.get(2).state().elements().size());
    cluster.assertSubscriptionsMatch();
  }

  @Test
  @Tag("slow")
  void shouldAgreeWhereverTheLogsEnd() {
    Seeds.of(20, random -> new RecoveriesTest().recoverAtRandom(random));
  }

  private void recoverAtRandom(SplittableRandom random) {
    // given
    cluster.deploy(order());
    cluster.deploy(race());
    int[] first = IntStream.rangeClosed(1, 3).map(id -> cluster.get(id).commandCount()).toArray();
    var keys = new ArrayList<String>();
    for (int step = 0; step < 60; step++) act(step, keys, random);
    var surviving = new TreeSet<Long>();
    for (int id = 1; id <= 3; id++) {
      cluster.loseLogAfter(id, random.nextInt(first[id - 1], cluster.get(id).commandCount() + 1));
      surviving.addAll(definitionsOf(id));
    }

    // when
    if (random.nextInt(4) == 0) {
      begin();
      for (int i = random.nextInt(20); i > 0; i--) deliverSome(random);
    }
    recover();

    // then
    cluster.assertSubscriptionsMatch();
    for (String key : keys) cluster.publish("paid", key, "{}", Duration.ZERO);
    cluster.settle();
    for (int id = 1; id <= 3; id++) {
      assertEquals(List.copyOf(surviving), definitionsOf(id));
      assertEquals(variablesOf(1), variablesOf(id));
      cluster.get(id).work("ship");
      assertEquals(0, cluster.get(id).state().elements().size(), "waiting elements");
    }
  }

  private void act(int step, List<String> keys, SplittableRandom random) {
    switch (random.nextInt(12)) {
      case 0 ->
          cluster
              .get(1)
              .deploy(
                  cluster
                      .get(1)
                      .file("p.bpmn", ModelBuilder.process("p" + step).start("start").build()));
      case 1 -> setVariable("v" + step);
      case 2, 3 -> {
        keys.add("key" + step);
        cluster
            .get(random.nextInt(1, 4))
            .create(random.nextBoolean() ? "order" : "race", id(keys.getLast()));
      }
      case 4 -> {
        if (!keys.isEmpty()) cluster.publish("paid", keys.get(random.nextInt(keys.size())), "{}");
      }
      default -> deliverSome(random);
    }
  }

  private void deliverSome(SplittableRandom random) {
    int from = random.nextInt(1, 4);
    int to = random.nextInt(1, 4);
    if (random.nextInt(4) == 0) cluster.bring(from, to, random.nextInt(1, 5));
    else cluster.deliver(from, to, random.nextInt(1, 5));
  }
}
