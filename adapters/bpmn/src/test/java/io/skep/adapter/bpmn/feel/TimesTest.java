package io.skep.adapter.bpmn.feel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.domain.expression.Evaluation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How times are written and compared. The last column is the result up to logic version 10.
class TimesTest {
  /// `utc`, `east` and `berlin` are the same instant.
  private static final String TIMES =
      """
      {utc: @"2027-06-01T09:00:00Z", east: @"2027-06-01T11:00:00+02:00",
       berlin: @"2027-06-01T11:00:00@Europe/Berlin",
       early: @"2027-06-01T10:00:00+05:00", late: @"2027-06-01T08:00:00-05:00", result: RESULT}.result
      """;

  private static String evaluate(String expression, int logic) throws FeelSyntaxException {
    var evaluation =
        Feel.parse(TIMES.replace("RESULT", expression)).evaluate(Scope.of("{}").logic(logic));
    return new String(assertInstanceOf(Evaluation.Value.class, evaluation).json(), UTF_8);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          utc                       | "2027-06-01T09:00:00Z"                     | "2027-06-01T09:00Z"
          berlin                    | "2027-06-01T11:00:00+02:00[Europe/Berlin]" | "2027-06-01T11:00+02:00[Europe/Berlin]"
          [{at: east}]              | [{"at":"2027-06-01T11:00:00+02:00"}]       | [{"at":"2027-06-01T11:00+02:00"}]
          @"2027-06-01T09:00:00"    | "2027-06-01T09:00:00"                      | "2027-06-01T09:00"
          @"2027-06-01T09:00:00.5Z" | "2027-06-01T09:00:00.500Z"                 | "2027-06-01T09:00:00.500Z"
          @"09:00:00"               | "09:00:00"                                 | "09:00"
          @"09:00:07"               | "09:00:07"                                 | "09:00:07"
          @"09:00:00Z"              | "09:00:00Z"                                | "09:00:00Z"
          """)
  void shouldWriteSeconds(String expression, String expected, String former) throws Exception {
    assertEquals(expected, evaluate(expression, 11));
    assertEquals(former, evaluate(expression, 10));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          east = utc                                           | true  | false
          east = berlin                                        | true  | false
          east != utc                                          | false | true
          east <= utc                                          | true  | false
          east > utc                                           | false | true
          utc >= east                                          | true  | false
          utc < east                                           | false | true
          early < utc and utc < late and utc != late           | true  | true
          east between early and utc                           | true  | false
          east in [early..utc]                                 | true  | false
          east in (utc..late]                                  | false | true
          east in <= utc                                       | true  | false
          east in utc                                          | true  | false
          east in (early, utc)                                 | true  | false
          east in [early, utc]                                 | true  | false
          east in [early, late]                                | false | false
          east in (?.hour = 11)                                | true  | true
          [1, east] = [1, utc]                                 | true  | false
          {a: 1, at: [east]} = {at: [utc], a: 1}               | true  | false
          {a: 1, at: east} = {a: 2, at: utc}                   | false | false
          east = null                                          | false | false
          east < @"2027-06-01T09:00:00"                        | null  | null
          list contains([early, utc], east)                    | true  | false
          list contains(list: [[utc]], element: [east])        | true  | false
          index of([utc, late, berlin], east)                  | [1,3] | []
          distinct values([east, utc, late]).hour              | [11,8] | [11,9,8]
          duplicate values([east, utc, late]).hour             | [11]  | []
          union([east], [utc, late]).hour                      | [11,8] | [11,9,8]
          before(utc, east)                                    | false | true
          coincides(utc, east)                                 | true  | false
          meets([early..east], [utc..late])                    | true  | false
          @"11:00:00+02:00" = @"09:00:00Z"                     | true  | false
          @"00:30:00+02:00" = @"01:30:00+03:00"                | true  | false
          @"23:30:00-02:00" = @"22:30:00-03:00"                | true  | false
          @"00:30:00+02:00" = @"22:30:00Z"                     | false | false
          before(@"00:30:00+02:00", @"01:00:00Z")              | true  | true
          """)
  void shouldCompareInstants(String expression, String expected, String former) throws Exception {
    assertEquals(expected, evaluate(expression, 11));
    assertEquals(former, evaluate(expression, 10));
  }
}
