package io.skep.domain.engine.process.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition.Kind;
import io.skep.domain.expression.FakeExpression;
import org.junit.jupiter.api.Test;

/// The texts of incidents, which users of Zeebe look for in alarms.
class IncidentTextsTest {
  private final EngineFixture partition = new EngineFixture();

  private String textFor(ModelBuilder model, String variables) {
    partition.deploy(model);
    partition.create("order", variables);
    return partition.incident().message();
  }

  private static ModelBuilder waiting(Kind kind) {
    var timer = new TimerDefinition(kind, FakeExpression.variable("wait"));
    return ModelBuilder.process("order").start("start").waitFor("later", timer).end("end");
  }

  @Test
  void shouldSayThatNoFlowCanBeTaken() {
    var model =
        ModelBuilder.process("order")
            .start("start")
            .exclusive("choice")
            .when(FakeExpression.of("never", _ -> false))
            .end("end");

    assertEquals(
        "Expected at least one condition to evaluate to true, or to have a default flow",
        textFor(model, "{}"));
  }

  @Test
  void shouldSayWhatACorrelationKeyMayBe() {
    var model =
        ModelBuilder.process("order")
            .start("start")
            .waitFor("paid", Events.message("payment", "key"))
            .end("end");

    assertEquals(
        "Failed to extract the correlation key for 'key': The value must be either a string or a number, but was 'BOOLEAN'.",
        textFor(model, "{\"key\":true}"));
  }

  @Test
  void shouldSayWhatATimerMayBe() {
    assertEquals(
        "Expected result of the expression 'wait' to be one of '[DURATION, PERIOD, STRING]', but was 'NUMBER'.",
        textFor(waiting(Kind.DURATION), "{\"wait\":5}"));
  }

  @Test
  void shouldNameTheExpressionThatGivesNoDuration() {
    assertEquals(
        "Invalid duration format 'soon' for expression 'wait'.",
        textFor(waiting(Kind.DURATION), "{\"wait\":\"soon\"}"));
  }

  @Test
  void shouldNameTheExpressionThatGivesNoDate() {
    assertEquals(
        "Invalid date-time format 'tomorrow' for expression 'wait'.",
        textFor(waiting(Kind.DATE), "{\"wait\":\"tomorrow\"}"));
  }
}
