package io.skep.converter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Columns of decision tables with `camunda:inputVariable`, or without an expression.
class InputVariablesTest {
  private static final String CAMUNDA = "http://camunda.org/schema/1.0/dmn";

  private static Resource file(String namespace, String decisions) {
    return Models.file(
        "t.dmn",
        """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" xmlns:c="%s" id="r" name="r" namespace="n">
        %s</definitions>"""
            .formatted(namespace, decisions));
  }

  /// A table that gives whether its one test matches. `null` leaves an attribute out.
  private static String table(
      String name, String expression, String type, String language, String test) {
    return """
        <decisionTable hitPolicy="FIRST">
          <input %s><inputExpression %s>%s</inputExpression></input><output name="o"/>
          <rule><inputEntry %s><text><![CDATA[%s]]></text></inputEntry><outputEntry><text>true</text></outputEntry></rule>
          <rule><inputEntry><text>-</text></inputEntry><outputEntry><text>false</text></outputEntry></rule>
        </decisionTable>"""
        .formatted(
            attribute("c:inputVariable", name),
            attribute("typeRef", type),
            expression == null ? "" : "<text>" + expression + "</text>",
            attribute("expressionLanguage", language),
            test);
  }

  private static String attribute(String name, String value) {
    return value == null ? "" : name + "='" + value + "'";
  }

  private static String decision(String content) {
    return "<decision id='d'>" + content + "</decision>";
  }

  /// The results are those of Camunda 7.24. Its dates are texts here.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          topic | | string | | "b" | {'topic':'b'} | true
          topic | ~ ~ | string | | "b" | {'topic':'b'} | true
          topic | | string | | "b" | {} | false
          topic | | string | | null | {} | true
          topic | | string | | not("b") | {} | true
          topic | | string | | ? = "b" | {'topic':'b'} | true
          topic | | string | | topic = "b" | {'topic':'b'} | true
          topic | | string | | topic = null | {'topic':'b'} | false
          topic | | string | | topic = null | {} | true
          topic | | string | | v = "b" | {'v':'b','topic':'z'} | true
          topic | | string | | v = "b" | {'v':'b'} | true
          topic | | string | juel | topic == "b" | {'topic':'b'} | true
          topic | | string | juel | topic == null | {'topic':'b'} | false
          topic | | string | juel | v == "b" | {'v':'b'} | true
          o | | | | o.n > 3 | {'o':{'n':5}} | true
          o | | | juel | o.n > 3 | {'o':{'n':5}} | true
          n | | integer | | 5 | {'n':'5'} | false
          n | | string | | "5" | {'n':5} | false
          n | | string | | > 3 | {'n':5} | true
          n | | integer | | "x" | {'n':'x'} | true
          n | | boolean | | true | {'n':'true'} | false
          f | | boolean | | f | {'f':false} | true
          f | | boolean | juel | f | {'f':false} | false
          d | | date | | > date and time("2020-01-01T00:00:00") | {'d':'2026-02-01T10:00:00+01:00'} | true
          d | | string | | > date and time("2020-01-01T00:00:00") | {'d':'2026-02-01T10:00:00+01:00'} | true
          o.n | | integer | | > 3 | {'o.n':5} | true
          o.n | | integer | | > 3 | {'o':{'n':5}} | false
          my var | | integer | | > 3 | {'my var':5} | true
          my-var | | integer | | > 3 | {'my-var':5} | true
          | | string | | "b" | {'cellInput':'b'} | true
          | | string | | "b" | {} | false
          | | string | | v = "b" | {'v':'b'} | true
          | | string | juel | cellInput == "c" | {'cellInput':'c'} | true
          | v | string | | cellInput = "b" | {'v':'b','cellInput':'c'} | true
          topic | v | string | | topic = "b" | {'v':'b','topic':'a'} | true
          topic | v | string | | topic = "a" | {'v':'b','topic':'a'} | false
          topic | v | string | | topic = null | {'v':null,'topic':'a'} | true
          topic | v | string | | cellInput = "b" | {'v':'b'} | false
          topic | v | string | juel | topic == "b" | {'v':'b','topic':'a'} | true
          topic | v | string | juel | topic == null | {'v':null,'topic':'a'} | true
          | v | | | cellInput + 0 | {'v':5} | true
          f | v | boolean | | f | {'v':false} | true
          f | v | boolean | | f = true | {'v':false} | true
          f | v | string | | f | {'v':'a'} | true
          f | v | boolean | juel | f | {'v':false} | false
          f | v | boolean | juel | f | {'v':true} | true
          f | v | string | juel | f | {'v':'a'} | false
          f | v | boolean | juel | f == true | {'v':false} | false
          f | v | boolean | juel | w > 1 | {'v':false,'w':0} | false
          my var | v | integer | | `my var` > 3 | {'v':5} | true
          x | v | integer | | `x` > 3 | {'v':5} | true
          x | v | | | some x in [1,2] satisfies x > 3 | {'v':5} | false
          x | v | | | {x: 1}.x = 1 | {'v':5} | true
          x | v | | | [1..x] | {'v':5} | true
          x | v | | | < x | {'v':5} | false
          x | v | | | x + 1 | {'v':5} | false
          x | v | | | x + 0 | {'v':5} | true
          x | v | | | not(x > 7) | {'v':5} | true
          x | v | | | x > 7, 5 | {'v':5} | true
          x | v | | | x.n | {'v':{'n':5}} | false
          age | v | | | count(ps[age > 3]) = 1 | {'v':1,'ps':[{'age':5}]} | true
          item | v | | | count(ps[item > 3]) = 1 | {'v':1,'ps':[1,5]} | true
          x | v | | | count(ps[item > x]) = 1 | {'v':1,'ps':[1,5]} | true
          l | v | | | count(l[item > 1]) = 1 | {'v':[1,2]} | true
          l | v | | | l[1] = 1 | {'v':[1,2]} | true
          date | v | | | date(date) > date("2020-01-01") | {'v':'2024-01-01'} | true
          string | v | | | string length(string) > 1 | {'v':'ab'} | true
          list | v | | | list contains(list, 1) | {'v':[1]} | true
          """)
  @Tag("slow")
  void shouldMatchAsCamunda7Does(
      String name,
      String expression,
      String type,
      String language,
      String test,
      String variables,
      String expected) {
    var run = new Run(file(CAMUNDA, decision(table(name, expression, type, language, test))));

    assertEquals(expected, run.decide("d", variables));
  }

  @ParameterizedTest
  @ValueSource(strings = {CAMUNDA, "http://operaton.org/schema/1.0/dmn"})
  void shouldReportTheVariableThatBecomesTheExpression(String namespace) {
    // given
    Resource file = file(namespace, decision(table("topic", "", "string", null, "\"b\"")));

    // when
    Conversion conversion = Models.CONVERTER.convert(file);

    // then
    assertEquals("true", new Run(file).decide("d", "{'topic':'b'}"));
    assertEquals(List.of(), Models.findings(conversion, Finding.Severity.REVIEW));
    String findings = conversion.findings().toString();
    assertTrue(findings.contains("tests the variable 'topic'"), findings);
  }

  @Test
  void shouldTestTheOutputOfARequiredDecisionThatHasTheName() {
    // given
    String first =
        """
        <decision id="first"><decisionTable><output name="topic"/><output name="other"/>
          <rule><outputEntry><text>"b"</text></outputEntry><outputEntry><text>1</text></outputEntry></rule>
        </decisionTable></decision>""";
    String second =
        decision(
            "<informationRequirement><requiredDecision href='#first'/></informationRequirement>"
                + table("topic", "", "string", null, "\"b\""));

    // when, then
    assertEquals("true", new Run(file(CAMUNDA, first + second)).decide("d", "{}"));
  }

  @Test
  void shouldReportTheDefaultNameInAColumnThatHasAnother() {
    Resource file = file(CAMUNDA, decision(table("x", "v", "string", null, "cellInput = 1")));

    var findings = Models.findings(Models.CONVERTER.convert(file), Finding.Severity.REVIEW);

    assertTrue(findings.toString().contains("cellInput was an ordinary variable"));
  }

  @Test
  void shouldWriteAQuestionMarkInPlainConditions() {
    String test = "starts with(x, \"x\") and string length(x) > 1";
    Resource file = file(CAMUNDA, decision(table("x", "v", "string", null, test)));

    String result = Models.text(Models.CONVERTER.convert(file).resource());

    assertTrue(result.contains("starts with(?, \"x\") and string length(?)"), result);
  }
}
