package io.skep.domain.engine.process.element.lifecycle;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.FakeExpression;
import java.util.List;
import org.junit.jupiter.api.Test;

class CancelListenersTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldRunAfterAllElementsHaveEnded() {
    // given
    partition.deploy(model("refund", "report"));
    long instance = partition.create("order", "{\"a\":1}");

    // when
    partition.cancel(instance);
    partition.restart();
    ActivatedJob refund = partition.activate("refund");
    partition.complete(refund, "{\"refunded\":true}");
    ActivatedJob report = partition.activate("report");

    // then
    assertEquals(JobKind.CANCEL_LISTENER, refund.kind());
    assertEquals(0, partition.elements("work").size());
    assertEquals("{\"a\":1,\"refunded\":true}", report.variables().toString());
    assertTrue(partition.isRunning(instance));

    // when
    partition.complete(report, "{}");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldNotRunForAnInstanceThatCompletes() {
    // given
    partition.deploy(model("refund"));
    partition.create("order");

    // when
    partition.work("work");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldRepeatTheListenerThatHasFailed() {
    // given
    partition.deploy(model("refund", "report"));
    partition.cancel(partition.create("order"));
    partition.work("refund");

    // when
    ActivatedJob report = partition.activate("report");
    partition.fail(report, 0, 0);
    assertEquals(IncidentType.EXECUTION_LISTENER_NO_RETRIES, partition.incident().type());
    partition.process(new UpdateJobRetries(report.key(), 1));
    partition.resolve(partition.incident().key());

    // then
    assertEquals(0, partition.activate("refund", 1).size());
    partition.work("report");
    partition.assertNothingLeft();
  }

  @Test
  void shouldAskAllAgainIfOneHasNoType() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .processHeardBy(JobKind.CANCEL_LISTENER, "refund")
            .processHeardBy(JobKind.CANCEL_LISTENER, FakeExpression.variable("who"))
            .start("start")
            .task("work"));
    long instance = partition.create("order");
    partition.cancel(instance);
    partition.work("refund");

    // when
    partition.setVariables(instance, "{\"who\":\"report\"}");
    partition.resolve(partition.incident().key());

    // then
    partition.work("refund", "report");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRunWhenASuspendedInstanceIsCancelled() {
    // given
    partition.deploy(model("refund"));
    long instance = partition.create("order");
    partition.process(new SuspendProcessInstance(instance));

    // when
    partition.cancel(instance);

    // then
    assertRejected(
        Reason.INVALID_STATE, partition.process(new SuspendProcessInstance(instance)).answer());
    partition.work("refund");
    partition.assertNothingLeft();
  }

  @Test
  void shouldEndTheCallOnceTheCalledProcessHasEnded() {
    // given
    partition.deploy(model("refund"));
    partition.deploy(
        ModelBuilder.process("parent")
            .processHeardBy(JobKind.CANCEL_LISTENER, "report")
            .start("start")
            .call("call", "order")
            .interruptedBy("stop", Events.signal("stop"))
            .task("after"));
    long parent = partition.create("parent");

    // when
    partition.broadcast("stop", "{}");
    int before = partition.activate("after", 1).size();
    partition.work("refund");

    // then
    assertEquals(0, before);
    assertEquals(1, partition.activate("after", 1).size());

    // when
    partition.cancel(parent);

    // then
    partition.work("report");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRunWhenAModificationTerminatesTheLastElement() {
    // given
    partition.deploy(model("refund"));
    long instance = partition.create("order");

    // when
    long work = partition.element("work").key();
    partition.process(new ModifyProcessInstance(instance, List.of(), List.of(work)));

    // then
    partition.work("refund");
    partition.assertNothingLeft();
  }

  @Test
  void shouldNotTakeALateAnswerForThatOfTheNextListener() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .processHeardBy(JobKind.START_LISTENER, "greet")
            .processHeardBy(JobKind.CANCEL_LISTENER, "refund")
            .start("start")
            .task("work"));
    long instance = partition.create("order");
    partition.limitFollowUps(0);
    partition.work("greet");

    // when
    partition.cancel(instance);
    partition.limitFollowUps(500);
    partition.settle();

    // then
    assertTrue(partition.isRunning(instance));
    partition.work("refund");
    assertFalse(partition.isRunning(instance));
  }

  private static ModelBuilder model(String... listeners) {
    ModelBuilder model = ModelBuilder.process("order");
    for (String type : listeners) model.processHeardBy(JobKind.CANCEL_LISTENER, type);
    return model.start("start").task("work");
  }
}
