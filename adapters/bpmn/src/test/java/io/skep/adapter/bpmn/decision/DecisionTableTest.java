package io.skep.adapter.bpmn.decision;

import static io.skep.adapter.bpmn.decision.DmnText.decision;
import static io.skep.adapter.bpmn.decision.DmnText.evaluate;
import static io.skep.adapter.bpmn.decision.DmnText.file;
import static io.skep.adapter.bpmn.decision.DmnText.table;
import static io.skep.adapter.bpmn.decision.DmnText.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.feel.Scope;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecisionTableTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"11 | [\"09:00:00\",\"10:00:00\",\"11:00:00\"]", "10 | [\"12:00\"]"})
  void shouldMatchTheSameInstantAndWriteSeconds(int logic, String expected) {
    // given
    var utc = "@\"2027-06-01T09:00:00Z\"";
    var table =
        table(
            "COLLECT",
            utc + " | @\"09:00:00\"",
            "<= " + utc + " | @\"10:00:00\"",
            "[%1$s..%1$s] | @\"11:00:00\"".formatted(utc),
            "> " + utc + " | @\"12:00:00\"");
    var east = decision("x", DmnText.literal("@\"2027-06-01T11:00:00+02:00\""));
    var model = DmnText.read(file(east, decision("pick", DmnText.requires("x"), table)));

    // when
    var outcome = model.evaluate("pick", Scope.of("{}").logic(logic));

    // then
    assertEquals(expected, DmnText.textOf(outcome));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '\'',
      value = {
        "FIRST, 5, '\"b\"'",
        "FIRST, 1, null",
        "UNIQUE, 3, '\"b\"'",
        "RULE ORDER, 5, '[\"b\",\"c\",\"a\"]'",
        "COLLECT, 5, '[\"b\",\"c\",\"a\"]'",
        "COLLECT, 1, null",
        "COLLECT\" aggregation=\"COUNT, 5, 3"
      })
  void shouldApplyHitPolicy(String policy, int x, String expected) {
    // given
    var file = file(decision("pick", table(policy, "> 2 | \"b\"", "> 3 | \"c\"", "> 4 | \"a\"")));

    // when
    var output = evaluate(file, "pick", "{\"x\":%d}".formatted(x));

    // then
    assertEquals(expected, output);
  }

  @ParameterizedTest
  @CsvSource({"SUM, 35.5", "MIN, 5.5", "MAX, 20", "COUNT, 3"})
  void shouldAggregateWhatIsCollected(String aggregation, String expected) {
    // given
    var policy = "COLLECT\" aggregation=\"" + aggregation;
    var file = file(decision("pick", table(policy, "> 1 | 10", "> 2 | 20", "> 3 | x + 0.5")));

    // when
    var output = evaluate(file, "pick", "{\"x\":5}");

    // then
    assertEquals(expected, output);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '\'',
      value = {"PRIORITY, '\"high\"'", "OUTPUT ORDER, '[\"high\",\"low\"]'"})
  void shouldOrderByTheValuesOfTheOutput(String policy, String expected) {
    // given
    var table =
        table(policy, "> 1 | \"low\"", "> 2 | \"high\"")
            .replace(
                "label=\"Output 1\"/>",
                "><outputValues>" + text("\"high\", \"low\"") + "</outputValues></output>");

    // when
    var output = evaluate(file(decision("pick", table)), "pick", "{\"x\":5}");

    // then
    assertEquals(expected, output);
  }

  @Test
  void shouldFailWhenSeveralRulesOfAUniqueTableMatch() {
    // given
    var file = file(decision("pick", table("UNIQUE", "> 1 | \"a\"", "> 2 | \"b\"")));

    // when
    var output = evaluate(file, "pick", "{\"x\":5}");

    // then
    assertTrue(output.startsWith("pick: multiple values aren't allowed for UNIQUE"), output);
  }

  @Test
  void shouldFailWhenRulesOfAnAnyTableDisagree() {
    // given
    var file = file(decision("pick", table("ANY", "> 1 | \"a\"", "> 2 | \"a\"", "> 3 | \"b\"")));

    // when / then
    assertEquals("\"a\"", evaluate(file, "pick", "{\"x\":3}"));
    assertTrue(evaluate(file, "pick", "{\"x\":4}").startsWith("pick: different values"));
  }

  @Test
  void shouldGiveSeveralOutputsAsObject() {
    // given
    var file = file(decision("pick", table("FIRST", "> 1 | x + 1 | [x]")));

    // when
    var output = evaluate(file, "pick", "{\"x\":5}");

    // then
    assertEquals("{\"o1\":6,\"o2\":[5]}", output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "5; 5",
        "5, 7; 7",
        "not(5); 6",
        "[5..10); 9",
        "< 6, > 9; 10",
        "? > 5 and ? < 8; 7",
        "y; 4",
        "-; 1",
        "' '; 1"
      })
  void shouldMatchCells(String cell, int x) {
    // given
    var file = file(decision("pick", table("FIRST", cell + " | \"yes\"", "- | \"no\"")));

    // when
    var output = evaluate(file, "pick", "{\"x\":%d,\"y\":4}".formatted(x));

    // then
    assertEquals("\"yes\"", output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {"{}", "{\"x\":null}", "{\"x\":\"text\"}", "{\"x\":true}"})
  void shouldMatchNothingWhereTheInputIsOfAnotherType(String variables) {
    // given
    var file = file(decision("pick", table("FIRST", "> 1 | \"a\"", "<= 1 | \"b\"")));

    // when
    var output = evaluate(file, "pick", variables);

    // then
    assertEquals("null", output);
  }
}
