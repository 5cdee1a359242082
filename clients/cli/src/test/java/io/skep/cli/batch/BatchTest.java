package io.skep.cli.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.api.Json;
import io.skep.cli.FakeApi;
import io.skep.cli.FakeApi.Result;
import io.skep.cli.Terminal;
import io.skep.cli.argument.Moments;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands that act by a filter, and `skep operations`.
class BatchTest {
  private static final String COUNT = "POST /v2/process-instances/search";
  private static final String CANCEL = "POST /v2/process-instances/cancellation";
  private static final String LOOK = "GET /v2/batch-operations/7";

  private final FakeApi api = new FakeApi();

  BatchTest() throws IOException {
    api.answers(COUNT, "{\"page\":{\"totalItems\":3}}");
    for (Action action : Action.values())
      api.answers("POST /v2/process-instances/" + action.call(), "{\"batchOperationKey\":\"7\"}");
    api.answers(LOOK, batch("COMPLETED", 3, 0));
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private static String batch(String state, int done, int failed) {
    return """
        {"batchOperationKey":"7","batchOperationType":"CANCEL_PROCESS_INSTANCE","state":"%s",
         "operationsTotalCount":3,"operationsCompletedCount":%d,"operationsFailedCount":%d}"""
        .formatted(state, done, failed);
  }

  @Test
  void shouldCountAskAndTellTheProgress() throws IOException {
    // given
    api.reply = "y";
    api.answersOnce(LOOK, 200, batch("ACTIVE", 1, 0));
    api.answersOnce(LOOK, 503, "{}");

    // when
    Result result = api.type("cancel", "--process", "order", "-w", "amount>5");

    // then
    assertEquals(List.of("Cancel 3 instances? [y/N] "), api.questions);
    assertEquals(
        new Result(
            0,
            """
            Began operation 7. It goes on without this command: see 'skep operations 7'
            running: 1 of 3 done
            Operation 7, cancel process instance, is completed: 3 of 3 done
            """,
            """
            Filter (all conditions must hold):
              process is "order"
              variable "amount" is greater than the number 5
            """),
        result);
    String filter =
        """
        {"processDefinitionId":"order","variables":[{"name":"amount","value":{"$gt":"5"}}]}""";
    assertEquals("{\"filter\":" + filter + "}", api.sent(CANCEL).getFirst().body());
    assertEquals(
        """
        {"state":{"$in":["ACTIVE","SUSPENDED"]},"parentProcessInstanceKey":{"$exists":false},"$or":[%s]}"""
            .formatted(filter),
        api.sent(COUNT).getFirst().json().path("filter").toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "n", "yes but"})
  void shouldChangeNothingWithoutAYes(String reply) {
    api.reply = reply;
    assertEquals(new Result(1, "", "Nothing was changed\n"), api.type("cancel", "--all"));
    assertEquals(List.of(), api.sent(CANCEL));
  }

  @ParameterizedTest
  @CsvSource({
    "cancel, cancellation",
    "suspend, suspension",
    "resume, resumption",
    "delete, deletion",
    "modify --move a=b, modification"
  })
  void shouldNeedYesWithoutATerminal(String command, String call) {
    Result refused = api.type((command + " --tag old").split(" "));
    assertEquals(Terminal.MISUSED, refused.code());
    assertTrue(refused.err().contains("3 instances? Expected --yes"), refused.err());
    assertEquals(List.of(), api.sent("POST /v2/process-instances/" + call));

    assertEquals(0, api.type((command + " --tag old --yes").split(" ")).code());
    assertEquals(1, api.sent("POST /v2/process-instances/" + call).size());
  }

  @Test
  void shouldLetScriptsModifyAWholeProcessWithoutYesButAskAtATerminal() {
    String[] words = {"modify", "--process", "order", "--version", "1", "--move", "a=b"};
    Result result = api.type(words);
    assertEquals("Began batch 7\n", result.out());
    assertTrue(result.err().contains("version is 1"), result::err);

    api.reply = "n";
    assertEquals(1, api.type(words).code());
    assertEquals(1, api.sent("POST /v2/process-instances/modification").size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cancel -y",
        "cancel -y ",
        "cancel -y --process ",
        "cancel -y --process *",
        "cancel -y -b ",
        "cancel -y -b ** --process *",
        "delete -y --state ALL",
        "delete -y --tag ",
        "retry -y --error ",
        "suspend -y -w ",
        "cancel 5 --process order",
        "cancel 5 --all",
        "cancel -y -b ?*",
        "cancel -y -w state!=paid,amount>100",
        "fire -y --process ",
        "fire -y --tenant ",
        "reschedule --by 1d -y --element ",
        "delete -y --ended-before yesterday",
        "retry --all --retries 2",
        "operations --stop",
        "operations 7 --stop --pause",
        "migrate --tag a --version 1",
        "instances amount=5"
      })
  void shouldAskNobodyIfTheSelectionMayBeAnAccident(String words) {
    Result result = api.type(words.split(" ", -1));
    assertEquals(Terminal.MISUSED, result.code());
    assertTrue(result.err().startsWith("Expected"), result::err);
    assertEquals(List.of(), api.requests);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cancel",
        "suspend",
        "resume",
        "delete",
        "retry",
        "erase",
        "restart",
        "modify --move a=b",
        "fire",
        "reschedule --by 1d"
      })
  void shouldRepeatHowTheFilterWasReadHoweverItIsConfirmed(String command) {
    String found = "{\"items\":[{\"processInstanceKey\":\"5\"}],\"page\":{\"totalItems\":1}}";
    api.answers(COUNT, found);
    api.answers("POST /v2/timers/search", found);
    for (String call :
        List.of("POST /v2/process-instances/erasure", "GET /v2/personal-data/erasure"))
      api.answers(call, "{}");
    String words = command + " --element pay --detach";

    String unattended = api.type(words.split(" ")).err();
    String withYes = api.type((words + " --yes").split(" ")).err();
    api.reply = "n";
    String asked = api.type(words.split(" ")).err();

    for (String err : List.of(unattended, withYes, asked))
      assertTrue(err.contains("element is \"pay\""), err);
  }

  @Test
  void shouldNotIgnoreTheValueOfIncidents() throws IOException {
    assertEquals(Terminal.MISUSED, api.type("cancel", "-y", "--tag", "a", "--incidents=").code());
    api.type("cancel", "-y", "--tag", "a", "--incidents=false");
    api.type("cancel", "-y", "--incidents", "--tag", "a");

    assertEquals("false", api.sent(CANCEL).get(0).json().at("/filter/hasIncident").toString());
    assertEquals("true", api.sent(CANCEL).get(1).json().at("/filter/hasIncident").toString());
  }

  @Test
  void shouldBeginNothingIfNothingIsFound() {
    api.answers(COUNT, "{\"page\":{\"totalItems\":0}}");
    assertEquals(0, api.type("cancel", "--all", "-y").code());
    assertEquals(List.of(), api.sent(CANCEL));
  }

  @Test
  void shouldFailWithTheItemsThatHaveFailed() throws IOException {
    // given
    api.answers(LOOK, batch("COMPLETED", 2, 1));
    api.answers(
        "POST /v2/batch-operation-items/search",
        "{\"items\":[{\"processInstanceKey\":\"5\",\"errorMessage\":\"It is busy\"}]}");

    // when
    Result text = api.type("cancel", "--all", "-y");
    Result json = api.type("cancel", "--all", "-y", "--json");

    // then
    assertEquals(List.of(1, 1), List.of(text.code(), json.code()));
    assertTrue(text.out().endsWith("5                It is busy\n"), text.out());
    assertEquals(
        "5", Json.MAPPER.readTree(json.out()).at("/failedItems/0/processInstanceKey").asText());
  }

  @Test
  void shouldFailIfItsOperationIsStopped() {
    api.answers(LOOK, batch("CANCELED", 1, 0));
    assertEquals(1, api.type("cancel", "--all", "-y").code());
    assertEquals(1, api.type("operations", "7", "--wait").code());
    assertEquals(0, api.type("operations", "7").code());
  }

  @Test
  void shouldNotWaitIfDetached() {
    assertEquals(0, api.type("cancel", "--all", "-y", "--detach").code());
    assertEquals(CANCEL, api.requests.getLast().line());
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "2, 1"})
  void shouldFailIfRetriedIncidentsComeAgain(int again, int code) throws IOException {
    // given
    api.answersOnce(COUNT, 200, "{\"page\":{\"totalItems\":3}}");
    api.answers(COUNT, "{\"page\":{\"totalItems\":%d}}".formatted(again));

    // when, then
    assertEquals(code, api.type("retry", "--error", "50*", "-y").code());
    assertEquals("*50\\**", api.requests.get(1).json().at("/filter/errorMessage/$like").asText());
    for (var count : api.sent(COUNT))
      assertTrue(count.json().at("/filter/errorMessage/$exists").asBoolean(), count::body);
    assertEquals("7", api.requests.getLast().json().at("/filter/batchOperationKey").asText());
  }

  @ParameterizedTest
  @CsvSource({"--pause, suspension", "--resume, resumption", "--stop, cancellation"})
  void shouldSteerAnOperation(String option, String call) {
    assertEquals(0, api.type("operations", "7", option).code());
    assertEquals("POST /v2/batch-operations/7/" + call, api.requests.getFirst().line());
  }

  @Test
  void shouldListOperations() {
    api.answers(
        "POST /v2/batch-operations/search", "{\"items\":[" + batch("SUSPENDED", 1, 0) + "]}");
    String out = api.type("operations").out();
    assertTrue(out.endsWith("7    cancel process instance  paused  3      1     0\n"), out);
  }

  @Test
  void shouldListByTheSameFilter() throws IOException {
    api.type("instances", "-b", "A-*", "--element", "pay", "--started-after", "2026-01-31");
    assertEquals(
        """
        {"elementId":"pay","elementInstanceState":"ACTIVE","businessId":{"$like":"A-*"},\
        "startDate":{"$gte":"2026-01-31T00:00:00Z"}}""",
        api.requests.getFirst().json().path("filter").toString());
  }

  @ParameterizedTest
  @CsvSource({
    "2d, 2026-01-08T00:00:00Z",
    "30m, 2026-01-09T23:30:00Z",
    "2026-01-02 03:04:05, 2026-01-02T03:04:05Z",
    "2026-01-02T03:04-01:00, 2026-01-02T04:04:00Z"
  })
  void shouldReadTimesAndAges(String typed, Instant meant) {
    assertEquals(meant, Moments.parse(typed, Instant.parse("2026-01-10T00:00:00Z")));
  }
}
