package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.instance.InstanceEvent.InstanceCreated;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobEvent.JobCreated;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.variable.VariableEvent;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The cost of a multi-instance call activity whose children inherit the list of all items. Without
/// the fixture, whose checks of each turn would take minutes.
class FanOutSizeTest {

  private static final int ITEM_BYTES = 215;

  private final FakeResources resources = new FakeResources();
  private final CheckpointMemory checkpoints = new CheckpointMemory();
  private final List<Long> jobs = new ArrayList<>();
  private Engine engine = newEngine();
  private int heapMegabytes;
  private int logicVersion = Engine.LOGIC_VERSION;
  private long rootKey;

  private Engine newEngine() {
    return new Engine(1, 1, resources, true);
  }

  private void process(Command command) {
    engine.limitTo(heapMegabytes);

    Outcome outcome = engine.process(command, logicVersion, 1, 1, 1);

    assertNull(outcome.fault());
    for (Event event : outcome.events()) {
      assertFalse(event instanceof IncidentCreated, event::toString);
      if (event instanceof JobCreated) jobs.add(event.key());
      if (event instanceof InstanceCreated created) rootKey = created.processInstanceKey();
    }
  }

  private void settle() {
    while (engine.hasBacklog()) process(new ContinueFollowUps());
  }

  private void deploy(ModelBuilder model) {
    ProcessModel built = model.build();
    process(
        new DeployResources(
            List.of(resources.file(built.bpmnProcessId() + ".bpmn", built)), TENANT));
  }

  private void fanOut(ModelBuilder child, int items) {
    deploy(child);
    deploy(
        ModelBuilder.process("batch").start("start").each(Each.of("orders")).call("call", "child"));
    String orders =
        IntStream.range(0, items)
            .mapToObj(i -> ("\"%0" + (ITEM_BYTES - 3) + "d\"").formatted(i))
            .collect(joining(",", "{\"orders\":[", "]}"));
    process(EngineFixture.createCommand("batch", orders));
    settle();
  }

  private static ModelBuilder working() {
    return ModelBuilder.process("child").start("start").task("work").end("end");
  }

  /// Restarts from a checkpoint.
  ///
  /// @return its size in bytes
  private long restart() {
    checkpoints.begin(engine);
    checkpoints.finish();
    engine = checkpoints.restore(newEngine(), resources);
    return checkpoints.head().length
        + checkpoints.records().values().stream().mapToLong(record -> record.length).sum();
  }

  private void completeJobs() {
    for (long key : jobs) process(new CompleteJob(key, JsonObject.empty(), null, "", ""));
    jobs.clear();
    settle();
  }

  private long storedBytes(int items) {
    fanOut(working(), items);
    assertEquals(items, jobs.size());
    long storedBytes = restart();
    completeJobs();
    assertEquals(0, engine.state().variables().values().count());
    assertTrue(restart() < 1_000, "only the definitions are left");
    return storedBytes;
  }

  @Test
  void shouldStoreInProportionToTheItems() {
    long small = storedBytes(100);
    long large = storedBytes(1_000);

    assertTrue(large < 1_000_000 && large < 11 * small, small + " and " + large + " bytes");
  }

  @Test
  void shouldCallManyInstancesOnASmallHeap() {
    // given: an instance may grow by 12 MB without waiting
    heapMegabytes = 68;

    // when
    fanOut(working(), 3_000);

    // then
    assertEquals(3_000, jobs.size());
  }

  @Test
  @Tag("slow")
  void shouldCallAnInstanceForEachItemOfAListOfTwoMegabytes() {
    heapMegabytes = 300;

    assertTrue(storedBytes(10_000) < 10_000_000);
  }

  @Test
  void shouldStoreTheResultsThatASuspendedCallerHoldsOnce() {
    // given
    fanOut(working(), 300);
    process(new SuspendProcessInstance(rootKey));

    // when
    long first = jobs.removeFirst();
    completeJobs();
    restart();
    jobs.add(first);
    completeJobs();

    // then
    var root = engine.state().elements().get(rootKey);
    assertEquals(300, root.queuedSteps().commands().size() + root.laterCauses().all().size());
    long bytes = restart();
    // The current cause has one copy of the items, and all later causes share another.
    assertTrue(bytes < 300_000 + 300 * ITEM_BYTES, "stored bytes: " + bytes);
    process(new ResumeProcessInstance(rootKey));
    settle();
    assertTrue(restart() < 1_000, "only the definitions are left");
  }

  @Test
  void shouldKeepHeldResultsReadableForAnEarlierRelease() {
    // given
    logicVersion = Replayed.VALUES_STORED_IN_EACH_PLACE.replacedInLogic() - 1;
    fanOut(working(), 10);
    process(new SuspendProcessInstance(rootKey));

    // when
    completeJobs();

    // then each result has its own copy
    assertTrue(restart() > 11 * 10 * ITEM_BYTES);
  }

  @Test
  void shouldStoreTheResultsOfChildrenThatEndTogetherOnce() {
    // given
    heapMegabytes = 68;
    fanOut(
        ModelBuilder.process("child").start("start").waitFor("wait", Events.signal("go")), 1_000);
    process(new BroadcastSignal("go", JsonObject.empty(), TENANT));

    // when
    long mostPending = 0;
    long mostBytes = 0;
    for (; engine.hasBacklog(); process(new ContinueFollowUps())) {
      long pending =
          Arrays.stream(engine.state().elements().sortedKeys())
              .mapToObj(key -> engine.state().elements().get(key).queuedSteps())
              .filter(Objects::nonNull)
              .flatMap(steps -> steps.commands().stream())
              .filter(
                  step ->
                      step instanceof CompleteElement complete && !complete.variables().isEmpty())
              .count();
      mostPending = Math.max(mostPending, pending);
      mostBytes = Math.max(mostBytes, restart());
    }

    // then
    assertTrue(mostPending >= 50, "pending results: " + mostPending);
    assertTrue(mostBytes < 1_500_000, "stored bytes: " + mostBytes);
    assertTrue(restart() < 1_000, "only the definitions are left");
  }

  @Test
  void shouldNotKeepTheValuesThatASurveyHasLoaded() {
    // given
    deploy(working());
    deploy(ModelBuilder.process("one").start("start").call("call", "child"));
    for (int i = 0; i < 50; i++)
      process(EngineFixture.createCommand("one", "{\"text\":\"" + "x".repeat(2_000) + "\"}"));
    restart();
    var events = new ArrayList<Event>();

    // when
    for (var survey = new EngineSurvey(engine); survey.next(events::add); ) {}

    // then
    assertEquals(
        100, events.stream().filter(VariableEvent.VariableCreated.class::isInstance).count());
    assertTrue(engine.state().aggregates().presentCount() < 10);
  }
}
