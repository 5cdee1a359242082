package io.skep.converter;

import static io.skep.converter.Models.around;
import static io.skep.converter.Models.flows;
import static io.skep.converter.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Models that Camunda 7 deploys and starts, and that need a change to do so on Skep.
class StartAndCatchEventsTest {
  private static final String MESSAGE = "<message id='m' name='go'/>";
  private static final String BY_MESSAGE =
      "<startEvent id='s'><messageEventDefinition messageRef='m'/></startEvent>";

  private static String byTimer(String cycle) {
    return "<startEvent id='t'><timerEventDefinition><timeCycle>%s</timeCycle></timerEventDefinition></startEvent>"
        .formatted(cycle);
  }

  private static List<String> tasks(Run run) {
    return run.passed().stream().filter(id -> id.matches("[ab]")).sorted().toList();
  }

  @ParameterizedTest
  @CsvSource({"s, ''", "g, <parallelGateway id=\"g\"/>"})
  void shouldStartByIdAndByMessageAlike(String fork, String gateway) {
    // given
    String elements =
        BY_MESSAGE + "<task id='a'/><task id='b'/>" + flows(fork, "a") + flows(fork, "b");
    var run =
        new Run(process(MESSAGE, elements + gateway + (gateway.isEmpty() ? "" : flows("s", "g"))));

    // when
    run.start("{}").publish("go", "");

    // then
    assertEquals(List.of("a", "a", "b", "b"), tasks(run));
    assertEquals(2, Collections.frequency(run.passed(), "p"));
  }

  @Test
  void shouldPreferTheTimerStartEvent() {
    // given
    String elements = BY_MESSAGE + byTimer("R/P1D") + "<task id='a'/><task id='b'/>";

    // when
    Run run = new Run(process(MESSAGE, elements + flows("s", "a") + flows("t", "b"))).start("{}");

    // then
    assertEquals(List.of("b"), tasks(run));
  }

  @Test
  void shouldRunTheListenersOfTheOriginalStartEvent() {
    // given
    String start =
        BY_MESSAGE.replace(
            "<messageE",
            "<extensionElements><c:executionListener event='end' class='A'/></extensionElements><messageE");

    // when
    Run run = new Run(process(MESSAGE, start)).start("{}");

    // then
    run.job("A");
  }

  /// The clock stands at 2 March 2026, 00:00.
  @ParameterizedTest
  @CsvSource({"0 0 9 3 MAR ? 2026, 1", "0 0 9 3 3 ? 2027, 0", "0 0 9 * * ? 2020-2099, 3"})
  void shouldConvertTheYearOfACronExpression(String cron, int times) {
    // given
    var run = new Run(process(byTimer(cron)));

    // when
    run.pass(Duration.ofDays(3));

    // then
    assertEquals(times, Collections.frequency(run.passed(), "t"));
  }

  @Test
  void shouldLetTheFirstOfTwoEventsCatchAnError() {
    // given
    String event =
        "<boundaryEvent id='%s' attachedToRef='x'><errorEventDefinition/></boundaryEvent>";
    Run run =
        new Run(
                around(
                    "<serviceTask id='x' c:class='T'/>"
                        + event.formatted("a")
                        + event.formatted("b")))
            .start("{}");

    // when
    run.throwError("T", "any");

    // then
    assertEquals(List.of("a"), tasks(run));
  }

  @Test
  void shouldReplaceTheEscalationOfAUserTaskByAMessage() {
    // given
    var model =
        around(
            "<escalation id='e' escalationCode='late'/>",
            """
            <userTask id='x'/><boundaryEvent id='a' attachedToRef='x' cancelActivity='false'>
              <escalationEventDefinition escalationRef='e'/></boundaryEvent>""");
    Run run = new Run(model).start("{}", "A-1");

    // when
    run.publish("late", "A-1");

    // then
    assertTrue(run.passed().contains("a"));
    assertFalse(run.passed().contains("p"));
  }
}
