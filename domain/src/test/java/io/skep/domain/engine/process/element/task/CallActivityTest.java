package io.skep.domain.engine.process.element.task;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.expression.FakeExpression;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CallActivityTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldRunAnotherProcessWithVariablesBothWays() {
    // given
    deployPayment();
    partition.deploy(
        ModelBuilder.process("order").start("start").call("pay", "payment").end("end"));

    // when
    long request = partition.createAwaiting("order", "{\"total\":12}");
    ActivatedJob job = partition.activate("charge");
    partition.complete(job, "{\"receipt\":\"R-1\"}");

    // then
    assertEquals("{\"total\":12}", job.variables().toString());
    assertEquals("payment", job.bpmnProcessId());
    assertEquals("{\"total\":12,\"receipt\":\"R-1\"}", partition.resultOf(request));
    partition.assertNothingLeft();
  }

  @Test
  void shouldRunTheVersionThatTheModelAsksFor() {
    // given
    var order = ModelBuilder.process("order").start("start");
    order.call("together", "called", Binding.DEPLOYMENT).call("newest", "called", Binding.LATEST);
    order.call("tagged", "called", Binding.taggedWith("v1"));
    order.call("missing", "called", Binding.taggedWith("v2"));
    partition.deploy(
        partition.file("order.bpmn", order.build()), partition.file("a.bpmn", called("first", "")));
    partition.deploy(partition.file("a.bpmn", called("second", "v1")));
    partition.deploy(partition.file("a.bpmn", called("third", "")));

    // when
    partition.create("order");

    // then
    partition.work("first");
    partition.work("third");
    partition.work("second");
    assertEquals(IncidentType.CALLED_ELEMENT_ERROR, partition.incident().type());
    assertEquals(
        "Expected process with BPMN process id 'called' to be deployed, but not found with version tag 'v2'.",
        partition.incident().message());
  }

  private static ProcessModel called(String task, String versionTag) {
    return ModelBuilder.process("called").versionTag(versionTag).start("start").task(task).build();
  }

  @Test
  void shouldKeepVariablesApartIfAsked() {
    // given
    deployPayment();
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .call("pay", io.skep.domain.expression.StaticText.string("payment"), false, false)
            .end("end"));

    // when
    long request = partition.createAwaiting("order", "{\"total\":12}");
    ActivatedJob job = partition.activate("charge");
    partition.complete(job, "{\"receipt\":\"R-1\"}");

    // then
    assertEquals("{}", job.variables().toString());
    assertEquals("{\"total\":12}", partition.resultOf(request));
  }

  @Test
  void shouldEndTheOtherProcessWithItsCaller() {
    // given
    deployPayment();
    partition.deploy(ModelBuilder.process("order").start("start").call("pay", "payment"));
    long instance = partition.create("order");
    partition.trace();

    // when
    partition.cancel(instance);

    // then
    assertEquals(
        List.of(
            "PROCESS order ELEMENT_TERMINATING",
            "CALL_ACTIVITY pay ELEMENT_TERMINATING",
            "PROCESS payment ELEMENT_TERMINATING",
            "SERVICE_TASK charge ELEMENT_TERMINATING",
            "SERVICE_TASK charge ELEMENT_TERMINATED",
            "PROCESS payment ELEMENT_TERMINATED",
            "CALL_ACTIVITY pay ELEMENT_TERMINATED",
            "PROCESS order ELEMENT_TERMINATED"),
        partition.elementTrace());
    partition.assertNothingLeft();
  }

  @Test
  void shouldRefuseToCancelACalledProcessAlone() {
    // given
    deployPayment();
    partition.deploy(ModelBuilder.process("order").start("start").call("pay", "payment"));
    partition.create("order");

    // when
    var answer = partition.cancel(partition.element("payment").key());

    // then
    assertRejected(Reason.INVALID_STATE, answer);
  }

  @Test
  void shouldCatchErrorsOfTheOtherProcess() {
    // given
    deployPayment();
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .call("pay", "payment")
            .interruptedBy("refused", Events.error("broke"))
            .task("remind"));
    partition.create("order");

    // when
    partition.throwError(partition.activate("charge"), "broke", "{}");

    // then
    partition.work("remind");
    partition.assertNothingLeft();
  }

  @Test
  void shouldEndTheOtherProcessByAnEventOnItsEdge() {
    // given
    deployPayment();
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .call("pay", "payment")
            .interruptedBy("late", Events.after("PT1M"))
            .end("end"));
    partition.create("order");

    // when
    partition.pass(Duration.ofMinutes(1));

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldWaitForAProcessThatIsNotThere() {
    // given
    partition.deploy(ModelBuilder.process("order").start("start").call("pay", "payment"));
    partition.create("order");
    assertEquals(IncidentType.CALLED_ELEMENT_ERROR, partition.incident().type());

    // when
    deployPayment();
    partition.resolve(partition.incident().key());
    partition.work("charge");

    // then
    partition.assertNothingLeft();
  }

  @Test
  @Tag("slow")
  void shouldStopAProcessThatCallsItselfForEver() {
    // given
    partition.deploy(ModelBuilder.process("order").start("start").call("again", "order"));

    // when
    long instance = partition.create("order");
    partition.settle();

    // then
    assertEquals(IncidentType.CALLED_ELEMENT_ERROR, partition.incident().type());
    assertTrue(partition.incident().message().contains("does it call itself"));
    partition.cancel(instance);
    partition.settle();
    partition.assertNothingLeft();
  }

  @Test
  void shouldCallTheProcessThatAVariableNames() {
    // given
    deployPayment();
    partition.deploy(
        ModelBuilder.process("order").start("start").call("pay", FakeExpression.variable("how")));

    // when
    partition.create("order", "{\"how\":\"payment\"}");

    // then
    partition.work("charge");
    partition.assertNothingLeft();
  }

  private void deployPayment() {
    partition.deploy(ModelBuilder.process("payment").start("start").task("charge").end("end"));
  }
}
