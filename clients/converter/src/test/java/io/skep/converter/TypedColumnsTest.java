package io.skep.converter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Values in typed columns. The starter's `FurtherServicesIT` compares more with Camunda 7.
class TypedColumnsTest {
  private static final List<String> DECISIONS = List.of("input", "output", "literal");

  private static Resource decisions(String type, String expression) {
    return Models.file(
        "t.dmn",
        """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="r" name="r" namespace="n">
        <decision id="input"><decisionTable>
          <input><inputExpression typeRef="%1$s"><text>%2$s</text></inputExpression></input><output name="o"/>
          <rule><inputEntry><text>-</text></inputEntry><outputEntry><text>1</text></outputEntry></rule>
        </decisionTable></decision>
        <decision id="output"><decisionTable><output name="o" typeRef="%1$s"/>
          <rule><outputEntry><text>%2$s</text></outputEntry></rule>
        </decisionTable></decision>
        <decision id="literal"><variable name="o" typeRef="%1$s"/>
          <literalExpression><text>%2$s</text></literalExpression></decision>
        </definitions>"""
            .formatted(type, expression));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          long | v | 10.5
          Long | v | '10.0'
          long | v | 9223372036854775808
          integer | v | 2147483648
          integer | v | '-2147483649'
          integer | v / 2 | 5
          integer | ${v * 1.5} | 5
          integer | 10.5 | 1
          integer | "7.0" | 1
          integer | v | [1]
          double | v | 'ten'
          double | v | true
          boolean | v | 'yes'
          boolean | if v > 1 then v else true | 2
          date | v | '2027-03-01'
          date | v | 1800000000000
          """)
  void shouldRefuseWhatDoesNotFit(String type, String expression, String value) {
    // given
    Resource file = decisions(type, expression);
    var run = new Run(file);

    for (String decision : DECISIONS) {
      // when
      String failure = run.failureOf(decision, "{'v': " + value + "}");

      // then
      String subject = expression.equals("v") ? "'v' to be" : "a value";
      assertTrue(
          failure.matches("(?is).*: Expected %s of the type %s, but.*".formatted(subject, type)),
          failure);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          long | v | 10.0 | 10
          long | v | '-9223372036854775808' | -9223372036854775808
          integer | v | '+2147483647' | 2147483647
          integer | v / 2 // half | 6 | 3
          integer | value + v | 6 | 7
          integer | missing | 1 | null
          double | v | ' 1.5e1 ' | 15
          double | "1.5" | 1 | 1.5
          boolean | v | 'TRUE' | true
          boolean | v | null | null
          date | v | '2027-03-01T10:00:00.000+0100' | '2027-03-01T10:00:00.000+0100'
          date | v | null | null
          string | v | 10 | '10'
          """)
  void shouldAcceptWhatFits(String type, String expression, String value, String expected) {
    var run = new Run(decisions(type, expression));
    String variables = "{'value': 1, 'v': " + value + "}";

    assertEquals(
        List.of("1", expected, expected),
        DECISIONS.stream().map(each -> run.decide(each, variables)).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "10 | 1",
        "10.0 | 1",
        "10.00 | 1",
        "'10' | 1",
        "10.5 | null",
        "'10.0' | null",
        "null | null"
      })
  void shouldSpellAWholeNumberWithoutItsFractionInAStringColumn(String value, String expected) {
    String text = new String(decisions("string", "v").content(), UTF_8);
    var run = new Run(Models.file("t.dmn", text.replace("<text>-</text>", "<text>\"10\"</text>")));

    assertEquals(expected, run.decide("input", "{'v': " + value + "}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          integer | -7
          long | "7"
          double | 1.5
          double | (v + 1) * 1.19
          boolean | v > 1 and w = "a"
          boolean | ${v > 1}
          string | v
          """)
  void shouldLeaveAnExpressionReadableIfItShowsItsType(String type, String expression) {
    String result = Models.text(Models.CONVERTER.convert(decisions(type, expression)).resource());

    assertFalse(result.contains("assert"), result);
  }
}
