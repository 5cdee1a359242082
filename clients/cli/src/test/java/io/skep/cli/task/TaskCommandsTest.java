package io.skep.cli.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.api.Json;
import io.skep.cli.FakeApi;
import io.skep.cli.FakeApi.Result;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The commands for tasks of people.
class TaskCommandsTest {
  private static final String TASK =
      """
      {"userTaskKey": "7", "name": "Approve", "state": "COMPLETED", "candidateGroups": ["sales"],
       "priority": 50, "processInstanceKey": "5", "businessId": "A-1", "completedBy": "ada",
       "completionVariables": {"approved": true}}
      """;

  private final FakeApi api = new FakeApi();

  TaskCommandsTest() throws IOException {
    api.answers("POST /v2/tasks/search", "{\"items\": [" + TASK + "]}");
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private String last() {
    return api.requests.getLast().line() + " " + api.requests.getLast().body();
  }

  @Test
  void shouldFilterAndShowVariablesAsColumns() throws IOException {
    // given
    api.answers(
        "POST /v2/tasks/variables",
        "{\"items\": [{\"userTaskKey\": \"7\", \"name\": \"amount\", \"value\": \"1200\"}]}");

    // when
    Result result =
        api.type(
            "tasks --unassigned --group sales --business-id A-* -w amount>1000 --due-before 2026-03-01T09:30Z --show amount"
                .split(" "));

    // then
    assertEquals(
        Json.MAPPER.readTree(
            """
            {"state": "CREATED", "candidateGroup": "sales", "businessId": {"$like": "A-*"},
             "assignee": {"$exists": false}, "dueDate": {"$lte": "2026-03-01T09:30:00Z"},
             "variables": [{"name": "amount", "value": {"$gt": "1000"}}]}
            """),
        api.requests.getFirst().json().get("filter"));
    assertEquals(
        List.of(
            "KEY TASK ASSIGNEE GROUPS PRIORITY SINCE DUE INSTANCE BUSINESS ID amount",
            "7 Approve sales 50 5 A-1 1200"),
        result.out().lines().map(line -> line.replaceAll(" +", " ")).toList());
  }

  @Test
  void shouldShowWhatWasEnteredAndByWhom() {
    api.answers("GET /v2/tasks/7", TASK);
    api.answers("GET /v2/tasks/7/documentation", "{\"documentation\": \"Look.\\nThen sign.\"}");

    String shown = api.type("task", "7").out();

    assertTrue(shown.contains("Completed by  ada\n"), shown);
    assertTrue(shown.contains("Documentation\n  Look.\n  Then sign.\n"), shown);
    assertTrue(shown.contains("\"approved\" : true"), shown);
  }

  @Test
  void shouldAssignUnassignAndChange() {
    api.type("assign", "7", "bob");
    assertEquals("POST /v2/user-tasks/7/assignment {\"assignee\":\"bob\"}", last());

    api.type("unassign", "7");
    assertEquals("DELETE /v2/user-tasks/7/assignee ", last());

    api.type("task 7 --due 2026-03-01T09:30+01:00 --follow-up none --priority 80".split(" "));
    assertEquals(
        "PATCH /v2/user-tasks/7 {\"changeset\":{\"dueDate\":\"2026-03-01T08:30:00Z\",\"followUpDate\":\"\",\"priority\":80}}",
        last());
  }

  @Test
  void shouldReadTimesAsPeopleTypeThem() {
    assertEquals(LocalDateTime.parse("2026-03-01T23:59:59"), time("2026-03-01").toLocalDateTime());
    assertEquals(
        LocalDateTime.parse("2026-03-01T09:30"), time("2026-03-01T09:30").toLocalDateTime());
    assertEquals(1, Duration.between(Instant.now(), time("36h").toInstant()).toDays());

    Result refused = api.type("task", "7", "--due", "Friday");

    assertTrue(refused.err().contains("Expected --due to be a time, but it is 'Friday'"));
    assertEquals(List.of(), api.requests);
  }

  private static OffsetDateTime time(String text) {
    return OffsetDateTime.parse(TaskTime.read("--due", text));
  }

  @Test
  void shouldSayWhyATaskWithAJobDoesNotTakeAChange() {
    api.refuses("POST /v2/user-tasks/7/assignment", 404, "no such user task");

    Result result = api.type("claim", "7", "bob");

    assertEquals(1, result.code());
    assertTrue(result.err().contains("7 is a job and stays as its model says"), result.err());
  }

  @Test
  void shouldCompleteATaskWhereTheServerCannotSearch() {
    api.refuses("POST /v2/tasks/search", 501, "no history");
    api.refuses("POST /v2/jobs/7/completion", 404, "no such job");

    assertEquals(new Result(0, "Completed\n", ""), api.type("complete", "7"));

    assertEquals("POST /v2/user-tasks/7/completion {\"variables\":{}}", last());
  }

  @Test
  void shouldCompleteAnybodysTaskUnlessAUserIsNamed() {
    api.type("complete", "7", "-s", "ok=true");
    assertEquals(
        "POST /v2/tasks/7/completion {\"variables\":{\"ok\":true},\"completedBy\":null,\"allowOverride\":true}",
        last());

    api.type("complete", "7", "--as", "ada");
    assertEquals(
        "POST /v2/tasks/7/completion {\"variables\":{},\"completedBy\":\"ada\",\"allowOverride\":false}",
        last());

    api.answers("POST /v2/tasks/search", "{\"items\": []}");
    api.type("complete", "8");
    assertEquals("POST /v2/jobs/8/completion {\"variables\":{}}", last());
  }
}
