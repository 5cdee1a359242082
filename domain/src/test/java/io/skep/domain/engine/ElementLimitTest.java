package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.kernel.store.Presence;
import io.skep.domain.engine.operation.modification.ModificationCommand;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.limits.ElementLimit;
import io.skep.domain.engine.process.element.limits.Runaways;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An instance that grows across waits gets an incident. Without the fixture, whose checks of each
/// turn would take minutes.
@Tag("slow")
class ElementLimitTest {
  private static final int SMALL_HEAP = 1;
  private static final int LIMIT = ElementLimit.of(new HeapLimits(SMALL_HEAP));
  private static final long HOUR_MS = 3_600_000;
  private static final int LOGIC_OF_0_5 = 17;

  private final FakeResources resources = new FakeResources();
  private final CheckpointMemory checkpoints = new CheckpointMemory();
  private final List<IncidentCreated> incidents = new ArrayList<>();
  private Engine engine = newEngine();
  private int logicVersion = Engine.LOGIC_VERSION;
  private long nowMs = EngineFixture.START_MS;
  private long instance;

  @BeforeEach
  void useASmallHeap() {
    engine.limitTo(SMALL_HEAP);
  }

  @Test
  void shouldStopAReminderThatLeadsBackIntoItsTaskUntilTheIncidentIsResolved() {
    // given
    start(reminder());

    // when
    passHours(13);

    // then
    assertStoppedAt(LIMIT);
    assertTrue(incidents.getFirst().message().contains("of process 'order'"));

    // when: the timers add nothing, also after a restart
    int steps = stoppedSteps();
    restart();
    passHours(3);

    // then
    assertEquals(steps, stoppedSteps());
    assertEquals(Long.MAX_VALUE, engine.nextDueAtMs());
    assertFalse(engine.state().due().hasPostponed());

    // when
    resolve();
    passHours(1);

    // then
    assertStoppedAt(2 * LIMIT);
    assertCancels();
  }

  @Test
  void shouldNotLetResolvedIncidentsGrowAnInstanceBeyondTheHeap() {
    // given
    start(reminder());
    passHours(13);

    // when
    for (int i = 0; i < 4; i++) {
      resolve();
      passHours(1);
    }

    // then
    assertStoppedAt(20_000);
    assertTrue(incidents.getFirst().message().contains("increase SKEP_MEMORY"));

    // when
    engine.limitTo(194);
    resolve();

    // then
    assertEquals(List.of(), incidents);
    assertTrue(elements() > 20_000);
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
    assertStoppedAt(LIMIT);
    assertEquals(steps, stoppedSteps());
    restart();
    process(new SuspendProcessInstance(instance));
    assertCancels();
  }

  @Test
  void shouldStopGrowingAfterAMigrationToACorrectedModel() {
    // given
    start(reminder());
    passHours(13);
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
    resolve();
    passHours(1);

    // then
    assertEquals(List.of(), incidents);
    assertTrue(elements() <= LIMIT + 1, () -> elements() + " elements");
    assertEquals(elements(), engine.state().due().dueAt(nowMs + HOUR_MS, 2 * LIMIT).size());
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
    for (int i = 0; i < 13; i++) process(hurry);
    assertStoppedAt(LIMIT);
    int steps = stoppedSteps();

    // when
    process(hurry);
    for (int i = 0; i < 3; i++)
      process(new PublishMessage("note", "a", HOUR_MS, "", json("{}"), TENANT));

    // then: one step reopens the subscription
    assertEquals(steps + 1, stoppedSteps());
    resolve();
    assertEquals(List.of(), incidents);
    assertEquals(3, count("read"));
  }

  @Test
  void shouldGiveAnInstanceOfAnEarlierReleaseItsSizePlusTheLimit() {
    // given
    logicVersion = LOGIC_OF_0_5;
    start(reminder());
    passHours(13);
    assertEquals(8_192, elements());

    // when
    logicVersion = Engine.LOGIC_VERSION;
    passHours(1);

    // then
    assertStoppedAt(8_192 + LIMIT);
  }

  @Test
  void shouldGiveAnInstanceItsSizePlusTheLimitWhenTheHeapShrinks() {
    // given
    engine.limitTo(194);
    start(reminder());
    passHours(13);
    assertEquals(List.of(), incidents);

    // when
    engine.limitTo(SMALL_HEAP);
    passHours(1);

    // then
    assertStoppedAt(8_192 + LIMIT);
  }

  @Test
  void shouldLeaveALoopToTheLimitsOfRunaways() {
    // when
    start(ModelBuilder.process("order").start("start").each(Each.times(3 * LIMIT)).task("send"));

    // then
    assertEquals(1, incidents.size());
    assertTrue(incidents.getFirst().message().contains("without waiting"));
    assertTrue(elements() > new HeapLimits(SMALL_HEAP).scaled(Runaways.MAX_ELEMENTS));

    // when
    resolve();

    // then
    assertTrue(incidents.getFirst().message().contains("without waiting"));
  }

  @Test
  void shouldStopALoopThatStartsBesideOthers() {
    // given
    start(
        ModelBuilder.process("order")
            .start("start")
            .each(Each.times(4_000))
            .task("send")
            .accompaniedBy("late", Events.after("PT1H"))
            .each(Each.times(4_000))
            .task("again"));

    // when
    passHours(1);

    // then
    assertStoppedAt(LIMIT);
    resolve();
    assertEquals(List.of(), incidents);
    assertEquals(8_002, elements());
  }

  private static ModelBuilder reminder() {
    return reminded().to("approve");
  }

  private static ModelBuilder reminded() {
    return ModelBuilder.process("order")
        .start("start")
        .task("approve")
        .accompaniedBy("late", Events.every("R/PT1H"))
        .pass("remind");
  }

  private Engine newEngine() {
    return new Engine(1, 1, resources, false);
  }

  /// Runs a command and all that follows from it.
  private Answer process(Command command) {
    Answer answer = processOne(command);
    while (engine.hasBacklog()) processOne(new ContinueFollowUps());
    return answer;
  }

  private Answer processOne(Command command) {
    Outcome outcome = engine.process(command, logicVersion, nowMs, 1, 1);
    assertNull(outcome.fault());
    for (Event event : outcome.events())
      if (event instanceof IncidentCreated incident) incidents.add(incident);
    return outcome.answer();
  }

  private void deploy(ModelBuilder model) {
    ProcessModel built = model.build();
    process(new DeployResources(List.of(resources.file("order.bpmn", built)), TENANT));
  }

  private void start(ModelBuilder model) {
    deploy(model);
    Answer answer = process(createCommand("order", "{\"id\":\"a\"}"));
    instance = assertInstanceOf(Answer.InstanceCreated.class, answer).processInstanceKey();
  }

  private void passHours(int hours) {
    for (int i = 0; i < hours; i++) {
      nowMs += HOUR_MS;
      while (engine.nextDueAtMs() <= nowMs) process(new TriggerDue());
    }
  }

  private void resolve() {
    assertInstanceOf(
        Answer.Done.class, process(new ResolveIncident(incidents.removeFirst().key())));
  }

  private void restart() {
    checkpoints.begin(engine);
    checkpoints.finish();
    Engine restored = checkpoints.restoreFromIndex(newEngine(), resources);
    assertEquals(engine.nextDueAtMs(), restored.nextDueAtMs());
    assertEquals(EngineDigest.of(engine), EngineDigest.of(restored));
    engine = restored;
    engine.limitTo(SMALL_HEAP);
    Presence.bringAllBack(engine.state().aggregates());
    StateInvariants.check(engine.state(), true);
  }

  private ElementInstance root() {
    return engine.state().elements().get(instance);
  }

  private int elements() {
    return root().owner().elements();
  }

  private long count(String elementId) {
    var elements = engine.state().elements();
    return Arrays.stream(elements.sortedKeys())
        .filter(key -> elements.get(key).element().id().equals(elementId))
        .count();
  }

  private int stoppedSteps() {
    return root().stoppedSteps().commands().size();
  }

  private void assertStoppedAt(int limit) {
    assertEquals(1, incidents.size(), () -> "incidents at " + elements() + " elements");
    assertEquals(instance, incidents.getFirst().elementInstanceKey());
    String message = incidents.getFirst().message();
    assertTrue(message.contains("at most %d active elements".formatted(limit)), message);
    assertTrue(elements() <= limit && elements() > limit - 200, () -> elements() + " elements");
  }

  private void assertCancels() {
    process(new CancelProcessInstance(instance));
    assertEquals(0, engine.state().elements().size());
    assertEquals(Long.MAX_VALUE, engine.nextDueAtMs());
    StateInvariants.check(engine.state(), true);
  }
}
