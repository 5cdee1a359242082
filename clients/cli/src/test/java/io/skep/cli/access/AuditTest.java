package io.skep.cli.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.FakeApi;
import io.skep.cli.FakeApi.Result;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class AuditTest {
  @Test
  void shouldListEntriesWithWhyAndHowOftenTheyFailed() throws IOException {
    try (var api = new FakeApi()) {
      // given
      api.answers(
          "POST /v2/audit-logs/search",
          """
          {"items": [
            {"timestamp": "2030-01-02T03:04:05.000Z", "actorId": "ada", "operationType": "ASSIGN", "entityType": "GROUP",
             "entityKey": "sales", "result": "FAIL", "failureReason": "FORBIDDEN", "attempts": 3,
             "relatedEntityType": "USER", "relatedEntityKey": "bob"},
            {"timestamp": "2030-01-02T03:04:04.000Z", "actorId": "ada", "operationType": "CANCEL", "entityKey": "7",
             "entityType": "PROCESS_INSTANCE", "result": "SUCCESS", "failureReason": null,
             "processDefinitionId": "order", "batchOperationKey": "9"}]}
          """);

      // when
      Result result = api.type("audit", "--actor", "ada", "--failed", "--last", "1h");

      // then
      assertEquals(
          """
          TIME                 WHO  ACTION                   KEY    PROCESS  RESULT               DETAILS
          2030-01-02 03:04:05  ada  ASSIGN GROUP             sales           FORBIDDEN (3 times)  USER bob
          2030-01-02 03:04:04  ada  CANCEL PROCESS_INSTANCE  7      order    SUCCESS              batch 9
          """,
          result.out());
      JsonNode filter = api.requests.getLast().json().path("filter");
      assertEquals(
          "ada FAIL", filter.path("actorId").asText() + " " + filter.path("result").asText());
      assertTrue(filter.path("timestamp").has("$gte"));
    }
  }
}
