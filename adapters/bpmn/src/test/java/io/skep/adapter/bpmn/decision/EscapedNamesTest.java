package io.skep.adapter.bpmn.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EscapedNamesTest {
  private final EscapedNames names =
      new EscapedNames(
          List.of("Monthly Salary", "Monthly Salary Net", "a-b", "plain", "-", " ", "(x y"));

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '\'',
      value = {
        "Monthly Salary * 12; `Monthly Salary` * 12",
        "f(Monthly Salary,Monthly Salary Net); f(`Monthly Salary`,`Monthly Salary Net`)",
        "Monthly Salary+1; `Monthly Salary`+1",
        "person.Monthly Salary; person.`Monthly Salary`",
        "a-b; `a-b`",
        "a-bc; a-bc",
        "xa-b; xa-b",
        "a - b; a - b",
        "plain - plain; plain - plain",
        "My Monthly Salaryx; My Monthly Salaryx",
        "\"the Monthly Salary\" + a-b; \"the Monthly Salary\" + `a-b`",
        "\"\\\"a-b\" + a-b; \"\\\"a-b\" + `a-b`",
        "`Monthly Salary`; `Monthly Salary`",
        "a-b /* a-b */ // a-b; `a-b` /* a-b */ // a-b",
        "6 / a-b; 6 / `a-b`",
        "\"open a-b; \"open a-b"
      })
  void shouldMarkNamesWhereTheyAreUsed(String expression, String expected) {
    assertEquals(expected, names.escape(expression));
  }

  @Test
  void shouldChangeNothingButMarks() {
    // given
    long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
    var random = new SplittableRandom(seed);
    var pieces =
        List.of(
            "Monthly", " ", "Salary", "a", "-", "b", "\"", "\\", "/", "*", "\n", "Net", "(", "x y",
            "1", "é");

    for (int i = 0; i < 2_000; i++) {
      var text = new StringBuilder();
      for (int n = random.nextInt(30); n > 0; n--)
        text.append(pieces.get(random.nextInt(pieces.size())));

      // when
      var escaped = names.escape(text.toString());

      // then
      assertEquals(text.toString(), escaped.replace("`", ""), "repeat with -Dseed=" + seed);
    }
  }
}
