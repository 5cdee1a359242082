package io.skep.adapter.export.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExporterCallsTest {
  private static final long SECOND_NANOS = 1_000_000_000;

  private final ExporterCalls calls = new ExporterCalls("test", 1);
  private final List<String> problems = new ArrayList<>();

  @Test
  void shouldReportACallThatTakesMoreThan30SecondsUntilItReturns() {
    // when
    calls.call(
        "export",
        () -> {
          lookAt(100);
          lookAt(130);
          lookAt(131);
        });

    // then
    assertEquals(List.of("", "", "it has been busy with one record for more than 30 s"), problems);
    assertEquals("", calls.problem());
  }

  @Test
  void shouldNotReportAnExporterThatIsIdleOrAlwaysInAnotherCall() {
    // when
    lookAt(0);
    lookAt(100);
    calls.call("export", () -> lookAt(200));
    calls.call("export", () -> lookAt(300));

    // then
    assertEquals(List.of("", "", "", ""), problems);
  }

  private void lookAt(long second) {
    calls.lookAfter(0, second * SECOND_NANOS);
    problems.add(calls.problem());
  }
}
