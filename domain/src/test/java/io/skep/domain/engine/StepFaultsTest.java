package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.StaticText;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A bug in a step is an incident of its process instance, and takes nothing from others.
class StepFaultsTest {
  private static final String BUG = "{\"bug\":1,\"id\":\"a\"}";
  private static final String SOUND = "{\"id\":\"a\"}";

  private final EngineFixture partition = new EngineFixture();

  /// A bug that is there while the variable `bug` is 1.
  private static Expression faulty(Object otherwise) {
    return FakeExpression.of(
        "bug",
        visible -> {
          if (visible.has("bug") && visible.number("bug") == 1)
            throw new IllegalStateException("a bug in an expression");
          return otherwise;
        });
  }

  private static Expression faulty() {
    return faulty(EngineFixture.json("{}"));
  }

  private void repair(long instance) {
    IncidentCreated incident = partition.incident();
    assertEquals(IncidentType.UNKNOWN, incident.type());
    assertEquals(instance, incident.place().processInstanceKey());
    partition.setVariables(instance, "{\"bug\":0}");
    partition.resolve(incident.key());
    partition.settle();
  }

  @Test
  void shouldKeepTheResultOfAJobAndContinueAfterTheRepair() {
    // given
    partition.deploy(ModelBuilder.process("order").start("start").task("work").outputs(faulty()));
    long instance = partition.create("order", BUG);

    // when
    Answer answer = partition.complete(partition.activate("work"), "{}");

    // then
    assertInstanceOf(Answer.Done.class, answer);
    assertTrue(partition.incident().message().contains("at 'work', but met a fault"));

    // when: the fault is not fixed yet
    partition.resolve(partition.incident().key());
    partition.restart();

    // then
    repair(instance);
    partition.assertNothingLeft();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 500})
  void shouldDeliverASignalToAllOtherInstances(int maxFollowUps) {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .waitFor("wait", Events.signal("go"))
            .outputs(faulty()));
    long before = partition.create("order", SOUND);
    long bad = partition.create("order", BUG);
    long after = partition.create("order", SOUND);
    partition.limitFollowUps(maxFollowUps);

    // when
    assertInstanceOf(Answer.Done.class, partition.broadcast("go", "{}"));
    partition.settle();

    // then
    assertFalse(partition.isRunning(before));
    assertFalse(partition.isRunning(after));
    repair(bad);
    partition.assertNothingLeft();
  }

  @Test
  void shouldDeliverAMessageToTheOtherProcesses() {
    // given
    for (String id : List.of("bad", "good"))
      partition.deploy(
          ModelBuilder.process(id)
              .start("start")
              .waitFor("wait", Events.message("paid", "id"))
              .outputs(faulty()));
    long bad = partition.create("bad", BUG);
    long good = partition.create("good", SOUND);

    // when
    partition.publish("paid", "a", "{}", Duration.ZERO);

    // then
    assertFalse(partition.isRunning(good));
    repair(bad);
    partition.assertNothingLeft();
  }

  @Test
  void shouldFireATimerOnce() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .waitFor("wait", Events.after("PT10S"))
            .outputs(faulty()));
    long bad = partition.create("order", BUG);
    long good = partition.create("order", SOUND);

    // when
    partition.pass(Duration.ofMinutes(5));

    // then
    assertFalse(partition.isRunning(good));
    assertEquals(0, partition.state().timers().size());
    repair(bad);
    partition.assertNothingLeft();
  }

  @Test
  void shouldStartTheOtherProcessesOfASignal() {
    // given: the bug comes when the process itself begins to wait
    var late = new MessageDefinition(StaticText.string("late"), faulty("a"));
    partition.deploy(
        ModelBuilder.process("bad")
            .handler("handler", late, true)
            .endHandler()
            .startOnSignal("start", "go")
            .task("work"));
    partition.deploy(ModelBuilder.process("good").startOnSignal("start", "go").task("work"));

    // when
    partition.broadcast("go", BUG);

    // then
    assertEquals("good", partition.element("work").definition().bpmnProcessId());
    repair(partition.element("bad").key());
    partition.work("work");
    partition.assertNothingLeft();
  }

  @Test
  void shouldContinueOtherBranchesAndAllowCancellation() {
    // given
    ModelBuilder model = ModelBuilder.process("order").start("start").parallel("fork");
    model.pass("one").inputs(faulty()).at("fork").pass("two").inputs(faulty());
    partition.deploy(model.at("fork").task("work"));

    // when
    long instance = partition.create("order", BUG);

    // then
    assertEquals(1, partition.activate("work", 5).size());
    assertEquals(1, partition.incidents().size());
    partition.cancel(instance);
    partition.assertNothingLeft();
  }
}
