package io.skep.mover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonTest {
  private static final String SENT =
      """
      {"process": {"id": "p"}, "variables": {"a": {"x": 1.50, "y": 2}},
       "children": [{"elementId": "t", "job": {"retries": 3},
         "timers": [{"eventId": "late", "dueAt": "1970-01-01T01:00:01+01:00"}]}]}""";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"x\": 1.50, \"y\": 2 | \"y\": 2.0, \"x\": 1.5 |",
        "\"1970-01-01T01:00:01+01:00\" | 1000 |",
        "\"job\" | \"variables\": {\"loopCounter\": 1}, \"job\" |",
        "1.50 | 1.51 | variable 'a' of process 'p'",
        "+01:00 | Z | the date of timer 'late'",
        "3 | 2 | the retries of the job of element 't'",
      })
  void shouldReportMissingContentButIgnoreDifferencesInNotation(
      String from, String to, String missing) throws IOException {
    var sent = (ObjectNode) Json.MAPPER.readTree(SENT);
    var here = (ObjectNode) Json.MAPPER.readTree(SENT.replace(from, to));

    assertEquals(missing == null ? List.of() : List.of(missing), Comparison.missing(sent, here));
  }
}
