package io.skep.converter;

import static io.skep.converter.Models.around;
import static io.skep.converter.Models.flows;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `NAME__type`, which the starter and `/engine-rest` write, follows its variable through mappings.
class TypeMappingsTest {
  private static final ConversionOptions STARTER =
      ConversionOptions.defaults().withStarter(List.of());
  private static final String CALLED =
      "<process id='q' isExecutable='true'><startEvent id='s'/><serviceTask id='t' c:type='external' c:topic='work'/>%s</process>"
          .formatted(flows("s", "t"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "source='a'",
        "sourceExpression='${a}'",
        "sourceExpression='${execution.getVariable(\"a\")}'"
      })
  void shouldPassTheTypeInAndOut(String source) {
    // given
    String mappings = "<c:in %1$s target='b'/><c:out %1$s target='c'/>".formatted(source);
    Run run = new Run(call(mappings, "")).start("{'a': 1, 'a__type': 'Long'}");

    // when
    var job = run.work("work", "{'a': 2, 'a__type': 'Short'}");

    // then
    assertEquals("{'b':1,'b__type':'Long'}", Run.shown(job.variables().text()));
    assertEquals("'Short'", run.variable("c__type"));
    assertEquals("'Long'", run.variable("a__type"));
  }

  @Test
  void shouldClearTheTypeOfAVariableThatGetsAnUntypedValue() {
    // given
    Run run =
        new Run(call("<c:out source='a' target='b'/>", "")).start("{'b': [], 'b__type': 'Json'}");

    // when
    run.work("work", "{'a': [1]}");

    // then
    assertEquals("null", run.variable("b__type"));
  }

  @Test
  void shouldKeepTheTypeOfALocalResultLocal() {
    // given
    Run run =
        new Run(call("<c:out source='a' target='b' local='true'/>", ""))
            .start("{'b': 1, 'b__type': 'Long'}");

    // when
    run.work("work", "{'a': 2, 'a__type': 'Short'}");

    // then
    assertEquals("'Long'", run.variable("b__type"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          source='id' target='id' | 'java.util.ArrayList<java.lang.Long>'                 | 'java.lang.Long'
          variables='all'         | 'java.util.ArrayList<java.util.List<java.lang.Long>>' | 'java.util.List<java.lang.Long>'
          variables='all'         | 'Json'                                                | null
          source='id' target='id' | '{/0#=7.00;/10#=1.0}java.util.ArrayList<Decimal>'     | '{#=7.00}Decimal'
          source='id' target='id' | '{/0*=java.lang.Long;/1*=java.lang.Short}'            | '{*=java.lang.Long}'
          source='id' target='id' | null                                                  | null
          """)
  void shouldPassTheItemOfALoopWithTheElementTypeOfItsCollection(
      String mapping, String ofCollection, String ofItem) {
    // given
    String loop = "<multiInstanceLoopCharacteristics c:collection='ids' c:elementVariable='id'/>";
    Run run = new Run(STARTER, call("<c:in %s/>".formatted(mapping), loop));

    // when
    run.start("{'ids': [7], 'ids__type': %s}".formatted(ofCollection));

    // then
    assertEquals(ofItem, variablesOfJob(run).get("id__type").toString().replace('"', '\''));
  }

  @Test
  void shouldCopyTheTypeWithParametersForTheStarter() {
    // given
    var model =
        around(
            """
            <serviceTask id='x' c:type='external' c:topic='work'><extensionElements><c:inputOutput>
              <c:inputParameter name='a'>${b}</c:inputParameter>
              <c:inputParameter name='b'>${a}</c:inputParameter>
              <c:outputParameter name='c'>${a}</c:outputParameter>
            </c:inputOutput></extensionElements></serviceTask>""");
    Run run =
        new Run(STARTER, model).start("{'a': 1, 'a__type': 'Long', 'b': 2, 'b__type': 'Short'}");

    // when
    JsonNode seen = Run.json(run.work("work", "{}").variables().text());

    // then
    assertEquals("Short", seen.get("a__type").asText());
    assertEquals("Long", seen.get("b__type").asText());
    assertEquals("'Short'", run.variable("c__type"));
  }

  private static JsonNode variablesOfJob(Run run) {
    return Run.json(run.job("work").variables().text());
  }

  private static Resource call(String mappings, String loop) {
    return around(
        CALLED,
        "<callActivity id='x' calledElement='q'><extensionElements>%s</extensionElements>%s</callActivity>"
            .formatted(mappings, loop));
  }
}
