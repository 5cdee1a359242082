package io.skep.converter;

import static io.skep.converter.Models.around;
import static io.skep.converter.Models.sample;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecisionsTest {
  private static final Resource RATES = sample("rates.dmn");

  private static String parcel(int weight, boolean isFragile, int year) {
    return "{'parcels': [{'weight': %d}], 'fragile': %s, 'sent': '%d-02-01T10:00:00.000+0100'}"
        .formatted(weight, isFragile, year);
  }

  @Test
  void shouldEvaluateJuelDatesAndRequiredDecisions() {
    // when
    var run = new Run(RATES);

    // then
    assertEquals("'heavy'", run.decide("size", parcel(30, false, 2026)));
    assertEquals("null", run.decide("size", parcel(30, true, 2026)));
    assertEquals("[{'carrier':'post','price':7}]", run.decide("carriers", parcel(5, true, 2025)));
    assertEquals(
        "[{'carrier':'truck','price':30}]", run.decide("carriers", parcel(30, false, 2026)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          size | singleEntry | 5 | 'light'
          size | singleResult | 5 | {'sizeClass':'light'}
          size | singleResult | -1 | null
          size | collectEntries | 5 | ['light']
          size | resultList | 5 | [{'sizeClass':'light'}]
          size | resultList | -1 | []
          carriers | singleResult | 5 | {'carrier':'post','price':7}
          carriers | resultList | 5 | [{'carrier':'post','price':7}]
          carriers | resultList | 30 | []
          """)
  @Tag("slow")
  void shouldGiveResultsTheShapeThatTheyHad(
      String decision, String mapper, int weight, String expected) {
    // given
    var model =
        around(
            "<businessRuleTask id='x' c:decisionRef='%s' c:mapDecisionResult='%s' c:resultVariable='r'/>"
                .formatted(decision, mapper));

    // when
    Run run = new Run(model, RATES).start(parcel(weight, false, 2025));

    // then
    assertEquals(expected, run.variable("r"), run.incidents()::toString);
  }

  /// The results are those of Operaton 1.0, but that it leaves an empty output out.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          '5' | integer | > 3 | v | long | 5
          4 | string | "4" | v | string | '4'
          'true' | boolean | true | v | boolean | true
          false | boolean | false | "7" | integer | 7
          null | integer | null | v | string | null
          1.5 | double | [1..2] | ~~ | string | null
          'abc' | string | starts with(cellInput, "a") | 1 | string | '1'
          """)
  void shouldMakeValuesFitTheirColumns(
      String value,
      String inputType,
      String test,
      String output,
      String outputType,
      String expected) {
    // given
    var table =
        Models.file(
            "t.dmn",
            """
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="r" name="r" namespace="n">
            <decision id="d"><decisionTable>
              <input><inputExpression typeRef="%s"><text>v</text></inputExpression></input>
              <output name="matched"/><output name="o" typeRef="%s"/>
              <rule><inputEntry><text>%s</text></inputEntry>
                <outputEntry><text>true</text></outputEntry><outputEntry><text>%s</text></outputEntry></rule>
            </decisionTable></decision></definitions>"""
                .formatted(inputType, outputType, test, output));

    // when
    String result = new Run(table).decide("d", "{'v': " + value + "}");

    // then
    assertEquals("{'matched':true,'o':" + expected + "}", result);
  }

  @Test
  void shouldKeepTheDrawingOfDmn11() {
    // when
    String result = Models.text(Models.CONVERTER.convert(RATES).resource());

    // then
    assertTrue(
        result.contains("<dc:Bounds x=\"100\" y=\"300\" width=\"180\" height=\"80\" />"), result);
    assertTrue(result.contains("<di:waypoint x=\"190\" y=\"180\" />"), result);
    assertFalse(result.contains("biodi"), result);
  }

  @Test
  void shouldBeNamedByTheRefusalOfJuel() {
    assertTrue(Models.refusalOf(RATES).orElseThrow().contains("skep convert"));
  }
}
