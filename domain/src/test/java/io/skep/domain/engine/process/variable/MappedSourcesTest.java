package io.skep.domain.engine.process.variable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MappedSourcesTest {
  private final EngineFixture engine = new EngineFixture();

  /// Mappings that declare their sources, and set nothing.
  private record Mappings(Map<String, List<String>> variablesByTarget) implements Expression {
    @Override
    public String text() {
      return variablesByTarget.toString();
    }

    @Override
    public Evaluation evaluate(EvaluationContext context) {
      return new Evaluation.Value(JsonObject.empty(), List.of());
    }
  }

  private static Mappings mapping(String target, String... sources) {
    return new Mappings(Map.of(target, List.of(sources)));
  }

  private List<String> sourcesOf(String name) {
    return MappedSources.ofLocal(engine.element("ship"), name, engine.state());
  }

  @Test
  void shouldFollowOtherMappingsOfTheElement() {
    var mappings = new Mappings(Map.of("account", List.of("iban"), "body", List.of("account")));
    engine.deploy(ModelBuilder.process("p").start("s").task("ship").inputs(mappings));
    engine.create("p");

    assertEquals(List.of("account", "iban"), sourcesOf("body"));
    assertEquals(List.of(), sourcesOf("other"));
  }

  @Test
  void shouldFollowACallActivity() {
    engine.deploy(
        ModelBuilder.process("child").start("s").task("ship").inputs(mapping("body", "account")));
    engine.deploy(
        ModelBuilder.process("p")
            .start("s")
            .call("call", "child")
            .inputs(mapping("account", "iban")));
    engine.create("p");

    assertEquals(List.of("account", "iban"), sourcesOf("body"));
  }

  @ParameterizedTest
  @CsvSource({"17, account", "18, account iban"})
  void shouldNameTheSourcesOfASummaryOnlyUnderNewLogic(int logicVersion, String names) {
    // given
    Expression summary = FakeExpression.variable("account");
    var assignment = new Assignment(null, null, null, null, null, null, null, summary);
    engine.follow(logicVersion);
    engine.deploy(
        ModelBuilder.process("p")
            .start("s")
            .userTask("check", assignment)
            .inputs(mapping("account", "iban")));

    // when
    engine.create("p");

    // then
    assertEquals(names, String.join(" ", engine.element("check").taskSummary().variables()));
  }

  @Test
  void shouldStopAtAMappingThatReadsNoVariable() {
    engine.deploy(ModelBuilder.process("child").start("s").task("ship").inputs(mapping("account")));
    engine.deploy(
        ModelBuilder.process("p")
            .start("s")
            .call("call", "child")
            .inputs(mapping("account", "iban")));
    engine.create("p");

    assertEquals(List.of(), sourcesOf("account"));
  }
}
