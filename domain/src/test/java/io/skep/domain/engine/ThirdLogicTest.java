package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.variable.VariableSizeLimit;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Rules of elements that came with logic version 3.
@Tag("slow")
class ThirdLogicTest {
  private static final String HALF = "x".repeat(VariableSizeLimit.MAX_VALUE_BYTES / 2);

  private final EngineFixture partition = new EngineFixture();

  private static ModelBuilder order() {
    return ModelBuilder.process("order").start("start");
  }

  private int jobs(String type) {
    return partition.activate(type, 100).size();
  }

  private void assertIncident(IncidentType type) {
    assertEquals(List.of(type), partition.incidents().stream().map(IncidentCreated::type).toList());
  }

  @Test
  void shouldRunTheStartListenersOfAProcessThatAnEventStarts() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .processHeardBy(JobKind.START_LISTENER, "audit")
            .startOnMessage("placed", "placed")
            .task("work")
            .startOnSignal("opened", "opened")
            .to("work")
            .startOnTimer("due", Events.every("R1/PT1S"))
            .to("work"));

    // when
    partition.publish("placed", "4711", "{\"n\":1}", Duration.ZERO);
    partition.broadcast("opened", "{}");
    partition.pass(Duration.ofSeconds(1));

    // then
    List<ActivatedJob> audits = partition.activate("audit", 10);
    assertEquals(3, audits.size());
    assertEquals(0, partition.elements("work").size());
    audits.forEach(job -> partition.complete(job, "{}"));
    assertEquals(3, partition.elements("work").size());
    partition.work("work");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRaiseAnIncidentIfAMappingCreatesAnOversizedVariable() {
    // given
    partition.deploy(
        order()
            .task("work")
            .inputs(
                FakeExpression.mapping("text", visible -> visible.has("less") ? "" : HALF + HALF)));

    // when
    long instance = partition.create("order");

    // then
    assertIncident(IncidentType.MESSAGE_SIZE_EXCEEDED);
    partition.setVariables(instance, "{\"less\":true}");
    partition.incidents().forEach(incident -> partition.resolve(incident.key()));
    assertEquals(1, partition.state().jobs().size());
  }

  @Test
  void shouldRaiseAnIncidentIfAScriptCreatesAnOversizedVariable() {
    // given
    partition.deploy(order().script("make", FakeExpression.of("text", _ -> HALF + HALF), "text"));

    // when
    partition.create("order");

    // then
    assertIncident(IncidentType.MESSAGE_SIZE_EXCEEDED);
  }

  @Test
  void shouldRaiseAnIncidentIfCollectedResultsAreTooLarge() {
    // given
    Expression result = FakeExpression.of("text", _ -> HALF);
    var each = new Each(true, FakeExpression.list("items", 2), "", "all", result, null);
    partition.deploy(order().each(each).pass("work"));

    // when
    partition.create("order");

    // then
    assertIncident(IncidentType.MESSAGE_SIZE_EXCEEDED);
  }

  @Test
  void shouldCatchAnErrorInASiblingEventSubProcess() {
    // given
    partition.deploy(
        order()
            .task("work")
            .handler("note", Events.signal("note"), false)
            .fail("failed", "BAD")
            .endHandler()
            .handler("repair", Events.error("BAD"), true)
            .task("mend")
            .endHandler());
    partition.create("order");

    // when
    partition.broadcast("note", "{}");

    // then
    assertEquals(1, jobs("mend"));
    assertEquals(0, jobs("work"));
  }

  @Test
  void shouldCatchAnEscalationInASiblingEventSubProcessButNotInTheThrowingOne() {
    // given
    partition.deploy(
        order()
            .escalate("first", "LATE")
            .task("work")
            .handler("late", Events.escalation("LATE"), false)
            .escalate("again", "LATE")
            .endHandler()
            .handler("any", Events.escalation(""), false)
            .task("tell")
            .endHandler());

    // when
    partition.create("order");

    // then
    assertEquals(1, jobs("tell"));
  }

  @Test
  void shouldKeepTheVariableOfAnOutputElementLocalToEachIteration() {
    // given
    partition.deploy(
        order().each(Each.times(1).collecting("result.total", "totals")).task("work").task("rest"));
    long instance = partition.create("order");

    // when
    partition.complete(partition.activate("work"), "{\"result\":{\"total\":1}}");

    // then
    assertFalse(partition.variables(instance).contains("result"));
  }

  @Test
  void shouldNotActivateAnAdHocActivityThatHasAnIncomingFlowOrCompensates() {
    // given
    partition.deploy(
        order()
            .adHoc("help", AdHocDraft.of("steps"))
            .task("ask")
            .undoneBy("undo", "forget")
            .task("thank")
            .endSubProcess());

    for (String activity : List.of("thank", "forget")) {
      // when
      long instance = partition.create("order", "{\"steps\":[\"" + activity + "\"]}");

      // then
      assertIncident(IncidentType.EXTRACT_VALUE_ERROR);
      partition.cancel(instance);
    }
  }

  @Test
  void shouldShowExpressionsTheBusinessId() {
    // given
    partition.deploy(
        order()
            .task("work")
            .inputs(FakeExpression.mapping("about", seen -> seen.value("camunda"))));
    var details = new InstanceDetails(List.of(), "o-1", List.of());

    // when
    partition.process(createCommand("order", "{}").with(List.of(), details));

    // then
    String variables = partition.variables(partition.element("work").key());
    assertTrue(variables.contains("\"businessId\":\"o-1\""), variables);
  }

  @Test
  void shouldRefuseVariablesOfASuspendedUserTask() {
    // given
    partition.deploy(
        order().userTask("approve", new Assignment(null, null, null, null, null, null, null)));
    long instance = partition.create("order");
    partition.process(new SuspendProcessInstance(instance));

    // when
    Answer answer = partition.setLocalVariables(partition.element("approve").key(), "{\"n\":1}");

    // then
    assertRejected(Reason.INVALID_STATE, answer);
    assertInstanceOf(Answer.Done.class, partition.setVariables(instance, "{\"n\":1}"));
  }

  @Test
  void shouldCountAnIterationThatAModificationHasEnded() {
    // given
    var counts = new ArrayList<Long>();
    Expression never =
        FakeExpression.of(
            "never",
            visible -> {
              counts.add(visible.number("numberOfActiveInstances"));
              counts.add(visible.number("numberOfTerminatedInstances"));
              return false;
            });
    partition.deploy(order().each(Each.times(3).until(never)).task("work"));
    long instance = partition.create("order");
    List<Long> last = List.of(partition.elements("work").getLast().key());
    partition.process(new ModifyProcessInstance(instance, List.of(), last));
    partition.restart();

    // when
    partition.work("work");

    // then
    assertEquals(List.of(1L, 1L, 0L, 1L), counts);
    partition.assertNothingLeft();
  }

  @Test
  void shouldLeaveAUserTaskUnassignedIfItsExpressionsReturnNull() {
    // given
    Expression missing = FakeExpression.variable("missing");
    partition.deploy(
        order()
            .userTask(
                "approve", new Assignment(missing, missing, missing, null, null, null, null)));

    // when
    partition.create("order");

    // then
    assertEquals(0, partition.incidents().size());
  }
}
