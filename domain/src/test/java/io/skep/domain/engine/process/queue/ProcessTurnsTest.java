package io.skep.domain.engine.process.queue;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.CheckpointMemory;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.FakeResources;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.queue.QueueCommand.HoldProcesses;
import io.skep.domain.engine.process.queue.QueueCommand.TakeTurns;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The order in which processes get their turns. Without the fixture, which has no log entries and
/// would take long to check large instances.
class ProcessTurnsTest {
  private final FakeResources resources = new FakeResources();
  private final Engine engine = new Engine(1, 1, resources, false);
  private final List<Place> entered = new ArrayList<>();
  private int logicVersion = Engine.LOGIC_VERSION;
  private long nowMs = EngineFixture.START_MS;
  private long entries;

  /// Runs the commands as one log entry.
  private Answer entry(Command... commands) {
    engine.enter(++entries);
    Answer answer = null;
    for (Command command : commands) {
      Outcome outcome = engine.process(command, logicVersion, nowMs, entries, entries);
      assertNull(outcome.fault());
      for (Event event : outcome.events()) {
        if (event instanceof ElementEvent.ElementActivating each) entered.add(each.place());
        if (event instanceof IncidentCreated incident) throw new AssertionError(incident.message());
      }
      answer = outcome.answer();
    }
    return answer;
  }

  private void deploy(ModelBuilder model) {
    ProcessModel built = model.build();
    var file = resources.file(built.bpmnProcessId() + ".bpmn", built);
    entry(new DeployResources(List.of(file), TENANT));
  }

  private static Command start(String processId) {
    return createCommand(processId, "{}");
  }

  private long create(String processId) {
    return assertInstanceOf(Answer.InstanceCreated.class, entry(start(processId)))
        .processInstanceKey();
  }

  private void settle() {
    while (engine.hasBacklog()) entry(new ContinueFollowUps());
  }

  private static ProcessName name(String processId) {
    return new ProcessName(TENANT, processId);
  }

  private static Command turns(boolean isForTimers, String... busy) {
    return new TakeTurns(isForTimers, Stream.of(busy).map(ProcessTurnsTest::name).toList());
  }

  private long elementsOf(String processId) {
    return engine.state().loads().find(name(processId)).elements();
  }

  private long timesEntered(String elementId) {
    return entered.stream().filter(place -> place.element().id().equals(elementId)).count();
  }

  private List<String> processesThatEntered() {
    return entered.stream().map(place -> place.definition().bpmnProcessId()).distinct().toList();
  }

  private static ModelBuilder loop(String processId, int items) {
    return ModelBuilder.process(processId).start("start").each(Each.times(items)).task("work");
  }

  private static ModelBuilder waiting(String processId, String duration) {
    return ModelBuilder.process(processId)
        .start("start")
        .waitFor("wait", Events.after(duration))
        .task("work");
  }

  private static Expression costing(long steps) {
    return FakeExpression.mapping(
        "result",
        visible -> {
          visible.context().worked(steps);
          return 1;
        });
  }

  private static ModelBuilder costly(ModelBuilder begun) {
    return begun.pass("compute").outputs(costing(ProcessLoads.ENTRY_BUDGET_STEPS / 20 + 1));
  }

  @Test
  void shouldRunTheOldestInstanceFirstWithoutLoadingTheOthers() {
    // given
    deploy(loop("loop", 2_000));
    List<Long> instances = List.of(create("loop"), create("loop"), create("loop"));
    var checkpoints = new CheckpointMemory();
    checkpoints.begin(engine);
    checkpoints.finish();
    assertEquals(0, engine.state().elements().size(), "all are evicted");
    entered.clear();

    // when
    entry(new ContinueFollowUps(), new ContinueFollowUps());

    // then
    assertEquals(engine.state().elements().largestInMemory() + 1, engine.state().elements().size());

    // when
    settle();

    // then
    List<Long> order = entered.stream().map(Place::processInstanceKey).toList();
    assertEquals(order.stream().sorted().toList(), order);
    assertEquals(instances, order.stream().distinct().toList());
    assertEquals(3 * 2_001, elementsOf("loop"));
  }

  @Test
  void shouldContinueTheStepsOfTheBusiestProcessLast() {
    // given
    for (String id : List.of("busiest", "busy", "modest")) {
      deploy(loop(id, 520));
      create(id);
    }
    entered.clear();

    // when
    entry(turns(false, "busy", "busiest"));

    // then
    assertEquals(List.of("modest", "busy", "busiest"), processesThatEntered());
    assertFalse(engine.hasBacklog());
  }

  @Test
  void shouldFireTheTimersOfBusyProcessesLast() {
    // given
    deploy(waiting("busy", "PT1S"));
    deploy(waiting("modest", "PT2S"));
    for (int i = 0; i < 200; i++) create("busy");
    create("modest");
    nowMs += 5_000;
    entered.clear();

    // when
    entry(turns(true, "busy"));

    // then
    assertEquals(List.of("modest", "busy"), processesThatEntered());
    assertTrue(engine.nextDueAtMs() < nowMs, "one command does not fire all timers");

    // when
    while (engine.nextDueAtMs() < nowMs) entry(turns(true, "busy"));

    // then
    assertEquals(201, timesEntered("work"));
  }

  @ParameterizedTest
  @CsvSource({
    "PT1S, PT2S, caller, late",
    "PT1S, PT2S, called, late",
    "PT2S, PT1S, caller, done",
    "PT2S, PT1S, called, done"
  })
  void shouldKeepTheOrderOfOverdueTimersAcrossACall(
      String deadline, String wait, String busy, String winner) {
    // given
    deploy(ModelBuilder.process("called").start("start").waitFor("wait", Events.after(wait)));
    deploy(
        ModelBuilder.process("caller")
            .start("start")
            .call("call", "called")
            .end("done")
            .at("call")
            .interruptedBy("late", Events.after(deadline)));
    create("caller");
    nowMs += 5_000;
    entered.clear();

    // when
    entry(turns(true, busy));

    // then
    assertEquals(List.of(winner), entered.stream().map(place -> place.element().id()).toList());
  }

  @Test
  void shouldPostponeOnlyTheProcessThatHasUsedUpItsBudget() {
    // given
    deploy(costly(ModelBuilder.process("costly").start("start")).task("work"));
    deploy(ModelBuilder.process("modest").start("start").task("work"));
    var commands = new ArrayList<>(Collections.nCopies(30, start("costly")));
    commands.add(start("modest"));

    // when
    entry(commands.toArray(Command[]::new));

    // then
    assertEquals(20, timesEntered("compute"));
    assertEquals(1, elementsOf("modest"));

    // when
    settle();

    // then
    assertEquals(31, engine.state().jobs().size());
  }

  @Test
  void shouldContinueQueuedStepsAlthoughNewCommandsUseUpEachBudget() {
    // given
    deploy(costly(ModelBuilder.process("costly").start("start")).task("work"));
    var commands = new ArrayList<>(Collections.nCopies(30, start("costly")));
    commands.add(new ContinueFollowUps());

    // when
    entry(commands.toArray(Command[]::new));

    // then
    assertEquals(30, timesEntered("work"));
  }

  @Test
  void shouldBeginOnlyOneLongLoopOfAProcessInAnEntry() {
    // given
    deploy(loop("loop", 600));

    // when
    entry(Collections.nCopies(10, start("loop")).toArray(Command[]::new));

    // then
    assertTrue(elementsOf("loop") < 600, () -> elementsOf("loop") + " elements");

    // when
    settle();

    // then
    assertEquals(10 * 601, elementsOf("loop"));
  }

  @Test
  void shouldLimitHowFarManyStartsGrowAProcessInOneEntry() {
    // given
    deploy(loop("loop", 400));
    deploy(ModelBuilder.process("modest").start("start").task("work"));
    var commands = new ArrayList<>(Collections.nCopies(40, start("loop")));
    commands.addAll(Collections.nCopies(1_000, start("modest")));

    // when
    entry(commands.toArray(Command[]::new));

    // then
    assertEquals(13 * 401, elementsOf("loop"));
    assertEquals(1_000, elementsOf("modest"));

    // when
    settle();

    // then
    assertEquals(40 * 401, elementsOf("loop"));
  }

  @Test
  void shouldEndTheTimersOfAProcessInAnEntryAtItsBudget() {
    // given
    deploy(
        costly(
            ModelBuilder.process("costly").start("start").waitFor("wait", Events.after("PT1S"))));
    deploy(waiting("modest", "PT2S"));
    for (int i = 0; i < 30; i++) create("costly");
    create("modest");
    nowMs += 5_000;

    // when
    entry(new TriggerDue());

    // then
    assertEquals(20, timesEntered("compute"));
    assertEquals(1, timesEntered("work"));

    // when
    entry(new TriggerDue());

    // then
    assertEquals(30, timesEntered("compute"));
  }

  @Test
  void shouldRunASingleCommandAsFarAsWithoutABudget() {
    // given
    deploy(
        ModelBuilder.process("costly")
            .start("start")
            .pass("compute")
            .outputs(costing(2 * ProcessLoads.ENTRY_BUDGET_STEPS))
            .task("work"));
    var reached = new ArrayList<Integer>();

    // when
    for (int version : List.of(17, Engine.LOGIC_VERSION)) {
      logicVersion = version;
      entered.clear();
      create("costly");
      reached.add(entered.size());
      settle();
    }

    // then
    assertEquals(reached.getFirst(), reached.getLast());
  }

  @Test
  void shouldNotLetATimerOvertakeACompletionThatWaitsForItsTurn() {
    // given
    deploy(
        costly(ModelBuilder.process("called").start("start"))
            .task("work")
            .interruptedBy("late", Events.after("PT1S")));
    deploy(
        ModelBuilder.process("caller")
            .start("start")
            .call("call", "called")
            .end("done")
            .at("call")
            .interruptedBy("too-late", Events.after("PT0.5S")));
    create("caller");
    long job = engine.state().jobs().nextActivatable(List.of("work")).key();
    var commands = new ArrayList<>(Collections.nCopies(20, start("called")));
    commands.add(new CompleteJob(job, JsonObject.empty()));
    entry(commands.toArray(Command[]::new));
    assertEquals(0, timesEntered("done"));

    // when
    nowMs += 700;
    entry(new TriggerDue());
    settle();

    // then
    assertEquals(1, timesEntered("done"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"loop", "compute"})
  void shouldKeepTheResultOfAJobWhoseProcessHasUsedUpItsBudget(String spentOn) {
    // given
    ModelBuilder model =
        ModelBuilder.process("order")
            .start("start")
            .task("first")
            .interruptedBy("stopped", Events.signal("stop"))
            .at("first")
            .task("second");
    deploy(model);
    create("order");
    long job = engine.state().jobs().nextActivatable(List.of("first")).key();
    deploy(
        spentOn.equals("loop")
            ? loop("order", 600)
            : costly(ModelBuilder.process("order").start("start")));
    var commands = new ArrayList<>(Collections.nCopies(20, start("order")));
    commands.add(new CompleteJob(job, json("{\"result\":1}")));

    // when
    assertInstanceOf(Answer.Done.class, entry(commands.toArray(Command[]::new)));
    assertEquals(0, timesEntered("second"));
    entry(new BroadcastSignal("stop", JsonObject.empty(), TENANT));
    settle();

    // then
    assertEquals(0, timesEntered("stopped"));
    assertEquals(1, timesEntered("second"));
  }

  @Test
  void shouldHaveCostlyCompletionsBeyondTheBudgetSentAgainInLogic18() {
    // given
    logicVersion = 18;
    deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("work")
            .outputs(costing(2 * ProcessLoads.ENTRY_BUDGET_STEPS))
            .end("done"));
    create("order");
    create("order");
    Command[] completions =
        entered.stream()
            .filter(place -> place.element().id().equals("work"))
            .map(place -> engine.state().elements().get(place.key()).partKey(0))
            .map(job -> new CompleteJob(job, JsonObject.empty()))
            .toArray(Command[]::new);

    // when
    Answer second = entry(completions);

    // then
    assertEquals(new Answer.Redirected(1), second);
    assertEquals(1, engine.state().jobs().size());

    // when
    entry(completions[1]);

    // then
    assertEquals(2, timesEntered("done"));
  }

  @Test
  void shouldNotLetATimerOvertakeAResultBehindALongStep() {
    // given: both results of the signal wait in the queue
    deploy(
        ModelBuilder.process("order")
            .start("start")
            .parallel("split")
            .waitFor("first", Events.signal("go"))
            .outputs(costing(4 * ProcessLoads.ENTRY_BUDGET_STEPS))
            .at("split")
            .subProcess("scope")
            .start("scope-start")
            .waitFor("second", Events.signal("go"))
            .outputs(costing(1))
            .endSubProcess()
            .end("done")
            .at("scope")
            .interruptedBy("late", Events.after("PT1S")));
    create("order");
    deploy(costly(ModelBuilder.process("order").start("start")));
    var commands = new ArrayList<>(Collections.nCopies(20, start("order")));
    commands.add(new BroadcastSignal("go", json("{\"price\":1}"), TENANT));
    entry(commands.toArray(Command[]::new));

    // when
    nowMs += 2_000;
    while (engine.nextDueAtMs() < nowMs) entry(new TriggerDue());
    settle();

    // then
    assertEquals(0, timesEntered("late"));
    assertEquals(1, timesEntered("done"));
  }

  @Test
  void shouldNotCountQueuedCausesAsOneRunWithoutWaiting() {
    // given: together, the steps behind the jobs exceed the limit of a run
    deploy(
        ModelBuilder.process("loop")
            .start("start")
            .each(Each.times(2_500))
            .task("work")
            .outputs(costing(500_000)));
    create("loop");
    settle();

    // when
    entry(
        entered.stream()
            .map(place -> engine.state().elements().get(place.key()))
            .filter(at -> at != null && at.part(PartKind.JOB) != 0)
            .map(at -> new CompleteJob(at.part(PartKind.JOB), JsonObject.empty()))
            .toArray(Command[]::new));
    assertEquals(0, engine.state().jobs().size());
    assertTrue(engine.state().elements().size() > 2_400);
    settle();

    // then
    assertEquals(0, engine.state().elements().size());
  }

  @Test
  void shouldNotCountTheStepsOfAHeldLoopAsARunWithoutWaitingInLogic18() {
    // given: together, the steps behind the jobs exceed the limit of a run
    logicVersion = 18;
    deploy(
        ModelBuilder.process("loop")
            .start("start")
            .each(Each.times(2_500))
            .task("work")
            .inputs(costing(500_000)));
    entry(new HoldProcesses(List.of(new Hold(name("loop"), 10, nowMs))));
    create("loop");

    // when
    for (int i = 0; i < 2_500; i++) {
      settle();
      long job = engine.state().jobs().nextActivatable(List.of("work")).key();
      entry(new CompleteJob(job, JsonObject.empty()));
    }

    // then
    assertEquals(0, engine.state().elements().size());
  }

  @Test
  void shouldHaveNeitherQueuesNorABudgetInLogic17() {
    // given
    logicVersion = 17;
    deploy(costly(ModelBuilder.process("costly").start("start")));
    deploy(loop("loop", 2_000));

    // when
    entry(Collections.nCopies(30, start("costly")).toArray(Command[]::new));
    create("loop");
    create("loop");
    entered.clear();
    entry(new ContinueFollowUps());

    // then
    assertEquals(0, engine.state().loads().find(name("costly")).instances());
    assertEquals(2, entered.stream().map(Place::processInstanceKey).distinct().count());
    assertTrue(engine.state().elements().queued().isEmpty());
  }

  @Test
  void shouldMoveTheBacklogOfLogic17IntoTheQueues() {
    // given
    logicVersion = 17;
    deploy(loop("loop", 2_000));
    create("loop");
    create("loop");
    assertFalse(engine.state().backlog().isEmpty());

    // when
    logicVersion = Engine.LOGIC_VERSION;
    entry(new ContinueFollowUps());

    // then
    assertTrue(engine.state().backlog().isEmpty());
    settle();
    assertEquals(4_000, engine.state().jobs().size());
  }
}
