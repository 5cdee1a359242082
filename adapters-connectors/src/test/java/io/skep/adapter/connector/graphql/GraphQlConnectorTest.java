package io.skep.adapter.connector.graphql;

import static io.skep.adapter.connector.ConnectorSettings.GRAPHQL;
import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.connector.OptionalConnector;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.job.WorkerRig;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class GraphQlConnectorTest {
  @AutoClose private final MockServer server = new MockServer();
  @AutoClose private final WorkerRig rig = new WorkerRig(OptionalConnector.GRAPHQL, server.url(""));

  private JobCommand run(String fields) {
    rig.secrets.put("KEY", "hush");
    String input =
        """
        {'authentication': {'type': 'bearer', 'token': '{{secrets.KEY}}'},
         'graphql': {'url': '%s', 'readTimeoutInSeconds': 60, %s}}"""
            .formatted(server.url("/q"), fields);
    return rig.run(
        rig.job(GRAPHQL, json(input), json("{'resultExpression': '=response.body.data'}")));
  }

  @Test
  void shouldPostTheQueryWithItsVariables() {
    server.answer(response(200, "{\"data\": {\"n\": 3}}"));

    var completion =
        (CompleteJob)
            run(
                "'method': 'post', 'query': '{n}', 'variables': {'id': 1}, 'headers': {'X-A': 'b'}");

    MockServer.Request request = server.requests().getFirst();
    assertEquals("POST /q", request.line());
    assertEquals("{\"query\":\"{n}\",\"variables\":{\"id\":1}}", request.body());
    assertEquals("application/json", request.header("Content-Type"));
    assertEquals("Bearer hush", request.header("Authorization"));
    assertEquals("b", request.header("X-A"));
    assertEquals(json("{'n': 3}"), Trees.of(completion.variables()));
  }

  @Test
  void shouldPutTheQueryOfAGetIntoTheUrl() {
    run("'method': 'get', 'query': '{ n }', 'variables': {'id': 1}");

    assertEquals(
        "GET /q?query=%7B%20n%20%7D&variables=%7B%22id%22%3A1%7D",
        server.requests().getFirst().line());
  }

  @Test
  void shouldRaiseAnIncidentWithoutAQuery() {
    var failure = (FailJob) run("'method': 'post'");

    assertEquals("Expected the input 'graphql.query', but it is not set", failure.errorMessage());
    assertEquals(0, failure.retries());
    assertEquals(List.of(), server.requests());
  }
}
