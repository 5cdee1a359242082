package io.skep.adapter.bpmn.feel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.domain.engine.Replayed;
import io.skep.domain.expression.Evaluation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The converter's `TranslatorTest` compares the rules within `juel()` with JUEL itself.
class JuelFunctionTest {
  private static String result(String feel, Scope scope) throws FeelSyntaxException {
    Evaluation evaluation = Feel.parse(feel).evaluate(scope);
    return new String(assertInstanceOf(Evaluation.Value.class, evaluation).json(), UTF_8);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [n + 1, juel(n + 1), n + 1, missing, size([])] | [null,6,null,null,null]
          {juel: function(x) "own", result: juel(missing)}.result | "own"
          """)
  void shouldChangeNothingOutsideOfTheCall(String feel, String expected) throws Exception {
    assertEquals(expected, result(feel, Scope.of("{\"n\": \"5\"}")));
  }

  @Test
  void shouldBeUnknownInOlderLogs() throws Exception {
    assertEquals(
        "null",
        result("juel(1)", Scope.of("{}").logic(Replayed.NO_JUEL_FUNCTION.replacedInLogic() - 1)));
  }

  @Test
  @Tag("slow")
  void shouldPayForItsWork() throws Exception {
    // given
    String feel = "{l: for i in 1..20000 return i, r: for i in l return juel(contains(l, 0))}.r";

    // when
    Evaluation evaluation = Feel.parse(feel).evaluate(Scope.of("{}"));

    // then
    String message = assertInstanceOf(Evaluation.Failure.class, evaluation).message();
    assertTrue(message.contains("steps"), message);
  }

  @Test
  void shouldKnowItsFunctions() throws Exception {
    assertEquals(List.of(), FunctionNames.unknownIn(List.of(Feel.parse("juel(size(a))"))));
    assertEquals(List.of("size"), FunctionNames.unknownIn(List.of(Feel.parse("size(a)"))));
  }
}
