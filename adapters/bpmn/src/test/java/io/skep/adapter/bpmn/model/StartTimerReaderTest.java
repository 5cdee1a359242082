package io.skep.adapter.bpmn.model;

import static io.skep.adapter.bpmn.model.Files.element;
import static io.skep.adapter.bpmn.model.Files.problems;
import static io.skep.adapter.bpmn.model.Files.process;
import static io.skep.adapter.bpmn.model.Files.withElements;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.event.TimerStartEvent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartTimerReaderTest {
  private static byte[] startedBy(String kind, String time) {
    return withElements(
        "<bpmn:startEvent id='start'><bpmn:timerEventDefinition id='d'><bpmn:%s>%s</bpmn:%s></bpmn:timerEventDefinition></bpmn:startEvent>"
            .formatted(kind, time, kind));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "timeCycle | R/PT1H | R/PT1H",
        "timeCycle | =cycle(3, duration(\"PT1H\")) | cycle(3, duration(\"PT1H\"))",
        "timeDate | 2027-01-01T00:00:00Z | 2027-01-01T00:00:00Z",
        "timeDate | =now() + duration(\"PT1H\") | now() + duration(\"PT1H\")",
      })
  void shouldReadDatesAndCycles(String kind, String time, String text) {
    // when
    var start = element(process(startedBy(kind, time)), "start", TimerStartEvent.class);

    // then
    assertEquals(text, start.timer().expression().text());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "timeDate | =day | needs no variables",
        "timeDate | =\"soon\" | Invalid date-time format 'soon'",
        "timeCycle | hourly | Invalid cycle format 'hourly'",
        "timeDuration | PT1H | to have a date or a cycle, but it has a duration",
      })
  void shouldRefuseWhatIsNotKnownBeforeThereIsAnyInstance(
      String kind, String time, String problem) {
    // when
    var problems = problems(startedBy(kind, time));

    // then
    assertTrue(problems.startsWith("- Element: start"), problems);
    assertTrue(problems.contains(problem), problems);
  }
}
