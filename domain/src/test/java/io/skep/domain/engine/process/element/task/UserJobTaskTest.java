package io.skep.domain.engine.process.element.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.StaticText;
import org.junit.jupiter.api.Test;

class UserJobTaskTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldPassTheAssignmentToTheWorkerInHeaders() {
    // given
    deploy(
        new Assignment(
            FakeExpression.variable("boss"),
            FakeExpression.variable("groups"),
            null,
            StaticText.string("2030-01-02T03:04:05+02:00"),
            null,
            null,
            new Assignment.Form(StaticText.string("a-form"), null)));

    // when
    partition.create("order", "{\"boss\":\"bob\",\"groups\":[\"sales\"]}");
    ActivatedJob job = partition.activate(UserJobTask.JOB_TYPE);

    // then
    assertEquals(1, job.retries());
    assertEquals(
        "{\"io.camunda.zeebe:assignee\":\"bob\",\"io.camunda.zeebe:candidateGroups\":\"[\\\"sales\\\"]\",\"io.camunda.zeebe:dueDate\":\"2030-01-02T03:04:05+02:00\",\"io.camunda.zeebe:formKey\":\"a-form\",\"screen\":\"wide\"}",
        job.customHeaders().toString());
    partition.complete(job, "{}");
    partition.assertNothingLeft();
  }

  @Test
  void shouldWaitForADateThatCanBeRead() {
    // given
    deploy(due(FakeExpression.variable("due")));
    long instance = partition.create("order", "{\"due\":\"tomorrow\"}");
    assertEquals(IncidentType.EXTRACT_VALUE_ERROR, partition.incident().type());
    assertTrue(partition.incident().message().contains("'tomorrow'"));

    // when
    partition.setVariables(instance, "{\"due\":\"2030-01-01T00:00:00Z\"}");
    partition.resolve(partition.incident().key());

    // then
    partition.work(UserJobTask.JOB_TYPE);
    partition.assertNothingLeft();
  }

  @Test
  void shouldLeaveOutADateThatIsNotThere() {
    // given
    deploy(due(FakeExpression.variable("missing")));

    // when
    partition.create("order");

    // then
    assertEquals(
        "{\"screen\":\"wide\"}",
        partition.activate(UserJobTask.JOB_TYPE).customHeaders().toString());
  }

  private static Assignment due(Expression date) {
    return new Assignment(null, null, null, date, null, null, null);
  }

  private void deploy(Assignment assignment) {
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .ask("ask", assignment)
            .headers("{\"screen\":\"wide\"}")
            .end("end"));
  }
}
