package io.skep.cli.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.cli.Shell;
import io.skep.cli.StubServer;
import io.skep.cli.StubServer.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A retry, while more incidents are raised than one page of a search holds.
class IncidentBatchTest {
  private static final String RETRY = "incident retry --yes --process order";
  private static final String OPERATION =
      """
      {"batchOperationKey": "7", "batchOperationType": "RESOLVE_INCIDENT", "state": "COMPLETED",
       "startDate": "2026-01-01T00:00:00.000Z", "operationsTotalCount": 2,
       "operationsCompletedCount": 2, "operationsFailedCount": 0, "errors": []}
      """;

  /// The keys of the instances that have a new incident.
  private static final List<String> RAISED =
      IntStream.rangeClosed(1, 2_001).mapToObj(Integer::toString).toList();

  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  @BeforeEach
  void raiseIncidents() {
    server.on("POST /v2/incidents/search", request -> page(RAISED, request));
    server.on("POST /v2/incidents/resolution", _ -> Response.json(200, OPERATION));
    server.on("GET /v2/batch-operations/7", _ -> Response.json(200, OPERATION));
  }

  private void retried(Set<String> instanceKeys) {
    server.on(
        "POST /v2/batch-operation-items/search",
        request -> {
          var found = new ArrayList<String>();
          for (JsonNode key :
              Json.MAPPER.readTree(request.body()).at("/filter/processInstanceKey/$in"))
            if (instanceKeys.contains(key.asText())) found.add(key.asText());
          return page(found, request);
        });
  }

  /// The requested page of a search that has one item for each instance.
  private static Response page(List<String> instanceKeys, StubServer.Request request)
      throws IOException {
    JsonNode page = Json.MAPPER.readTree(request.body()).path("page");
    int from = page.path("after").asInt();
    int to = Math.min(instanceKeys.size(), from + page.path("limit").asInt());
    ObjectNode response = Json.object();
    var items = response.putArray("items");
    for (String key : instanceKeys.subList(from, to))
      items.addObject().put("processInstanceKey", key);
    response
        .putObject("page")
        .put("totalItems", instanceKeys.size())
        .put("hasMoreTotalItems", false)
        .put("endCursor", Integer.toString(to));
    return Response.json(200, response.toString());
  }

  @Test
  void shouldFindItsNewIncidentsAfterAThousandOthers() {
    // given
    retried(Set.of("1001", "2001"));

    // when
    Shell.Result result = shell.run(RETRY);

    // then
    assertEquals(1, result.code(), result::toString);
    assertTrue(result.err().contains("new incidents were raised in 2 instances"), result::toString);
  }

  @Test
  void shouldSucceedIfOnlyOtherInstancesHaveNewIncidents() {
    // given
    retried(Set.of("5000", "5001"));

    // when
    Shell.Result result = shell.run(RETRY);

    // then
    assertEquals(0, result.code(), result::toString);
  }
}
