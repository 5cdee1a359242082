package io.skep.adapter.rest.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.variable.Expectation;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpectationsTest {
  private static final String SET = "PUT /v2/element-instances/5/variables";

  private final FakeEngine engine = new FakeEngine();

  @ParameterizedTest
  @ValueSource(strings = {"expectedVariables", "expectedAbsent"})
  void shouldRejectNullInsteadOfSkippingTheComparison(String property) {
    // when
    String answer = engine.call(SET, "{\"variables\":{\"a\":1},\"%s\":null}".formatted(property));

    // then
    assertTrue(answer.startsWith("400 ") && answer.contains("[" + property + "]"), answer);
    assertEquals(List.of(), engine.commands);
  }

  @Test
  void shouldAcceptNullAsTheExpectedValueOfAVariable() {
    // when
    engine.call(SET, "{\"variables\":{\"a\":1},\"expectedVariables\":{\"a\":null}}");

    // then
    assertEquals(
        List.of(new Expectation.Value("a", "null")),
        assertInstanceOf(SetVariables.class, engine.command()).expected().values());
  }
}
