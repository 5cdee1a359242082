package io.skep.cli.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.FakeApi;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The descriptions of wait states in `skep instance`.
class WaitDescriptionsTest {
  private static final String JOB = "'waitStateType':'JOB','jobKey':'11','jobType':'pay'";

  private static String items(String item) {
    return "{'items':[{%s}]}".formatted(item).replace('\'', '"');
  }

  private static void assertWaitsFor(String expected, String details, String job)
      throws IOException {
    try (var api = new FakeApi()) {
      api.answers("POST /v2/element-instances/search", items("'elementInstanceKey':'10'"));
      api.answers(
          "POST /v2/element-instances/wait-states/search",
          items("'elementInstanceKey':'10','details':{%s}".formatted(details)));
      api.answers("POST /v2/jobs/search", items(job));

      String out = api.type("instance", "9").out();

      assertTrue(out.contains("  " + expected + "  "), out);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CREATED      | 3 | 2999 | worker ada has
          TIMED_OUT    | 3 | 2001 | worker ada did not finish in time
          TIMED_OUT    | 3 | 2999 | worker ada has
          FAILED       | 2 | 2999 | has failed and has 2 retries left
          FAILED       | 0 | 2999 | has no retries left
          ERROR_THROWN | 3 | 2999 | has thrown an error
          """)
  void shouldSayThatAWorkerHasAJobOnlyIfItDoes(String state, int retries, int year, String words)
      throws IOException {
    String job =
        "'jobKey':'11','worker':'ada','state':'%s','retries':%d,'deadline':'%d-01-01T00:00:00.000Z'"
            .formatted(state, retries, year);

    assertWaitsFor("job pay, which " + words, JOB, job);
  }

  @Test
  void shouldNameTimersSignalsAndConditions() throws IOException {
    assertWaitsFor("the time 1970-01-01 00:01:00", "'waitStateType':'TIMER','dueDate':60000", "");
    assertWaitsFor("signal go", "'waitStateType':'SIGNAL','signalName':'go'", "");
    assertWaitsFor("condition =x > 1", "'waitStateType':'CONDITION','expression':'=x > 1'", "");
  }

  @Test
  void shouldAskForFurtherPagesUntilItHasAll() throws IOException {
    try (var api = new FakeApi()) {
      api.answers(
          "POST /v2/variables/search",
          """
          {"items":[{"name":"amount"}],"page":{"totalItems":2,"endCursor":"next"}}""");

      String out = api.type("instance", "9").out();

      assertEquals(2, out.lines().filter(line -> line.startsWith("amount")).count(), out);
      assertTrue(
          api.requests.stream().anyMatch(each -> each.body().contains("\"after\":\"next\"")));
    }
  }
}
