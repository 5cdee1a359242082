package io.skep.adapter.bpmn.decision;

import static io.skep.adapter.bpmn.decision.DmnText.decision;
import static io.skep.adapter.bpmn.decision.DmnText.file;
import static io.skep.adapter.bpmn.decision.DmnText.read;
import static io.skep.adapter.bpmn.decision.DmnText.requiresKnowledge;
import static io.skep.adapter.bpmn.decision.DmnText.table;
import static io.skep.adapter.bpmn.decision.DmnText.text;
import static io.skep.adapter.bpmn.decision.DmnText.textOf;
import static io.skep.adapter.bpmn.decision.DmnText.withOutput;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.bpmn.feel.Scope;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.DecisionModel.RuleDifference;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.EvaluatedDecision.MatchedRule;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The results of tables under the current and under earlier rules, and whether a model reports the
/// difference.
class StandardTablesTest {
  private static final String TWELVE = "0,1,2,3,4,5,6,7,8,9,10,11";

  private static String result(DecisionModel model, String variables, ModelRules rules) {
    var outcome = model.evaluate("pick", Scope.of(variables).logic(rules.number()));
    return outcome instanceof DecisionOutcome.Failed ? "fails" : textOf(outcome);
  }

  private static void assertResults(String table, String variables, String now, String earlier) {
    DecisionModel model = read(file(decision("pick", table)));
    assertEquals(now, result(model, variables, ModelRules.RELEASE_0_6));
    assertEquals(earlier, result(model, variables, ModelRules.RELEASE_0_5));
  }

  private static List<RuleDifference> differences(String table) {
    return read(file(decision("pick", table))).ruleDifferences();
  }

  private static void assertResultsAndReport(String table, String now, String earlier) {
    assertResults(table, "{\"x\":5}", now, earlier);
    assertEquals(now.equals(earlier) ? 0 : 1, differences(table).size());
  }

  /// @param rows the outputs of rules that always match, separated by `/`
  private static String matching(String policy, String rows) {
    return table(
        policy, Arrays.stream(rows.split("/", 0)).map(row -> "- |" + row).toArray(String[]::new));
  }

  private static String values(String list) {
    return "<outputValues>" + text(list) + "</outputValues>";
  }

  private static String fallback(String entry) {
    return "<defaultOutputEntry>" + text(entry) + "</defaultOutputEntry>";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '~',
      textBlock =
          """
          0,1,2,3,4,5,6,7,8,9,10,11 ; 10 / 2              ; [2,10]          ; [10,2]
          0,1,2,3,4,5,6,7,8,9,10,11 ; 3 / 2               ; [2,3]           ; [2,3]
          false,true                ; true / false        ; [false,true]    ; [true,false]
          true,false                ; false / true        ; [true,false]    ; [false,true]
          "it's","b"                ; "b" / "it's"        ; ["it's","b"]    ; ["b","it's"]
          "a, b","c"                ; "c" / "a, b"        ; ["a, b","c"]    ; ["c","a, b"]
          0.20, 0.5                 ; 0.5 / 0.2           ; [0.2,0.5]       ; [0.5,0.2]
          -1, 1                     ; 1 / -1              ; [-1,1]          ; [-1,1]
          > 10, [1..10], < 1        ; 0 / 7 / 20 / 3      ; [20,7,3,0]      ; [0,7,20,3]
          [1..10], 5                ; 5 / 7               ; [5,7]           ; [5,7]
          null, "a"                 ; "a" / null          ; [null,"a"]      ; ["a",null]
          @"P2D", @"P1D"            ; @"P1D" / @"PT48H"   ; ["PT48H","PT24H"] ; ["PT24H","PT48H"]
          "a","b","a"               ; "b" / "a"           ; ["a","b"]       ; ["b","a"]
          "a","b"                   ; "z" / "b" / "y"     ; ["b","z","y"]   ; ["b","z","y"]
          high, low                 ; "low" / "high"      ; ["high","low"]  ; ["high","low"]
          "1","2"                   ; 2 / 1               ; [2,1]           ; [1,2]
          ~ ~                       ; "b" / "a"           ; ["b","a"]       ; ["b","a"]
          """)
  void shouldOrderByTheListOfValues(String list, String rows, String now, String earlier) {
    assertResultsAndReport(
        withOutput(matching("OUTPUT ORDER", rows), 1, values(list)), now, earlier);
  }

  @Test
  void shouldLetTheLeftmostColumnWithAListDecide() {
    // given
    var table = matching("PRIORITY", "1 | 10 | 0 / 2 | 1 | 3 / 3 | 1 | 2 / 4 | 1 | 2");
    table = withOutput(withOutput(table, 2, values(TWELVE)), 3, values(TWELVE));

    // when / then
    assertResultsAndReport(table, "{\"o1\":3,\"o2\":1,\"o3\":2}", "{\"o1\":1,\"o2\":10,\"o3\":0}");
  }

  @Test
  void shouldOrderManyRulesByALongListWithinTheSteps() {
    // given
    var rows = IntStream.range(0, 1_400).mapToObj(i -> "" + (1_399 - i)).collect(joining("/"));
    var list = IntStream.range(0, 5_000).mapToObj(i -> "" + i).collect(joining(","));
    var table = withOutput(matching("PRIORITY", rows), 1, values(list));

    // when / then
    assertEquals("0", DmnText.evaluate(file(decision("pick", table)), "pick", "{}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          < 5 | 10   ; >= 5 | 2     ; 0
          <= 5 | 10  ; >= 5 | 2     ; 1
          > 1 | 10   ; < 2 | 2      ; 1
          "a" | 10   ; not("a") | 2 ; 0
          "a" | 10   ; not("b") | 2 ; 1
          y | 10     ; 1 | 2        ; 1
          - | x      ; - | 2        ; 1
          """)
  void shouldReportAnotherOrderOnlyIfBothRulesCanMatch(String one, String other, int count) {
    var table = withOutput(table("PRIORITY", one, other), 1, values(TWELVE));

    assertEquals(count, differences(table).size());
  }

  @Test
  void shouldNotReportComputedOutputsOfAnOrdinaryList() {
    var table = withOutput(matching("PRIORITY", "x / \"a\""), 1, values("\"a\", \"b\", 1"));

    assertEquals(List.of(), differences(table));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          {a: 1} / {a: 1}                 ; {"a":1}       ; fails
          {a: x, b: 2} / {b: 2.0, a: x}   ; {"a":5,"b":2} ; fails
          [{a: 1}] / [{a: 1}]             ; [{"a":1}]     ; fails
          @"09:00:00Z" / @"11:00:00+02:00"; "09:00:00Z"   ; fails
          1 | {} / 1 | {}                 ; {"o1":1,"o2":{}} ; fails
          {a: 1} / {a: 2}                 ; fails         ; fails
          1 / 1.0                         ; 1             ; 1
          1 / "1"                         ; fails         ; fails
          null / null                     ; null          ; null
          1 | 2 / 1 | 3                   ; fails         ; fails
          """)
  void shouldCompareTheOutputsOfAnyAsFeelDoes(String rows, String now, String earlier) {
    assertResultsAndReport(matching("ANY", rows), now, earlier);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          MIN   ; @"2027-02-01" / @"2027-01-31" ; "2027-01-31" ; fails
          MAX   ; "a" / "c" / "b"               ; "c"          ; fails
          MAX   ; @"P1Y" / @"P13M"              ; "P1Y1M"      ; fails
          MIN   ; 2 / null                      ; fails        ; fails
          MIN   ; true                          ; fails        ; fails
          MAX   ; [1]                           ; fails        ; fails
          SUM   ; 0.1 / 0.2 / 0.1               ; 0.4          ; 0.4
          SUM   ; 1 / "2"                       ; fails        ; fails
          COUNT ; 1 / 1 / null                  ; 3            ; 3
          """)
  void shouldAggregate(String aggregator, String rows, String now, String earlier) {
    assertResultsAndReport(matching("COLLECT\" aggregation=\"" + aggregator, rows), now, earlier);
  }

  @Test
  void shouldFailForAMinimumOfSeveralTypes() {
    assertResults(matching("COLLECT\" aggregation=\"MIN", "1 / \"a\""), "{}", "fails", "fails");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          UNIQUE     ; 7 ;   ;   ; {"o1":7,"o2":null,"o3":null} ; 7
          COLLECT    ;   ; 8 ;   ; {"o1":null,"o2":8,"o3":null} ; 8
          FIRST      ; 7 ;   ; 9 ; {"o1":7,"o2":null,"o3":9}    ; {"o1":7,"o3":9}
          RULE ORDER ; 7 ; x ; 9 ; {"o1":7,"o2":5,"o3":9}       ; {"o1":7,"o2":5,"o3":9}
          UNIQUE     ;   ;   ;   ; null                         ; null
          """)
  void shouldGiveDefaultsTheShapeOfOneRule(
      String policy, String first, String second, String third, String now, String earlier) {
    // given
    String table = table(policy, "< 0 | 1 | 2 | 3");
    List<String> defaults = Arrays.asList(first, second, third);
    for (int i = 0; i < defaults.size(); i++)
      if (defaults.get(i) != null) table = withOutput(table, i + 1, fallback(defaults.get(i)));

    // when / then
    assertResultsAndReport(table, now, earlier);
  }

  @Test
  void shouldNotReportDefaultsThatAreNeverUsed() {
    assertEquals(List.of(), differences(withOutput(matching("FIRST", "1 | 2"), 1, fallback("7"))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
                  ; yes            ; false ; false ; true
                  ; yes            ; true  ; true  ; true
                  ; no             ; false ; true  ; true
                  ; not(yes)       ; false ; true  ; false
                  ; null, yes      ; false ; false ; true
                  ; n > 1          ; false ; false ; true
                  ; both           ; false ; true  ; true
          boolean ; yes            ; null  ; false ; true
                  ; not(true)      ; false ; true  ; false
                  ; not(true)      ; null  ; true  ; false
                  ; true, null     ; false ; false ; true
                  ; true, 1        ; 2     ; false ; true
                  ; n > 1          ; 7     ; true  ; true
                  ; yes            ; null  ; true  ; true
          boolean ; x = false      ; false ; true  ; true
          boolean ; ? = false      ; false ; true  ; true
          boolean ; cellInput != 1 ; false ; false ; false
          """)
  void shouldCompareABooleanWithABooleanInput(
      String type, String entry, String x, String now, String earlier) {
    // given
    String table = table("FIRST", entry + " | true", "- | false");
    if (type != null)
      table = table.replace("<inputExpression", "<inputExpression typeRef='boolean'");
    String variables =
        "{\"x\":%s,\"yes\":true,\"no\":false,\"both\":[true,false],\"n\":2}".formatted(x);

    // when / then
    assertResults(table, variables, now, earlier);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "y; false; 1",
        "not(true); -; 1",
        "y; 5; 0",
        "y > 1; -; 0",
        "true; false; 0",
        "not(false); x = false; 0"
      })
  void shouldReportAnEntryOnlyIfItsColumnIsKnownToBeBoolean(String one, String other, int count) {
    assertEquals(count, differences(table("FIRST", one + " | 1", other + " | 2")).size());
  }

  @Test
  void shouldRecordAllMatchedRulesInTheOrderOfTheTable() {
    // given
    var table = withOutput(table("PRIORITY", "- | 10", "< 0 | 0", "- | 2"), 1, values(TWELVE));

    // when
    var outcome = read(file(decision("pick", table))).evaluate("pick", Scope.of("{\"x\":5}"));

    // then
    var evaluated = outcome.evaluated().getFirst();
    assertEquals("2", new String(evaluated.output(), UTF_8));
    assertEquals("5", new String(evaluated.inputs().getFirst().value(), UTF_8));
    assertEquals(List.of(1, 3), evaluated.matchedRules().stream().map(MatchedRule::index).toList());
  }

  @Test
  void shouldCorrectTablesWithinBoxedExpressionsAndKnowledgeModels() {
    // given
    String table = withOutput(matching("PRIORITY", "10 / 2"), 1, values(TWELVE));
    String box = table.replaceAll(" id=\"\\w+\"", "");
    String context =
        """
        <context>
          <contextEntry><variable name="a"/><list>%1$s%1$s</list></contextEntry>
          <contextEntry><variable name="b"/><relation><column name="c"/><row>%1$s</row></relation></contextEntry>
          <contextEntry><variable name="d"/>%2$s</contextEntry>
          <contextEntry>%3$s</contextEntry>
        </context>"""
            .formatted(box, DmnText.literal("rate()"), matching("FIRST", "[a, b, d]"));
    String knowledge =
        "<businessKnowledgeModel id='rate' name='rate'><encapsulatedLogic>%s</encapsulatedLogic></businessKnowledgeModel>"
            .formatted(box);

    // when
    var model = read(file(knowledge, decision("pick", requiresKnowledge("rate"), context)));

    // then
    assertEquals("[[2,2],[{\"c\":2}],2]", result(model, "{}", ModelRules.RELEASE_0_6));
    assertEquals("[[10,10],[{\"c\":10}],10]", result(model, "{}", ModelRules.RELEASE_0_4));
    assertEquals(
        List.of("rate", "pick"),
        model.ruleDifferences().stream().map(RuleDifference::decisionId).toList());
  }
}
