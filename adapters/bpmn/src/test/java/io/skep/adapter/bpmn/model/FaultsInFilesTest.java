package io.skep.adapter.bpmn.model;

import static io.skep.adapter.bpmn.model.Files.problemsWithLines;
import static io.skep.adapter.bpmn.model.Files.withElements;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.expression.ProcessReader.Readable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The error messages for invalid files. Its process begins in line 6.
class FaultsInFilesTest {
  private static final String RACE =
      """
      <bpmn:eventBasedGateway id='next'>%s</bpmn:eventBasedGateway>
      <bpmn:sequenceFlow id='to-a' sourceRef='next' targetRef='a'/>
      <bpmn:sequenceFlow id='to-b' sourceRef='%s' targetRef='b'/>
      <bpmn:intermediateCatchEvent id='a'><bpmn:timerEventDefinition>
        <bpmn:timeDuration>PT1S</bpmn:timeDuration>
      </bpmn:timerEventDefinition></bpmn:intermediateCatchEvent>
      <bpmn:intermediateCatchEvent id='b'><bpmn:timerEventDefinition>
        <bpmn:timeDuration>PT2S</bpmn:timeDuration>
      </bpmn:timerEventDefinition></bpmn:intermediateCatchEvent>
      """;

  @Test
  void shouldNameEveryFaultWithItsLine() {
    // when
    String problems =
        problemsWithLines(
            withElements(
                """
                <bpmn:startEvent id='start'/>
                <bpmn:sequenceFlow id='f' sourceRef='start' targetRef='wrok'/>
                <!-- a comment
                     of two lines -->
                <bpmn:serviceTask id='work'
                    name='Work'/>
                <bpmn:dataObjectReference id='data' dataObjectRef='gone'/>
                """));

    // then
    assertEquals(
        """
        - Element: f
            - ERROR: Expected targetRef to name an element that can have sequence flows in the same process or sub-process, but 'wrok' does not
            - Line: 7
        - Element: work
            - ERROR: Must have exactly one 'zeebe:taskDefinition' extension element
            - Line: 10
        - Element: data
            - ERROR: Expected dataObjectRef to name an element of this file, but none has the id 'gone'
            - Line: 12
        """,
        problems);
  }

  @Test
  void shouldReportFurtherFaultsAfterOneThatTheLibraryCannotCheck() {
    // when
    String problems =
        problemsWithLines(
            Files.after(
                """
                <bpmn:callActivity id='next'><bpmn:extensionElements>
                  <zeebe:calledElement processId='p' bindingType='newest'/>
                </bpmn:extensionElements></bpmn:callActivity>
                <bpmn:boundaryEvent id='loose' attachedToRef='f'/>
                <bpmn:serviceTask id='work'/>
                """));

    // then
    for (String fault : new String[] {"'newest'", "attached to an activity", "taskDefinition"})
      assertTrue(problems.contains(fault), problems);
  }

  @Test
  void shouldNameAllThatTheSchemaForbids() {
    // when
    String problems =
        problemsWithLines(withElements("<bpmn:task id='a' x='1'/>\n<bpmn:task id='b' y='1'/>"));

    // then
    assertTrue(problems.matches("Error: Line=6: .*'x'.*\nError: Line=7: .*'y'.*"), problems);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "=paid == true && amount > 5; '=' for '==', 'and' for '&&': write 'paid = true and amount > 5'",
        "=a||!b.c; write 'a or not(b.c)'",
        "=!(a == \"x && y\"); write 'not(a = \"x && y\")'",
        "=${paid}; write 'paid'",
        "${amount > 100}; (e.g. '=amount > 100')",
        "#{kind eq 'big' && not done}; (e.g. '=kind = \"big\" and not(done)')",
        "a == 1; (e.g. '=a = 1')",
        "a != 1; (e.g. '=a != 1')"
      })
  void shouldSayHowAConditionIsWrittenInFeel(String condition, String expected) {
    // when
    String problems =
        problemsWithLines(
            Files.after(
                """
                <bpmn:exclusiveGateway id='next'/><bpmn:endEvent id='end'/>
                <bpmn:sequenceFlow id='yes' sourceRef='next' targetRef='end'>
                  <bpmn:conditionExpression>%s</bpmn:conditionExpression>
                </bpmn:sequenceFlow>
                """
                    .formatted(condition.replace("&", "&amp;"))));

    // then
    assertTrue(problems.contains(expected), problems);
    assertTrue(problems.endsWith("- Line: 10\n"), problems);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 3",
    "<bpmn:outgoing>to-a</bpmn:outgoing>, 3",
    "<bpmn:outgoing>to-a</bpmn:outgoing><bpmn:outgoing>to-b</bpmn:outgoing>, 1"
  })
  void shouldNotMissTheOutgoingOfAnEventBasedGateway(String listed, int sinceLogic) {
    // when
    var reading = BpmnFile.read(Files.after(RACE.formatted(listed, "next")));

    // then
    assertEquals(sinceLogic, assertInstanceOf(Readable.class, reading).sinceLogic());
  }

  @Test
  void shouldStillCountTheFlowsOfSuchAGateway() {
    // when
    String problems = Files.problems(Files.after(RACE.formatted("", "a")));

    // then
    assertTrue(problems.contains("at least 2 outgoing sequence flows"), problems);
  }
}
