package io.skep.converter;

import static io.skep.converter.Finding.Severity.HANDWORK;
import static io.skep.converter.Finding.Severity.REVIEW;
import static io.skep.converter.Models.around;
import static io.skep.converter.Models.findings;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Where the starter cannot keep a Java type, a finding says so.
class LostTypesTest {
  private static final ConversionOptions STARTER =
      ConversionOptions.defaults().withStarter(List.of());
  private static final String TIMER =
      "<boundaryEvent id='late' attachedToRef='x'><timerEventDefinition><timeDuration>PT1H</timeDuration></timerEventDefinition></boundaryEvent>";
  private static final String ERROR =
      "<subProcess id='h' triggeredByEvent='true'><startEvent id='e'><errorEventDefinition/></startEvent></subProcess>";
  private static final String OUTPUT =
      "<c:outputParameter name='v'>${order.id}</c:outputParameter>";
  private static final String OUT = "<c:out sourceExpression='${order.id}' target='v'/>";
  private static final Resource THROWING =
      new Resource(
          "q.bpmn",
          """
          <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' xmlns:c='http://camunda.org/schema/1.0/bpmn' id='d' targetNamespace='test'>
            <error id='failed' errorCode='failed'/>
            <process id='q' isExecutable='true'>
              <startEvent id='s'/><sequenceFlow id='f' sourceRef='s' targetRef='t'/>
              <endEvent id='t'><errorEventDefinition errorRef='failed'/></endEvent>
            </process>
          </definitions>"""
              .getBytes(UTF_8));

  private static Resource call(String settings, String event) {
    String extensions =
        settings.contains("Parameter")
            ? "<c:inputOutput>" + settings + "</c:inputOutput>"
            : settings;
    return around(
        "<callActivity id='x' calledElement='q'><extensionElements>%s</extensionElements></callActivity>%s"
            .formatted(extensions, event));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        OUTPUT + "|\"\"|",
        OUTPUT + "|" + TIMER + "|interrupts the activity",
        OUTPUT + "|" + ERROR + "|interrupts the activity",
        "<c:outputParameter name='v'>${id}</c:outputParameter>|" + TIMER + "|",
        "<c:outputParameter name='order'>${a}</c:outputParameter>"
            + OUTPUT
            + "|\"\"|no listener job",
        "<c:inputParameter name='v'>${dateTime().plusDays(1)}</c:inputParameter>|\"\"|no listener job",
        OUT + "|" + TIMER + "|",
        OUT + "|" + ERROR + "|throws an error",
        OUT + "<c:out variables='all'/>|\"\"|no listener job"
      })
  void shouldReportOnlyWhatLosesItsType(String settings, String event, String reason) {
    Resource model = call(settings, event);

    List<Finding> found =
        new Converter(STARTER)
            .convert(model).findings().stream()
                .filter(each -> each.message().contains("loses its Java type"))
                .toList();

    assertEquals(reason == null ? 0 : 1, found.size(), found::toString);
    assertTrue(reason == null || found.getFirst().message().contains(reason), found::toString);
    assertEquals(List.of(), findings(Models.CONVERTER.convert(model), HANDWORK));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ${order.id} | true
          ${ok ? order.id : 'none'} | true
          ${dateTime()} | false
          <c:list><c:value>${order.id}</c:value><c:value>${a + 1}</c:value></c:list> | false
          """)
  void shouldAskOnlyForAReviewIfTheValueMayBeAText(String value, boolean mayBeText) {
    Resource model = call("<c:outputParameter name='v'>" + value + "</c:outputParameter>", TIMER);

    Conversion conversion = new Converter(STARTER).convert(model);

    String found = findings(conversion, mayBeText ? REVIEW : HANDWORK).toString();
    assertTrue(found.contains("loses its Java type"), conversion.findings()::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "${net + tax > limit}, true",
    "${ok and -order.price * 3 == 0.3}, true",
    "${execution.getVariable('net') / 3 > 1}, true",
    "${net > limit}, false",
    "${net % 2 == 1}, false",
    "${items.size() - 1 > limit}, false",
    "${loopCounter + 1 > limit}, false"
  })
  void shouldReportAConditionThatMayCalculateWithABigDecimal(String condition, boolean isReported) {
    Resource model =
        around(
            """
            <exclusiveGateway id='x'/><endEvent id='end'/>
            <sequenceFlow id='f' sourceRef='x' targetRef='end'><conditionExpression>%s</conditionExpression></sequenceFlow>"""
                .formatted(condition));

    for (Converter converter : List.of(Models.CONVERTER, new Converter(STARTER))) {
      String found = findings(converter.convert(model), REVIEW).toString();
      assertEquals(isReported, found.contains("calculated with doubles"), found);
    }
  }

  @Test
  void shouldNotReportDecimalsThatTheApplicationCalculates() {
    Resource model = call("<c:outputParameter name='v'>${net + tax}</c:outputParameter>", "");

    assertEquals(List.of(), findings(new Converter(STARTER).convert(model), REVIEW));
    assertTrue(findings(Models.CONVERTER.convert(model), REVIEW).toString().contains("doubles"));
  }

  /// The types are those of JUEL's specification.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ${5}                  | 5   | 'Long'
          ${-5.0}               | -5  | 'Double'
          ${whole + 1}          | 4   | 'Long'
          ${-whole}             | -3  | null
          ${whole / 3}          | 1   | 'Double'
          ${whole * real}       | 6   | 'Double'
          ${(price + 1) * real} | 9   | 'java.math.BigDecimal'
          ${price % 2}          | 1.5 | 'Double'
          ${order.count * 2}    | 14  | 'Long'
          ${v > 1 ? 0 : 'none'} | 0   | 'Long'
          ${v < 1 ? 0 : real}   | 2   | 'Double'
          """)
  void shouldKeepTheTypeOfAComputedNumberWhereNoJobRuns(String value, String result, String type) {
    // given
    String variables =
        "{'whole': 3, 'real': 2, 'real__type': 'Double', 'price': 3.5, 'price__type': '{=2}java.math.BigDecimal', 'order': {'count': 7}, 'v': 2, 'v__type': 'Short'}";
    String escaped = value.replace("<", "&lt;");
    Run interrupted = new Run(STARTER, interrupted(escaped)).start(variables);
    var failing =
        call(
            "<c:in variables='all'/><c:out sourceExpression=\"%s\" target='v'/>".formatted(escaped),
            ERROR.replace(
                "</subProcess>",
                "<sequenceFlow id='hf' sourceRef='e' targetRef='u'/><userTask id='u'/></subProcess>"));

    // when
    interrupted.pass(Duration.ofHours(1));
    Run failed = new Run(STARTER, failing, THROWING).start(variables);

    // then
    for (Run run : List.of(interrupted, failed)) {
      assertEquals(List.of(result, type), List.of(run.variable("v"), run.variable("v__type")));
      assertEquals(List.of(), findings(run.conversions.getFirst(), HANDWORK));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"${now()}", "${dateTime().plusDays(1).toDate()}"})
  void shouldKeepTheTypeOfADateOnInterruption(String value) {
    Run run = new Run(STARTER, interrupted(value)).start("{}");

    run.pass(Duration.ofHours(1));

    assertEquals("'Date'", run.variable("v__type"));
    assertTrue(OffsetDateTime.parse(run.variable("v").replace("'", "")).getYear() > 2000);
    assertFalse(run.conversions.getFirst().findings().toString().contains("Java type"));
  }

  private static Resource interrupted(String value) {
    return around(
        "<userTask id='x'><extensionElements><c:inputOutput><c:outputParameter name='v'>%s</c:outputParameter></c:inputOutput></extensionElements></userTask>%s"
            .formatted(value, TIMER));
  }

  @Test
  void shouldStillSetAnOutputParameterOnInterruption() {
    // given
    Resource model = interrupted("${order.id}");
    Run run = new Run(STARTER, model).start("{'order': {'id': 7}, 'v__type': 'Date'}");

    // when
    run.pass(Duration.ofHours(1));

    // then
    assertEquals("7", run.variable("v"));
    assertEquals("null", run.variable("v__type"));
  }
}
