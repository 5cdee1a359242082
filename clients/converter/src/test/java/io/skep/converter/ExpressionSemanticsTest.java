package io.skep.converter;

import static io.skep.converter.Finding.Severity.REVIEW;
import static io.skep.converter.Models.CONVERTER;
import static io.skep.converter.Models.around;
import static io.skep.converter.Models.file;
import static io.skep.converter.Models.findings;
import static io.skep.converter.Models.sample;
import static io.skep.converter.Models.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Converted expressions lead where they led in Camunda 7, or raise an incident.
class ExpressionSemanticsTest {

  /// A sample whose process is renamed to `p`.
  static Resource model(String name) {
    String xml = text(sample("moving-in/" + name + ".bpmn"));
    return file("p.bpmn", xml.replace("<process id=\"" + name + "\"", "<process id=\"p\""));
  }

  private static Resource gateway(String condition) {
    return file(
        "p.bpmn",
        text(model("bean"))
            .replace("${amount &gt; settings.limit}", "<![CDATA[" + condition + "]]>"));
  }

  @ParameterizedTest
  @CsvSource({"text-counter", "property", "only-message-start"})
  void shouldEndAsOnCamunda7(String name) {
    // when
    Run run = new Run(model(name)).start("{}");

    // then
    run.job("yes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          ${amount > 1000} | {'amount': '2000'}
          ${ok == true} | {'ok': 'true'}
          ${!ok} | {'ok': 'false'}
          ${code == 200} | {'code': '200'}
          ${a < b} | {'a': '2026-10-25T02:30:00.000+02:00', 'b': '2026-10-25T02:10:00.000+01:00'}
          ${a == b} | {'a': '2026-10-25T02:30:00.000+02:00', 'b': '2026-10-25T01:30:00.000+0100'}
          ${day.year == 2027} | {'day': '2027-01-31'}
          ${dates[0].before(now())} | {'dates': ['2023-11-14T23:13:20.000+0100']}
          ${execution.getVariable('missing') == null} | {}
          """)
  void shouldConvertTypes(String condition, String variables) {
    // when
    Run run = new Run(gateway(condition)).start(variables);

    // then
    run.job("yes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          ${amount > settings.limit} | {'amount': 500} | Expected a variable named 'settings'
          ${!approved} | {} | Expected a variable named 'approved'
          ${amount + 1 > 5} | {'amount': 'many'} | but got the string 'many'
          ${name.trim() == 'a'} | {'name': null} | trim()
          ${name.first == 'a'} | {'name': 'Ada'} | the property 'first'
          """)
  void shouldRaiseAnIncidentWhereJuelFails(String condition, String variables, String message) {
    // when
    Run run = new Run(gateway(condition)).start(variables);

    // then
    assertEquals(List.of(), run.jobs("no"));
    assertTrue(run.incidents().getFirst().contains(message), run.incidents()::toString);
  }

  @Test
  void shouldWriteAnObjectIntoATemplateAsJson() {
    // when
    Run run = new Run(model("json-template")).start("{'customer': {'name': 'A'}}");

    // then
    assertEquals("'{\\'customer\\': {\\'name\\':\\'A\\'}}'", run.variable("body"));
  }

  @Test
  void shouldTestTheVariableThatAColumnNames() {
    // given
    Resource decision = sample("moving-in/named-input.dmn");
    String id = text(decision).replaceFirst("(?s).*?<decision id=\"([^\"]+)\".*", "$1");

    // then
    assertEquals("'accounts'", new Run(decision).decide(id, "{'topic': 'billing'}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          /engine-rest | <serviceTask id='x' c:type='external' c:topic='t'/>
          loopCounter | <task id='x'><multiInstanceLoopCharacteristics c:collection='a'/></task>
          its collection once | <task id='x'><multiInstanceLoopCharacteristics isSequential='true' c:collection='a'/></task>
          terminated | <task id='x'><extensionElements><c:executionListener event='end' class='A'/></extensionElements></task>
          """)
  void shouldNotHideAChangeOfBehaviorInANote(String text, String element) {
    // when
    List<Finding> reviews = findings(CONVERTER.convert(around(element)), REVIEW);

    // then
    assertTrue(reviews.toString().contains(text), reviews::toString);
  }

  @Test
  void shouldNameTheStarterForJavaCode() {
    // when
    List<Finding> all = CONVERTER.convert(around("<serviceTask id='x' c:class='A'/>")).findings();

    // then
    assertTrue(all.toString().contains("Spring Boot starter"), all::toString);
  }
}
