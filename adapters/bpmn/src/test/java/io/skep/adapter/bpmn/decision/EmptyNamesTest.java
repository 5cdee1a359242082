package io.skep.adapter.bpmn.decision;

import static io.skep.adapter.bpmn.decision.DmnText.decision;
import static io.skep.adapter.bpmn.decision.DmnText.file;
import static io.skep.adapter.bpmn.decision.DmnText.literal;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.bpmn.feel.Scope;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.DecisionOutcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The XML library reads an empty attribute as `null`, which can be neither stored nor sent.
class EmptyNamesTest {
  @Test
  void shouldReadEmptyNamesAsEmptyTexts() {
    // given
    String file = file(decision("discount", literal("5")));

    // when
    DecisionModel model = DmnText.read(file.replaceAll("(name|namespace)=\"\\w+\"", "$1=\"\""));
    DecisionOutcome outcome = model.evaluate("discount", Scope.of("{}"));

    // then
    assertEquals(List.of("", ""), List.of(model.name(), model.namespace()));
    assertEquals(List.of(new DecisionModel.Decision("discount", "", "")), model.decisions());
    assertEquals("5", DmnText.textOf(outcome));
    assertEquals("", outcome.evaluated().getFirst().name());
  }
}
