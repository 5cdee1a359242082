package io.skep.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.Status;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestBodiesTest {
  private static final byte[] JOBS =
      """
      {"more": {"jobs": [1]}, "jobs": [
        {"worker": "Zoë", "variables": {"jobKey": "9", "é": [{}]}, "jobKey": "2251799813685251", "userTask": null,
         "processInstanceKey": 3, "tags": [], "elementId": "reserve"},
        {"userTask": {"candidateGroups": ["a"], "userTaskKey": "5"}, "jobKey": "4", "variables": {}}]}\
      """
          .getBytes(UTF_8);

  @Test
  void shouldReadJobsWhateverElseTheyHave() throws IOException {
    // when
    var jobs = RestBodies.jobs(JOBS).getJobsList();

    // then
    assertEquals(2, jobs.size());
    assertEquals(2251799813685251L, jobs.get(0).getKey());
    assertEquals(3, jobs.get(0).getProcessInstanceKey());
    assertEquals("reserve", jobs.get(0).getElementId());
    assertEquals("{\"jobKey\": \"9\", \"é\": [{}]}", jobs.get(0).getVariables());
    assertEquals(4, jobs.get(1).getKey());
    assertEquals(5, jobs.get(1).getUserTask().getUserTaskKey());
  }

  @Test
  void shouldRefuseAnAnswerThatIsCutAnywhere() {
    for (int length = 0; length < JOBS.length; length++) {
      byte[] cut = Arrays.copyOf(JOBS, length);
      assertThrows(IOException.class, () -> RestBodies.jobs(cut), "at " + length);
    }
  }

  @Test
  void shouldAskForTheResult() {
    // when
    byte[] body = RestBodies.of(new Requests(Scenario.RESULT, "p", 0).creationWithResult(0));

    // then
    assertEquals(
        "{\"processDefinitionId\":\"p\",\"variables\":{\"amount\":7},\"awaitCompletion\":true,\"requestTimeout\":30000}",
        new String(body, UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "503 | {\"title\":\"RESOURCE_EXHAUSTED\",\"detail\":\"full\"} | RESOURCE_EXHAUSTED | HTTP 503 full",
        "429 | '' | RESOURCE_EXHAUSTED | HTTP 429",
        "503 | {\"title\":\"UNAVAILABLE\",\"detail\":\"no leader\"} | UNAVAILABLE | HTTP 503 no leader",
        "404 | <html> | NOT_FOUND | HTTP 404 <html>",
      })
  void shouldDistinguishBackpressureFromFailures(
      int http, String body, Status.Code code, String description) {
    // when
    Status status = RestBodies.problem(http, body.getBytes(UTF_8));

    // then
    assertEquals(code, status.getCode());
    assertEquals(description, status.getDescription());
  }
}
