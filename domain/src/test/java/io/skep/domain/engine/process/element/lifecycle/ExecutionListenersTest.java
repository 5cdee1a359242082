package io.skep.domain.engine.process.element.lifecycle;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.FakeExpression;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExecutionListenersTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldRunInOrderBeforeAndAfterTheJob() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("work")
            .heardBy(JobKind.START_LISTENER, "one")
            .heardBy(JobKind.END_LISTENER, "three")
            .heardBy(JobKind.START_LISTENER, "two")
            .end("end"));
    long request = partition.createAwaiting("order", "{}");

    // when
    for (String type : List.of("one", "two", "work", "three")) {
      assertEquals(1, partition.state().jobs().size());
      partition.complete(partition.activate(type), "{\"" + type + "\":1}");
    }

    // then
    assertEquals("{\"work\":1,\"three\":1}", partition.resultOf(request));
    partition.assertNothingLeft();
  }

  @Test
  void shouldWaitForAListenerWithoutRetries() {
    // given
    deploy(JobKind.START_LISTENER);
    partition.create("order");

    // when
    ActivatedJob job = partition.activate("listen");
    assertRejected(Reason.INVALID_STATE, partition.throwError(job, "x", "{}"));
    partition.fail(job, 0, 0);

    // then
    long incident = partition.incident().key();
    assertEquals(IncidentType.EXECUTION_LISTENER_NO_RETRIES, partition.incident().type());
    assertRejected(Reason.NOT_FOUND, partition.process(new ResolveIncident(incident)).answer());

    // when
    partition.process(new UpdateJobRetries(job.key(), 1));
    partition.resolve(incident);

    // then
    partition.work("listen", "work");
    partition.assertNothingLeft();
  }

  @Test
  void shouldStayAListenerWithoutAType() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("work")
            .heardBy(JobKind.START_LISTENER, "")
            .end("end"));
    partition.create("order");
    long key = partition.element("work").part(PartKind.JOB);

    // when
    partition.restart();

    // then
    assertEquals(JobKind.START_LISTENER, partition.state().jobs().get(key).origin().kind());
  }

  @Test
  void shouldEndWithItsInstance() {
    // given
    deploy(JobKind.END_LISTENER);
    long instance = partition.create("order");
    partition.work("work");

    // when
    partition.cancel(instance);

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldAskAgainForATypeThatWasNotThere() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("work")
            .heardBy(JobKind.END_LISTENER, FakeExpression.variable("who")));
    long instance = partition.create("order");
    partition.complete(partition.activate("work"), "{\"done\":true}");
    assertEquals(IncidentType.EXTRACT_VALUE_ERROR, partition.incident().type());

    // when
    partition.setVariables(instance, "{\"who\":\"listen\"}");
    partition.resolve(partition.incident().key());

    // then
    partition.work("listen");
    partition.assertNothingLeft();
  }

  private void deploy(JobKind kind) {
    partition.deploy(
        ModelBuilder.process("order").start("start").task("work").heardBy(kind, "listen"));
  }

  @Test
  void shouldRunForAnEventAfterAnEventBasedGateway() {
    // given
    partition.deploy(
        ModelBuilder.process("race")
            .start("start")
            .firstOf("first")
            .waitFor("paid", Events.signal("paid"))
            .heardBy(JobKind.START_LISTENER, "audit")
            .task("after")
            .at("first")
            .waitFor("late", Events.signal("late"))
            .end("end"));
    long instance = partition.create("race");

    // when
    partition.broadcast("paid", "{\"amount\":7}");
    int before = partition.activate("after", 1).size();
    ActivatedJob audit = partition.activate("audit");
    partition.complete(audit, "{\"seen\":true}");

    // then
    assertEquals(0, before);
    assertEquals("{\"amount\":7}", audit.variables().toString());
    assertEquals(1, partition.activate("after", 1).size());
    assertEquals("{\"amount\":7}", partition.variables(instance));
  }
}
