package io.skep.adapter.bpmn.feel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.domain.expression.SyntaxMessages;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SyntaxMessagesTest {
  private static final List<String> VALID =
      List.of(
          "if a > 1 then \"x\" else if b then -1.5 else null",
          "for x in 1..3, y in list return x ** y",
          "every item in items[price > .5] satisfies item.ok",
          "get or else(a, date and time(\"2020-01-01T00:00:00\"))",
          "a between b and string length(c) or not(d)",
          "a in (1..5] and b in ]1..5[ and c in (< 3, > 5)",
          "{first name: `a b`, \"k\": [], f: function(a, b) a + b, g: {}}.k",
          "substring(string: a, start position: 2) instance of date and time",
          "now() - @\"P1D\" /* ( */ > b // [\n",
          "if a then upper case(b) else index of(c, 1)");

  private static String message(String text) {
    return assertThrows(FeelSyntaxException.class, () -> Feel.parse(text)).getMessage();
  }

  private static String reason(String text) {
    String start = "failed to parse expression '%s': ".formatted(text);
    String explained = SyntaxMessages.explain(message(text));
    assertTrue(explained.startsWith(start), explained);
    return explained.substring(start.length());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '~',
      textBlock =
          """
          amount > ; a value is missing after '>'
          a and or b ; a value is missing after 'and'
          * 2 ; a value is missing before '*'
          order. ; a name is missing after '.'
          sum(a, b ; the closing ')' is missing
          [1, (2] ; the closing ')' is missing
          a + 1) ; ')' has no opening bracket
          a in [1..5 ; the closing bracket of the range is missing
          a = "gold ; the closing " of a string is missing
          if a 1 else 2 ; 'then' is missing after 'if'
          if a then 1 ; 'else' is missing after 'then'
          for x in xs ; 'return' is missing after 'for'
          a between 1 ; 'and' is missing after 'between'
          very high ; an operator is missing between 'very' and 'high'. A string needs double quotes, and a name with blanks needs backticks
          [1 2] ; an operator or a comma is missing between '1' and '2'
          a > 1 AND b ; write 'and' instead of 'AND'
          a <> 1 ; write '!=' instead of '<>'
          a = “x” ; write straight double quotes instead of “
          a ? 1 : 2 ; FEEL has no '? :': write 'if a then b else c'
          a == 1 && b ; FEEL has '=' for '==', 'and' for '&&': write 'a = 1 and b'
          a = 'x' ; FEEL has texts in double quotes: write 'a = "x"'
          amount > 1,000 ; the number '1,000' has a comma: write numbers like 1000 or 0.5
          a * 0,5 ; the number '0,5' has a comma: write numbers like 1000 or 0.5
          {a} ; it is not valid FEEL from character 1 on
          """)
  void shouldSayWhatIsMissing(String text, String expected) {
    assertEquals(expected, reason(text));
  }

  @Test
  void shouldKeepTheTextThatTheEngineStores() {
    assertTrue(message("amount >").contains("': Expected (binaryComparison | "));
  }

  @Test
  void shouldExplainEachErrorOfAMessage() {
    String explained =
        SyntaxMessages.explain("A: %s\nB: %s.".formatted(message("a +"), message("(b")));

    assertEquals(
        "A: failed to parse expression 'a +': a value is missing after '+'\nB: failed to parse expression '(b': the closing ')' is missing.",
        explained);
  }

  @Test
  void shouldNotBlameTheValidPartOfAnExpression() throws FeelSyntaxException {
    for (String valid : VALID) {
      Feel.parse(valid);
      assertEquals("a value is missing after '*'", reason("(%s) *".formatted(valid)), valid);
    }
  }

  @Test
  void shouldNeverShowGrammarRulesForDamagedExpressions() {
    var random = new Random(1);
    String signs = "()[]{}\"'`\\.,:<=-? \né😀";
    for (int i = 0; i < 1_000; i++) {
      var text = new StringBuilder(VALID.get(random.nextInt(VALID.size())));
      int at = random.nextInt(text.length());
      String sign = String.valueOf(signs.charAt(random.nextInt(signs.length())));
      text.replace(at, at + random.nextInt(6), random.nextBoolean() ? sign : "");
      try {
        Feel.parse(text.toString());
      } catch (FeelSyntaxException e) {
        String explained = SyntaxMessages.explain(e.getMessage());
        assertFalse(explained.contains("': Expected "), explained);
      }
    }
  }
}
