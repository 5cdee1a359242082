package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.FakeApi.Result;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RetriesAndTimersTest {
  private final FakeApi api = new FakeApi();

  RetriesAndTimersTest() throws IOException {}

  @AfterEach
  void stop() {
    api.close();
  }

  /// The body of the one request that a command line sends to a route.
  private String sent(String route, String line) {
    api.answers(route, "{}");
    Result result = api.type(line.split(" "));
    assertEquals(0, result.code(), result::err);
    return api.sent(route).getLast().body().replace('"', '\'');
  }

  @Test
  void shouldSetAndRemoveAPolicy() {
    String path = "/v2/job-types/a%2Fb/retry-policy?tenantId=eu";

    assertEquals(
        "{'backoff':'PT10S,PT1M','multiplier':1.5,'maxBackoff':'PT48H','jitter':0.2,'noRetryOn':['a,b','c']}",
        sent(
            "PUT " + path,
            "retry-policy a/b --tenant eu --backoff 10s,PT1M --multiplier 1.5 --max-backoff 2d"
                + " --jitter 0.2 --no-retry-on a,b --no-retry-on c"));
    assertEquals("", sent("DELETE " + path, "retry-policy a/b --tenant eu --remove"));
  }

  @Test
  void shouldListOnlyTypesWithAPolicy() {
    api.answers(
        "GET /v2/job-types",
        """
        {"items": [{"jobType": "limited", "retryPolicy": null}, {"jobType": "pay", "tenantId": "eu",
          "retryPolicy": {"backoff": "PT1S", "multiplier": 2, "jitter": 0, "noRetryOn": ["403"]}}]}
        """);

    List<String> lines = api.type("retry-policy").out().lines().skip(1).toList();

    assertEquals("[pay eu PT1S 2 0 403]", lines.toString().replaceAll(" +", " "));
  }

  @Test
  void shouldShowTheNextTryAndNumberTheLastFailures() {
    api.answers(
        "POST /v2/jobs/search",
        """
        {"items": [{"type": "pay", "elementId": "e", "processInstanceKey": "1", "state": "FAILED", "retries": 2,
          "nextRetryTime": "2030-01-02T03:04:05.000Z", "failureCount": 12,
          "failures": [{"time": "2030-01-02T03:00:00Z", "retries": 2, "message": "closed\\n\\tat Bank.pay"}]}]}
        """);

    assertEquals(
        """
        Job 7 of type pay at e in instance 1: failed, 2 retries left
        Next try at 2030-01-02 03:04:05

        FAILURE  TIME                 RETRIES  ERROR
        12       2030-01-02 03:00:00  2        closed
        """,
        api.type("job", "7").out());
    assertEquals("{}", sent("POST /v2/jobs/7/retry", "job 7 --retry-now"));
  }

  @Test
  void shouldChangeOneTimer() {
    String route = "POST /v2/timers/7/rescheduling";

    assertEquals("{}", sent("POST /v2/timers/7/trigger", "fire 7"));
    assertEquals("{'shiftBy':'PT-30M'}", sent(route, "reschedule 7 --by -30m"));
    assertEquals("{'dueDate':'2030-01-02T00:00:00Z'}", sent(route, "reschedule 7 --to 2030-01-02"));
  }

  @Test
  void shouldAskBeforeItChangesWhatItsSearchFinds() throws IOException {
    // given
    api.answers("POST /v2/timers/search", "{\"items\": [], \"page\": {\"totalItems\": 3}}");
    String line = "fire --process order --element late --due-before 2030-01-02 --detach";

    // when
    Result unconfirmed = api.type(line.split(" "));
    String body = sent("POST /v2/timers/trigger", line + " --yes");

    // then
    assertTrue(unconfirmed.err().contains("Fire 3 timers?"), unconfirmed::err);
    assertEquals(1, api.sent("POST /v2/timers/trigger").size());
    String filter =
        "{'processDefinitionId':'order','elementId':'late','dueDate':{'$lt':'2030-01-02T00:00:00Z'}}";
    assertEquals("{'filter':" + filter + "}", body);
    var search = api.sent("POST /v2/timers/search").getLast().json();
    assertEquals(filter, search.path("filter").toString().replace('"', '\''));
  }

  @Test
  void shouldPauseAndResumeStartTimers() {
    assertEquals(
        "{'processDefinitionId':'p','tenantId':'<default>','evenIfNotDeployed':false}",
        sent("POST /v2/start-timers/suspension", "start-timers pause p"));
    assertEquals(
        "{'processDefinitionId':'p','tenantId':'<default>','catchUp':true}",
        sent("POST /v2/start-timers/resumption", "start-timers resume p --catch-up"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "fire",
        "fire 7 --all",
        "fire --process * --yes",
        "reschedule 7",
        "reschedule 7 --by 1h --to 2030-01-02",
        "start-timers pause p --catch-up",
        "retry-policy --backoff 1s",
        "retry-policy pay --backoff 1s --remove"
      })
  void shouldSendNothingForWhatIsUnclear(String line) {
    assertEquals(2, api.type(line.split(" ")).code());
    assertEquals(List.of(), api.requests);
  }
}
