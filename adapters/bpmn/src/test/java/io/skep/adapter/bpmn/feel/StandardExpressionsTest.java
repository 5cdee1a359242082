package io.skep.adapter.bpmn.feel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.domain.engine.Feature;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ValueCache;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The corrections of [Feature#STANDARD_EXPRESSIONS], and the results that earlier rules keep.
class StandardExpressionsTest {
  private static final int EARLIER = Feature.STANDARD_EXPRESSIONS.sinceLogic() - 1;
  private static final String VARIABLES =
      """
      {"amount":25000000.0,"id":12345678901234567890,"third":0.3333333333333333,"none":[],
       "order":{"id":12345678901234567890,"total":1.0E-7},"people":[{"name":"Ann"},{"name":"Bob"}]}
      """;

  /// The columns are the expression, its result under earlier rules, and its result now.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          duration("P1D") * 0.5 | "PT0S" | "PT12H"
          -2.5 * duration("PT1H") | "PT-2H" | "PT-2H-30M"
          duration("P1D") * third | "PT0S" | "PT8H"
          duration("P1Y") * 1.5 | "P1Y" | "P1Y6M"
          third * duration("P1Y") | "P0D" | "P4M"
          duration("P1Y11M") * -2.5 | "P-3Y-10M" | "P-4Y-9M"
          duration("PT1S") * 4294967297 | "PT1S" | "PT1193046H28M17S"
          (@"1970-01-01T00:00:00Z" + duration("PT0.001S") * 1798761601750).year | 1969 | 2027
          juel(duration("PT1S") * 4294967297) | "PT1S" | "PT1193046H28M17S"
          duration("P1D") * 10 ** 20 > duration("P1D") | true | failure
          duration("P60D") / 2 | "PT-473H-2M-47.296S" | "PT720H"
          duration("PT1S") / 3 | "PT0.333S" | "PT0.333333333S"
          duration("PT90M") / duration("PT1H") | 1 | 1.5
          duration("P6M") / duration("P1Y") | 0 | 0.5
          duration("PT1S") / duration("PT0.0005S") | failure | 2000
          [-duration("PT1.5S"), -duration("P14M"), -"a"] | [null,null,null] | ["PT-1.5S","P-1Y-2M",null]
          duration("P1D") / 0 | null | null
          duration("P1D") / duration("P1M") | null | null
          time("09:00:00Z") - time("10:00:00Z") | "PT1H" | "PT-1H"
          @"2027-01-02T06:00:00+02:00" - @"2027-01-01" | null | "PT28H"
          @"2027-01-01" - @"2027-01-02T06:00:00+02:00" | null | "PT-28H"
          [duration("-PT59.5S")].seconds | [0] | [-59]
          2 ** 4294967297 | 2 | failure
          modulo(0.123456789, 10 ** 30) | 0.123 | 0.123456789

          [1, 2, 3] in (sum(?) < 10) | false | true
          [true, true] in (all(?)) | false | true
          3 in (max(?, 5) = 5) | false | true
          3 in (list contains([?, 4], 3)) | false | true
          3 in ({a: ?}.a = 3) | false | true
          2 in (count([1, 2, 3][item > ?]) = 1) | true | true
          false in (false and ?) | true | false
          ["vip"] in ("vip" in ?) | false | true
          ["vip"] in ("vip" in flatten(?)) | false | true
          5 in (? > 1 and 2 in (? < 3)) | false | true
          5 in (juel(? > "1")) | true | true
          {name: "Bob"} in people | false | true
          [{a: 1.0}] in [[{a: 1}]] | false | true
          false in (true) | true | false
          5 in (1 < 2) | true | true
          5 in [[1..3], [4..6]] | false | true
          9 in [[1..3], 8, 9] | true | true
          list contains(people, {name: "Ann"}) | false | true
          list contains([{at: @"10:00:00Z"}], {at: @"11:00:00+01:00"}) | false | true
          ["a", "_", "b"][item != "b"] | ["a"] | ["a","_"]
          none[count(none)] | [] | null

          string(amount) | "2.5E+7" | "25000000"
          string(100 / 0.01) | "1.00E+4" | "10000"
          string([amount, {a: order.total}]) | "[2.5E+7, {a:1.0E-7}]" | "[25000000, {a:0.0000001}]"
          string(1.50) | "1.50" | "1.50"
          to json({a: [amount, null, @"P1D"]}) | "{\\"a\\":[2.5E+7,null,\\"PT24H\\"]}" | "{\\"a\\":[25000000,null,\\"PT24H\\"]}"
          string(duration("-P1DT0.5S")) | "-P1DT1S" | "-P1DT0.5S"
          string([duration("P2D"), duration("PT0S")]) | "[P2D, P0D]" | "[P2D, P0D]"
          string join(get entries({a: 1, b: 2, c: 3, d: 4, e: 5}).key) | "eabcd" | "abcde"
          from json("1 2") | 1 | null
          from json(" [1, 2] ") | [1,2] | [1,2]

          substring("a😀b", 1, 2) | "a?" | "a😀"
          substring("😀😀b", -2) | "?b" | "😀b"
          substring("abc", 0, 2) | "" | null
          substring("abc", 4) | "" | ""
          substring("abc", 2, 2147483647) | failure | "bc"
          string length("a😀b") | 4 | 3
          juel(string length("a😀b")) | 4 | 4
          split("a😀", "") | ["a","?","?",""] | ["a","😀",""]
          replace("😀", "", "-") | "-?-?-" | "-😀-"
          "😀" > "～" | false | true
          "😀" in (> "～") | false | true
          "😀" in ["a".."～"] | true | false
          max("😀", "～") | "～" | "😀"
          matches("ÄRGER", "ärger", "i") | false | true
          replace("ÄRGER", "(?i)ä", "ae") | "ÄRGER" | "aeRGER"
          replace("a.b", ".", "$", "q") | null | "a$b"
          matches("a", "A", "I") | false | null
          matches("a", "a", null) | null | true
          string length("\\u00e4\\U01F600\\u0022") | 20 | 3
          string length("\\\\u00e4") | 6 | 6
          "ä" in ("a", "\\u00e4") | false | true

          remove([1, 2], 0.5) | [1,2,1,2] | null
          remove([1, 2], 4294967297) | [2] | [1,2]
          sublist([1, 2, 3], 3, 2147483647) | [] | [3]
          insert before([1], 4294967297, 2.5) | [2.5,1] | [1,2.5]
          partition([1, 2], 4294967297) | [[1],[2]] | [[1,2]]
          date(4294969323, 1, 1) | "2027-01-01" | null
          time(10, 0, 1.5, null) | "10:00:01" | "10:00:01.500"
          time(10, 0, 0, duration("PT4294967296S")) | "10:00:00Z" | null
          time(@"10:00:00") | null | "10:00:00"
          cycle(2 ** 64 + 3, @"PT1H") | "R3/PT1H" | "R9223372036854775807/PT1H"
          floor(n: 1.55, scale: 1) | null | 1.5
          floor(n: 1.55) | 1 | 1
          round half down(n: 1.55, scale: 1) | null | 1.5
          sublist(list: [1, 2, 3], start position: 2) | null | [2,3]
          sublist(list: [1, 2, 3], start position: 2, length: 1) | null | [2]
          sublist(list: [1, 2, 3], start: 2) | [2,3] | [2,3]
          finished by(range: [1..5], point: 5) | failure | true

          id | -6101065172474983726 | 12345678901234567890
          [order.id + 1] | [-6101065172474983725] | [12345678901234567891]
          -9223372036854775808 | -9223372036854775808 | -9223372036854775808
          -9223372036854775809 | 9223372036854775807 | failure
          2 ** 64 | 0 | failure
          string(2 ** 64) | "18446744073709551616" | "18446744073709551616"
          10 ** 30 | 5076944270305263616 | 1.0E30
          2 ** 200 | -8274385720014012416 | 1.6069380442589903E60
          10 ** 400 | 0 | failure
          """)
  void shouldCorrectAResultOnlyUnderTheNewRules(String text, String earlier, String now)
      throws FeelSyntaxException {
    // given
    Expression expression = Feel.parse(text);

    // then
    assertEquals(now, result(expression, Scope.of(VARIABLES)));
    assertEquals(earlier, result(expression, Scope.of(VARIABLES).logic(EARLIER)));
  }

  @Test
  void shouldCopyALongIntegerThroughMappings() throws FeelSyntaxException {
    // given
    var mappings =
        List.of(
            new Mapping(List.of("a"), Feel.parse("id")),
            new Mapping(List.of("b"), Feel.parse("order.id")));

    // then
    String both = "{\"a\":12345678901234567890,\"b\":12345678901234567890}";
    assertEquals(both, result(Feel.inputs(mappings), Scope.of(VARIABLES)));
    assertEquals(both, result(Feel.outputs(mappings), Scope.of(VARIABLES)));
  }

  @Test
  void shouldKeepTheEarlierResultOfAListThatWasCachedUnderTheNewRules() throws FeelSyntaxException {
    // given
    String list = "[" + "12345678901234567890,".repeat(500) + "1]";
    String variables = "{\"ids\":" + list + "}";
    var cache = new ValueCache(1 << 20);
    Expression copy = Feel.parse("ids");
    assertEquals(list, result(copy, Scope.of(variables).with(cache)));

    // when
    String earlier = result(copy, Scope.of(variables).with(cache).logic(EARLIER));

    // then
    assertEquals("[" + "-6101065172474983726,".repeat(500) + "1]", earlier);
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(
      strings = {
        "string length(string(for i in 1..20000 return 10 ** 9000))",
        "{c: {l: for i in 1..5000 return {}}, l: for i in 1..50000 return {}, r: list contains(l, c)}.r",
        "{s: string join(for i in 1..20000 return \"😀😀😀😀\"), r: for i in 1..50000 return s < s}.r",
      })
  void shouldStayWithinTheLimits(String text) throws FeelSyntaxException {
    // when
    Evaluation evaluation = Feel.parse(text).evaluate(Scope.of("{}").onHeap(740));

    // then
    String message = assertInstanceOf(Evaluation.Failure.class, evaluation).message();
    assertTrue(message.endsWith("steps") || message.endsWith("of memory"), message);
  }

  private static String result(Expression expression, Scope scope) {
    return expression.evaluate(scope) instanceof Evaluation.Value value
        ? new String(value.json(), UTF_8)
        : "failure";
  }
}
