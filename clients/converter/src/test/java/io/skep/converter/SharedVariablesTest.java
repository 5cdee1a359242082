package io.skep.converter;

import static io.skep.converter.Finding.Severity.REVIEW;
import static io.skep.converter.Models.around;
import static io.skep.converter.Models.flows;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Where a parallel path can get another value than in Camunda 7, a finding says so.
class SharedVariablesTest {
  private static final String NODES =
      """
      <parallelGateway id='x'/><parallelGateway id='join'/><userTask id='wait'/>
      <serviceTask id='code' c:class='A'/><serviceTask id='moreCode' c:class='B'/>
      <serviceTask id='external' c:type='external' c:topic='t'/>
      <callActivity id='setsTotal' calledElement='q'><extensionElements><c:out source='sum' target='total'/></extensionElements></callActivity>
      <callActivity id='getsTotal' calledElement='q'><extensionElements><c:in source='total' target='sum'/></extensionElements></callActivity>
      <callActivity id='getsOther' calledElement='q'><extensionElements><c:in sourceExpression='${other.total}' target='sum'/></extensionElements></callActivity>
      <userTask id='assigns' c:assignee='${total}'/>
      <userTask id='setsLater'><extensionElements><c:taskListener event='complete' class='L'/></extensionElements></userTask>
      <exclusiveGateway id='asks'/><endEvent id='end'/>
      <sequenceFlow id='yes' sourceRef='asks' targetRef='end'><conditionExpression>${total > 1}</conditionExpression></sequenceFlow>
      <subProcess id='holdsCode'><startEvent id='s'/><serviceTask id='inner' c:class='C'/>%s</subProcess>
      """
          .formatted(flows("s", "inner"));

  @ParameterizedTest
  @CsvSource({
    "x setsTotal; x getsTotal, true",
    "x setsTotal; x asks, true",
    "x setsTotal; x assigns, true",
    "x setsTotal; x getsOther, false",
    "x code; x getsOther, true",
    "x code; x moreCode, true",
    "x holdsCode; x asks, true",
    "x code; x wait, false",
    "x code; x wait getsTotal, false",
    "x code; x external getsTotal, false",
    "x setsLater; x getsTotal, false",
    "x setsTotal getsTotal; x wait, false",
    "x setsTotal join getsTotal; x wait join, false",
    "x setsTotal join; x getsOther join getsTotal, false"
  })
  void shouldReportBranchesThatMayShareAVariableBeforeTheyWait(String paths, boolean isReported) {
    var xml = new StringBuilder(NODES);
    for (String path : paths.split("; ", -1)) xml.append(flows(path.split(" ", -1)));

    assertReported(isReported, around(xml.toString()), "these parallel branches may set");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          false | source='total' target='sum'           | source='sum' target='total' | true
          true  | source='total' target='sum'           | source='sum' target='total' | false
          false | source='other' target='sum'           | source='sum' target='total' | false
          false | variables='all'                       | source='sum' target='total' | true
          false | source='total' target='sum'           | variables='all'             | true
          false | sourceExpression='${item}' target='v' | variables='all'             | false
          """)
  void shouldReportAParallelLoopThatReadsItsOwnResult(
      boolean isSequential, String in, String out, boolean isReported) {
    Resource model =
        around(
            """
            <callActivity id='x' calledElement='q'>
              <extensionElements><c:in %s/><c:out %s/></extensionElements>
              <multiInstanceLoopCharacteristics isSequential='%s' c:collection='${items}' c:elementVariable='item'/>
            </callActivity>"""
                .formatted(in, out, isSequential));

    assertReported(isReported, model, "of this parallel loop may read");
  }

  private static void assertReported(boolean isReported, Resource model, String text) {
    var defaults = ConversionOptions.defaults();
    for (ConversionOptions options : List.of(defaults, defaults.withStarter(List.of()))) {
      List<String> elements =
          Models.findings(new Converter(options).convert(model), REVIEW).stream()
              .filter(finding -> finding.message().contains(text))
              .map(Finding::elementId)
              .toList();
      assertEquals(isReported ? List.of("x") : List.of(), elements);
    }
  }
}
