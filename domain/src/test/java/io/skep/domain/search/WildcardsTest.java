package io.skep.domain.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WildcardsTest {

  @ParameterizedTest
  @CsvSource({
    "order*, order-1, true",
    "order*, order, true",
    "order*, my order, false",
    "*order, my order, true",
    "o?der, order, true",
    "o?der, oder, false",
    "a\\*, a*, true",
    "a\\*, ab, false",
    "a\\?, a?, true",
    "a\\\\, a\\, true",
    "a\\, a\\, true",
    "'', '', true",
    "'', a, false",
    "?, 😀, true",
    "*😀?, a😀😀, true",
    "*\\?b, a?a?b, true",
    "Order, order, false"
  })
  void shouldMatchTheWholeText(String pattern, String text, boolean isMatch) {
    assertEquals(isMatch, Wildcards.matches(pattern, text));
  }

  @Test
  void shouldNotMatchHalfOfASurrogatePair() {
    assertFalse(Wildcards.matches("*\uDE00", "a😀"));
    assertTrue(Wildcards.matches("*\uDE00", "a😀\uDE00"));
  }

  @Test
  void shouldTakeNoStepsForTheTextAroundALiteral() {
    // given a matcher that gives up at its first check, after 65,536 steps
    String around = "x".repeat(200_000);

    // then
    assertTrue(Wildcards.matches("*ada@*", around + "ada@" + around, () -> true));
    assertFalse(Wildcards.matches("*xy*", around + "y", () -> true));
  }

  @Test
  void shouldAgreeWithRegularExpressions() {
    Seeds.of(2_000, this::agreesWithRegularExpressions);
  }

  private void agreesWithRegularExpressions(SplittableRandom random) {
    // given
    var pattern = new StringBuilder();
    var regex = new StringBuilder();
    for (int i = random.nextInt(7); i > 0; i--) {
      switch (random.nextInt(5)) {
        case 0 -> append(pattern, "*", regex, ".*");
        case 1 -> append(pattern, "?", regex, ".");
        case 2 -> append(pattern, "\\*", regex, "\\*");
        case 3 -> append(pattern, "a", regex, "a");
        default -> append(pattern, "b", regex, "b");
      }
    }
    var text = new StringBuilder();
    for (int i = random.nextInt(9); i > 0; i--) text.append("ab*".charAt(random.nextInt(3)));

    // then
    assertEquals(
        Pattern.matches(regex.toString(), text),
        Wildcards.matches(pattern.toString(), text.toString()),
        pattern + " on " + text);
  }

  private static void append(StringBuilder pattern, String p, StringBuilder regex, String r) {
    pattern.append(p);
    regex.append(r);
  }
}
