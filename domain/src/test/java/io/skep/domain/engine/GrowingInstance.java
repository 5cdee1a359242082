package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.kernel.store.Presence;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/// Runs one growing instance on the smallest heap. Without the fixture, whose checks of each turn
/// would take minutes.
abstract class GrowingInstance {
  static final int SMALL_HEAP = 1;
  static final long HOUR_MS = 3_600_000;

  final FakeResources resources = new FakeResources();
  final CheckpointMemory checkpoints = new CheckpointMemory();
  final List<IncidentCreated> incidents = new ArrayList<>();
  Engine engine = newEngine();
  int logicVersion = Engine.LOGIC_VERSION;
  long nowMs = EngineFixture.START_MS;
  long instance;

  @BeforeEach
  void useASmallHeap() {
    engine.limitTo(SMALL_HEAP);
  }

  static ModelBuilder reminder() {
    return reminded().to("approve");
  }

  static ModelBuilder reminded() {
    return ModelBuilder.process("order")
        .start("start")
        .task("approve")
        .accompaniedBy("late", Events.every("R/PT1H"))
        .pass("remind");
  }

  Engine newEngine() {
    return new Engine(1, 1, resources, false);
  }

  /// Runs a command and all that follows from it.
  Answer process(Command command) {
    Answer answer = processOne(command);
    while (engine.hasBacklog()) processOne(new ContinueFollowUps());
    return answer;
  }

  Answer processOne(Command command) {
    Outcome outcome = engine.process(command, logicVersion, nowMs, 1, 1);
    assertNull(outcome.fault());
    for (Event event : outcome.events())
      if (event instanceof IncidentCreated incident) incidents.add(incident);
    return outcome.answer();
  }

  void deploy(ModelBuilder model) {
    deploy("order", model);
  }

  void deploy(String name, ModelBuilder model) {
    ProcessModel built = model.build();
    process(new DeployResources(List.of(resources.file(name + ".bpmn", built)), TENANT));
  }

  void start(ModelBuilder model) {
    deploy(model);
    Answer answer = process(createCommand("order", "{\"id\":\"a\"}"));
    instance = assertInstanceOf(Answer.InstanceCreated.class, answer).processInstanceKey();
  }

  void passHours(int hours) {
    for (int i = 0; i < hours; i++) {
      nowMs += HOUR_MS;
      while (engine.nextDueAtMs() <= nowMs) process(new TriggerDue());
    }
  }

  void resolve() {
    assertInstanceOf(
        Answer.Done.class, process(new ResolveIncident(incidents.removeFirst().key())));
  }

  void restart() {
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

  ElementInstance root() {
    return engine.state().elements().get(instance);
  }

  int elements() {
    return root().owner().elements();
  }

  long count(String elementId) {
    var elements = engine.state().elements();
    return Arrays.stream(elements.sortedKeys())
        .filter(key -> elements.get(key).element().id().equals(elementId))
        .count();
  }

  int stoppedSteps() {
    return root().stoppedSteps().commands().size();
  }

  void assertCancels() {
    process(new CancelProcessInstance(instance));
    assertEquals(0, engine.state().elements().size());
    assertEquals(Long.MAX_VALUE, engine.nextDueAtMs());
    StateInvariants.check(engine.state(), true);
  }
}
