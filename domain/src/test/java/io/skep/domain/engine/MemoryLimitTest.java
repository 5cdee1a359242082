package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.operation.modification.ModificationCommand;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An instance that grows across waits gets an incident, whatever it keeps its bytes in.
@Tag("slow")
class MemoryLimitTest extends GrowingInstance {
  private static final long LIMIT = new HeapLimits(SMALL_HEAP).weightBytes();
  private static final long MARGIN = LIMIT / 16;
  private static final int LOGIC_OF_0_6 = 18;

  private int values;

  @ParameterizedTest
  @ValueSource(ints = {100, 900, 2_000, 100_000})
  void shouldStopAReminderByTheBytesOfItsTasks(int valueBytes) {
    // given
    start(reminderWith(input(valueBytes)));

    // when
    passHoursUntilAnIncident();

    // then
    assertStoppedAtTheLimit();
    assertTrue(Weight.of((long) valueBytes * (elements() - 1)) < LIMIT, elements() + " elements");

    // when: neither timers, nor a restart, nor resolving the incident add anything
    long weight = weight();
    restart();
    assertEquals(weight, weight());
    assertEquals(Long.MAX_VALUE, engine.nextDueAtMs());
    for (int i = 0; i < 3; i++) {
      resolve();
      passHours(1);
    }

    // then
    assertStoppedAtTheLimit();
    assertCancels();
  }

  @Test
  void shouldContinueWithALargerHeap() {
    // given
    start(reminderWith(input(100_000)));
    passHoursUntilAnIncident();
    int before = elements();

    // when
    engine.limitTo(194);
    resolve();

    // then
    assertEquals(List.of(), incidents);
    assertTrue(elements() > before);
  }

  @Test
  void shouldCountAValueOnceThatAllTasksShare() {
    // given
    String text = "x".repeat(100_000);
    start(reminderWith(FakeExpression.mapping("letter", _ -> text)));

    // when
    passHours(10);

    // then
    assertEquals(List.of(), incidents);
    assertEquals(1_024, elements());
  }

  @Test
  void shouldCountTheTextsOfJobs() {
    // given
    Expression type = FakeExpression.of("type", _ -> distinct(10_000));
    start(remind(ModelBuilder.process("order").start("start").task("approve").type(type)));

    // when
    passHoursUntilAnIncident();

    // then
    assertStoppedAtTheLimit();
    assertTrue(elements() < 250, elements() + " elements");
  }

  @Test
  void shouldCountCalledInstancesTowardTheirRoot() {
    // given
    deploy("called", ModelBuilder.process("called").start("start").task("work").inputs(input(900)));
    start(remind(ModelBuilder.process("order").start("start").call("approve", "called")));

    // when
    passHoursUntilAnIncident();

    // then
    assertEquals(List.of(instance), stoppedKeys());
    assertWeightBetween(LIMIT, LIMIT + MARGIN);
    long weight = weight();
    restart();
    assertEquals(weight, weight());
    assertCancels();
  }

  @Test
  void shouldStopAProcessThatCallsItselfTwiceAfterEachWait() {
    // given
    start(
        ModelBuilder.process("order")
            .start("start")
            .waitFor("pause", Events.after("PT1H"))
            .each(Each.times(2))
            .call("again", "order"));

    // when
    passHours(16);

    // then
    assertFalse(incidents.isEmpty());
    assertEquals(Long.MAX_VALUE, engine.nextDueAtMs());
    // Each instance that was still waiting has got an incident instead of its timer.
    assertWeightBetween(LIMIT, LIMIT * 3 / 2);
    restart();
    assertCancels();
  }

  @Test
  void shouldRefuseResultsOfActiveElementsBeyondTheLimit() {
    // given
    start(
        ModelBuilder.process("order")
            .start("start")
            .each(Each.times(500))
            .subProcess("item")
            .start("begin")
            .waitFor("pause", Events.after("PT1H"))
            .outputs(input(100_000))
            .task("work")
            .endSubProcess()
            .inputs(FakeExpression.mapping("letter", _ -> "")));

    // when
    passHours(1);

    // then
    assertEquals(IncidentType.MESSAGE_SIZE_EXCEEDED, incidents.getLast().type());
    assertWeightBetween(LIMIT, LIMIT + 4 * MARGIN);
    assertCancels();
  }

  @Test
  void shouldLetAnInstanceOfRelease06AddAMarginToItsSize() {
    // given
    logicVersion = LOGIC_OF_0_6;
    start(reminderWith(input(10_000)));
    passHours(9);
    long before = weight();
    assertTrue(before > 2 * LIMIT);
    assertEquals(List.of(), incidents);

    // when
    logicVersion = Engine.LOGIC_VERSION;
    passHours(1);

    // then
    assertEquals(List.of(instance), stoppedKeys());
    assertWeightBetween(before + MARGIN - 1_000, before + MARGIN + Weight.of(11_000));
  }

  @Test
  void shouldRestartTheCyclesOfAnInstanceThatRelease06HasStopped() {
    // given
    logicVersion = LOGIC_OF_0_6;
    start(reminder());
    passHoursUntilAnIncident();

    // when
    logicVersion = Engine.LOGIC_VERSION;
    engine.limitTo(194);
    resolve();

    // then
    assertEquals(List.of(), incidents);
    assertEquals(elements(), engine.state().due().dueAt(Long.MAX_VALUE, Integer.MAX_VALUE).size());
  }

  @Test
  void shouldLeaveRoomForElementsBesideAllVariablesThatClientsMaySet() {
    // given
    String text = "x".repeat((int) new HeapLimits(SMALL_HEAP).instanceBytes() - 100);
    deploy(ModelBuilder.process("order").start("start").each(Each.times(500)).task("send"));

    // when
    process(createCommand("order", "{\"text\":\"%s\"}".formatted(text)));

    // then
    assertEquals(List.of(), incidents);
    assertEquals(500, count("send") - 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {LOGIC_OF_0_6, LOGIC_OF_0_6 + 1})
  void shouldQueueTheStepsOfAProcessThatHasAddedManyBytesInAnEntry(int logic) {
    // given
    logicVersion = logic;
    deploy(ModelBuilder.process("order").start("start").task("approve").inputs(input(100_000)));

    // when
    engine.enter(1);
    for (int i = 0; i < 200; i++) processOne(createCommand("order", "{}"));

    // then
    assertEquals(logic == LOGIC_OF_0_6 ? 200 : 56, count("approve"));
    engine.enter(0);
    process(new ContinueFollowUps());
    assertEquals(200, count("approve"));
  }

  @Test
  void shouldKeepTheCyclesOfAStoppedInstanceWaitingAcrossASuspension() {
    // given
    start(reminder());
    passHours(14);
    int steps = stoppedSteps();

    // when
    process(new SuspendProcessInstance(instance));
    restart();
    process(new ResumeProcessInstance(instance));
    passHours(1);

    // then
    assertStoppedAtTheLimit();
    assertEquals(steps, stoppedSteps());
    restart();
    process(new SuspendProcessInstance(instance));
    assertCancels();
  }

  @Test
  void shouldStopGrowingAfterAMigrationToACorrectedModel() {
    // given
    start(reminder());
    passHours(14);
    deploy(reminded().end("reminded"));
    long target = engine.state().processes().version("order", 2, TENANT).key();
    var mappings =
        List.of("approve", "late", "remind").stream()
            .map(id -> new ModificationCommand.Mapping(id, id))
            .toList();

    // when
    assertInstanceOf(
        Answer.Done.class, process(new MigrateProcessInstance(instance, target, mappings)));
    restart();
    engine.limitTo(194);
    resolve();
    passHours(1);

    // then
    assertEquals(List.of(), incidents);
    assertEquals(elements(), engine.state().due().dueAt(nowMs + HOUR_MS, Integer.MAX_VALUE).size());
  }

  @Test
  void shouldDeclineSignalsAndKeepMessagesBufferedWhileStopped() {
    // given
    start(
        ModelBuilder.process("order")
            .handler("notes", Events.message("note", "id"), false)
            .task("read")
            .endHandler()
            .start("start")
            .task("approve")
            .accompaniedBy("late", Events.signal("hurry"))
            .to("approve"));
    var hurry = new BroadcastSignal("hurry", json("{}"), TENANT);
    for (int i = 0; i < 14; i++) process(hurry);
    assertStoppedAtTheLimit();
    int steps = stoppedSteps();

    // when
    process(hurry);
    for (int i = 0; i < 3; i++)
      process(new PublishMessage("note", "a", HOUR_MS, "", json("{}"), TENANT));

    // then: one step reopens the subscription
    assertEquals(steps + 1, stoppedSteps());
    engine.limitTo(194);
    resolve();
    assertEquals(List.of(), incidents);
    assertEquals(3, count("read"));
  }

  private String distinct(int length) {
    return "%08d".formatted(values++) + "x".repeat(length - 8);
  }

  private Expression input(int length) {
    return FakeExpression.mapping("letter", _ -> distinct(length));
  }

  private static ModelBuilder reminderWith(Expression inputs) {
    return remind(ModelBuilder.process("order").start("start").task("approve").inputs(inputs));
  }

  private static ModelBuilder remind(ModelBuilder atActivity) {
    return atActivity.accompaniedBy("late", Events.every("R/PT1H")).to("approve");
  }

  private void passHoursUntilAnIncident() {
    for (int i = 0; i < 14 && incidents.isEmpty(); i++) passHours(1);
  }

  private long weight() {
    return engine.state().elements().weights().ofTree(root().owner());
  }

  private List<Long> stoppedKeys() {
    return incidents.stream().map(IncidentCreated::elementInstanceKey).toList();
  }

  private void assertWeightBetween(long least, long most) {
    assertTrue(weight() >= least && weight() <= most, () -> weight() + " bytes, limit " + LIMIT);
  }

  private void assertStoppedAtTheLimit() {
    assertEquals(List.of(instance), stoppedKeys());
    String message = incidents.getFirst().message();
    assertTrue(message.contains("fit into %d MB".formatted(LIMIT >> 20)), message);
    assertWeightBetween(LIMIT - MARGIN, LIMIT + MARGIN);
  }
}
