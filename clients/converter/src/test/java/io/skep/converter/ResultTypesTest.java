package io.skep.converter;

import static io.skep.converter.Models.around;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultTypesTest {
  private static final ConversionOptions STARTER =
      ConversionOptions.defaults().withStarter(List.of());

  /// As the starter writes them for the keys `limit` and `days`.
  private static final String LIMIT = "/1smnbphmhn61g*=java.lang.Double";

  private static final String DAYS = "/213nyhec08ane*=java.lang.Long";

  private static final Resource OFFERS =
      Models.file(
          "offers.dmn",
          """
          <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="n">
            <decision id="offer" name="offer"><decisionTable id="t1">
              <input id="i1"><inputExpression id="e1"><text>1</text></inputExpression></input>
              <output id="o1" name="limit" typeRef="double"/><output id="o2" name="kind" typeRef="string"/><output id="o3" name="days" typeRef="long"/>
              <rule id="r1"><inputEntry><text>-</text></inputEntry>
                <outputEntry><text>500</text></outputEntry><outputEntry><text>"a"</text></outputEntry><outputEntry><text>7</text></outputEntry></rule>
            </decisionTable></decision>
            <decision id="limit" name="limit"><decisionTable id="t2">
              <input id="i2"><inputExpression id="e2"><text>1</text></inputExpression></input>
              <output id="o4" name="limit" typeRef="double"/>
              <rule id="r2"><inputEntry><text>-</text></inputEntry><outputEntry><text>500</text></outputEntry></rule>
            </decisionTable></decision>
          </definitions>""");

  @ParameterizedTest
  @CsvSource({
    "limit, singleEntry, Double",
    "limit, collectEntries, java.util.ArrayList<java.lang.Double>",
    "limit, singleResult, {" + LIMIT + "}",
    "offer, singleResult, {" + LIMIT + ";" + DAYS + "}",
    "offer, resultList, {/0" + LIMIT + ";/0" + DAYS + ";/1" + LIMIT + ";/1" + DAYS + "}"
  })
  void shouldKeepTheJavaTypesOfNumberColumns(String decision, String mapper, String type) {
    Run run = run(STARTER, decision, mapper);

    assertEquals("'" + type + "'", run.variable("r__type"), run.incidents()::toString);
    assertEquals(
        run(ConversionOptions.defaults(), decision, mapper).variable("r"), run.variable("r"));
  }

  private static Run run(ConversionOptions options, String decision, String mapper) {
    String task =
        "<businessRuleTask id='x' c:decisionRef='%s' c:mapDecisionResult='%s' c:resultVariable='r'/>"
            .formatted(decision, mapper);
    return new Run(options, around(task), OFFERS).start("{}");
  }
}
