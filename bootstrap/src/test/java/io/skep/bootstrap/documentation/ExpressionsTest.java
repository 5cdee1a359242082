package io.skep.bootstrap.documentation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.feel.Feel;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// The expressions of `docs/reference/feel.md` give the results that stand beside them.
class ExpressionsTest {
  private static final Path PAGE = Path.of("../docs/reference/feel.md");
  private static final Pattern VARIABLES =
      Pattern.compile("^```json\n([^`]+)```", Pattern.MULTILINE);
  private static final Pattern ROW =
      Pattern.compile("^\\| `=([^`]+)` \\| `([^`]+)` \\|$", Pattern.MULTILINE);

  private static final Pattern ROW_BY_RULES =
      Pattern.compile("^\\| `=([^`]+)` \\| `?([^`|]+)`? \\| `?([^`|]+)`? \\|$", Pattern.MULTILINE);

  private record Variables(JsonObject object, ModelRules rules) implements EvaluationContext {
    @Override
    public boolean has(Feature feature) {
      return rules.has(feature);
    }

    @Override
    public byte[] variable(String name) {
      int i = object.indexOf(name);
      return i < 0 ? null : object.value(i);
    }

    @Override
    public long nowMs() {
      return 0;
    }

    @Override
    public long nextRandom() {
      return 0;
    }
  }

  @TestFactory
  Stream<DynamicTest> shouldGiveWhatTheyAreSaidTo() throws IOException {
    // given
    String page = Files.readString(PAGE);
    var json = VARIABLES.matcher(page);
    assertTrue(json.find(), "Expected variables in " + PAGE);
    var variables =
        new Variables(JsonObject.parse(json.group(1).getBytes(UTF_8)), ModelRules.CURRENT);
    var rows = ROW.matcher(page).results().toList();
    assertTrue(rows.size() > 5, "Expected expressions in " + PAGE);

    return rows.stream()
        .map(
            row ->
                DynamicTest.dynamicTest(
                    row.group(1), () -> check(row.group(1), row.group(2), variables)));
  }

  @TestFactory
  Stream<DynamicTest> shouldGiveTheResultsOfEachRelease() throws IOException {
    // given
    var rows = ROW_BY_RULES.matcher(Files.readString(PAGE)).results().toList();
    assertTrue(rows.size() > 20, "Expected the results of earlier rules in " + PAGE);

    return rows.stream()
        .map(
            row ->
                DynamicTest.dynamicTest(
                    row.group(1),
                    () -> {
                      for (ModelRules rules : ModelRules.values()) {
                        int column = rules.has(Feature.STANDARD_EXPRESSIONS) ? 3 : 2;
                        check(
                            row.group(1),
                            row.group(column),
                            new Variables(JsonObject.empty(), rules));
                      }
                    }));
  }

  private static void check(String expression, String result, EvaluationContext variables)
      throws Exception {
    // when
    var evaluation = Feel.parse(expression).evaluate(variables);

    // then
    assertEquals(
        result,
        evaluation instanceof Evaluation.Value value ? new String(value.json(), UTF_8) : "fails");
  }
}
