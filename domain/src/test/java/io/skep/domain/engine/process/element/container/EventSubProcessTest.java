package io.skep.domain.engine.process.element.container;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.job.ActivatedJob;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventSubProcessTest {
  private final EngineFixture partition = new EngineFixture();

  /// A process with a task and a handler with another.
  private static ModelBuilder handling(EventDefinition event, boolean interrupting) {
    return ModelBuilder.process("order")
        .handler("handler", event, interrupting)
        .task("handle")
        .end("handled")
        .endHandler()
        .start("start")
        .task("work")
        .end("end");
  }

  /// The same in a sub-process, behind which there is a task.
  private static ModelBuilder handlingInside(EventDefinition event, boolean interrupting) {
    return ModelBuilder.process("order")
        .start("start")
        .subProcess("sub")
        .handler("handler", event, interrupting)
        .task("handle")
        .endHandler()
        .start("inner-start")
        .task("work")
        .endSubProcess()
        .task("after");
  }

  @Test
  void shouldEndEverythingElseAndCompleteTheProcess() {
    // given
    partition.deploy(handling(Events.message("stop", "id"), true));
    long request = partition.createAwaiting("order", "{\"id\":\"7\"}");
    ActivatedJob work = partition.activate("work");
    partition.trace();

    // when
    partition.publish("stop", "7", "{\"reason\":1}");

    // then: what came with the event is for the process only
    List<String> trace = partition.trace();
    assertEquals(1, trace.stream().filter(line -> line.startsWith("VARIABLE")).count());
    assertEquals(
        List.of(
            "SERVICE_TASK work ELEMENT_TERMINATING",
            "SERVICE_TASK work ELEMENT_TERMINATED",
            "EVENT_SUB_PROCESS handler ELEMENT_ACTIVATING",
            "EVENT_SUB_PROCESS handler ELEMENT_ACTIVATED",
            "START_EVENT handler-start ELEMENT_ACTIVATING",
            "START_EVENT handler-start ELEMENT_ACTIVATED",
            "START_EVENT handler-start ELEMENT_COMPLETING",
            "START_EVENT handler-start ELEMENT_COMPLETED",
            "SEQUENCE_FLOW handler-start-handle SEQUENCE_FLOW_TAKEN"),
        trace.stream()
            .filter(line -> line.contains(" ELEMENT_") || line.endsWith("_TAKEN"))
            .limit(9)
            .toList());
    assertRejected(Reason.NOT_FOUND, partition.complete(work, "{}"));
    partition.complete(partition.activate("handle"), "{\"handled\":true}");
    assertEquals("{\"id\":\"7\",\"reason\":1,\"handled\":true}", partition.resultOf(request));
    partition.pass(Duration.ofHours(2));
    partition.assertNothingLeft();
  }

  @Test
  void shouldRunBesideTheScopeOnceForEachEvent() {
    // given
    partition.deploy(handling(Events.signal("note"), false));
    long request = partition.createAwaiting("order", "{}");

    // when
    partition.broadcast("note", "{\"n\":1}");
    partition.broadcast("note", "{\"n\":2}");

    // then: the process waits for both
    List<ActivatedJob> jobs = partition.activate("handle", 10);
    assertEquals(2, jobs.size());
    partition.work("work");
    assertEquals(null, partition.resultOf(request));
    jobs.forEach(job -> partition.complete(job, "{}"));
    assertEquals("{\"n\":2}", partition.resultOf(request));
    partition.assertNothingLeft();
  }

  @Test
  void shouldEndOnlyTheSubProcessItLiesIn() {
    // given
    partition.deploy(handlingInside(Events.after("PT10S"), true));
    partition.create("order");

    // when
    partition.pass(Duration.ofSeconds(10));

    // then
    assertEquals(0, partition.activate("work", 1).size());
    partition.work("handle", "after");
    partition.assertNothingLeft();
  }

  @Test
  void shouldFireAsOftenAsItsCycleSays() {
    // given
    partition.deploy(handling(Events.every("R2/PT10S"), false));
    partition.create("order");

    // when
    partition.pass(Duration.ofSeconds(100));

    // then
    assertEquals(2, partition.activate("handle", 10).size());
  }

  @Test
  void shouldStopWaitingForOthersWhenOneInterrupts() {
    // given: a boundary event stays subscribed
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .subProcess("sub")
            .handler("first", Events.signal("a"), true)
            .task("handle-a")
            .endHandler()
            .handler("second", Events.signal("b"), true)
            .task("handle-b")
            .endHandler()
            .start("inner-start")
            .task("work")
            .endSubProcess()
            .end("end")
            .at("sub")
            .interruptedBy("edge", Events.signal("c"))
            .task("instead"));
    partition.create("order");

    // when
    partition.broadcast("a", "{}");
    partition.broadcast("b", "{}");

    // then
    assertEquals(1, partition.elements("handle-a").size());
    assertEquals(0, partition.elements("handle-b").size());

    // when
    partition.broadcast("c", "{}");

    // then
    partition.work("instead");
    partition.assertNothingLeft();
  }

  @Test
  void shouldCatchErrorsAndTheirVariables() {
    // given
    partition.deploy(handling(Events.error("NO_STOCK"), true));
    partition.create("order");

    // when
    partition.throwError(partition.activate("work"), "NO_STOCK", "{\"missing\":\"pen\"}");

    // then
    assertEquals("{\"missing\":\"pen\"}", partition.activate("handle").variables().toString());
  }

  @Test
  void shouldKeepErrorsOfAnInterruptingHandlerFromOuterScopes() {
    // given
    partition.deploy(
        handlingInside(Events.error("A"), true)
            .at("sub")
            .interruptedBy("edge", Events.error("B"))
            .task("outside"));
    partition.create("order");
    partition.throwError(partition.activate("work"), "A", "{}");

    // when
    partition.throwError(partition.activate("handle"), "B", "{}");

    // then
    assertEquals(IncidentType.UNHANDLED_ERROR_EVENT, partition.incident().type());
  }

  @Test
  void shouldLetErrorsOfAHandlerGoUpThatDoesNotInterrupt() {
    // given
    partition.deploy(
        handlingInside(Events.signal("note"), false)
            .at("sub")
            .interruptedBy("edge", Events.error("B"))
            .task("outside"));
    partition.create("order");
    partition.broadcast("note", "{}");

    // when
    partition.throwError(partition.activate("handle"), "B", "{}");

    // then
    assertEquals(0, partition.activate("work", 1).size());
    partition.work("outside");
    partition.assertNothingLeft();
  }

  @Test
  void shouldNotCatchItsOwnEscalation() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .handler("handler", Events.escalation(""), false)
            .escalate("again", "LATE")
            .endHandler()
            .start("start")
            .escalate("escalate", "LATE")
            .task("work"));

    // when
    partition.create("order");

    // then
    assertEquals(2, partition.trace().stream().filter("ESCALATED"::equals).count());
    partition.work("work");
    partition.assertNothingLeft();
  }

  @Test
  void shouldSeeWhatCameWithTheEventThatStartedTheProcess() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .handler("handler", Events.message("stop", "id"), true)
            .task("handle")
            .endHandler()
            .startOnMessage("ordered", "order")
            .task("work"));

    // when
    partition.publish("order", "", "{\"id\":\"7\"}");

    // then
    assertTrue(partition.incidents().isEmpty());
    partition.publish("stop", "7", "{}");
    partition.work("handle");
    partition.pass(Duration.ofHours(2));
    partition.assertNothingLeft();
  }

  @Test
  void shouldInterruptAScopeBeforeItHasBegun() {
    // given: each turn does a little only
    partition.deploy(handling(Events.after("PT0S"), true));
    partition.limitFollowUps(0);
    partition.create("order");

    // when
    partition.pass(Duration.ZERO);
    partition.limitFollowUps(1);
    partition.settle();

    // then
    assertEquals(0, partition.elements("work").size());
    partition.work("handle");
    partition.settle();
    partition.assertNothingLeft();
  }
}
