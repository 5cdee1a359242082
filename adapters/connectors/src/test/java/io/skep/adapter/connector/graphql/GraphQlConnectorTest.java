package io.skep.adapter.connector.graphql;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.setting.ConnectorSettings.GRAPHQL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.job.WorkerRig;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  private JobCommand pay(String format, String body, String errorExpression) {
    server.answer(response(200, body.replace('\'', '"')));
    String input =
        "{'graphql': {'url': '%s', 'query': 'mutation { pay }'}, 'documentReturnFormat': {'choice': '%s'}}"
            .formatted(server.url("/q"), format);
    return rig.run(
        rig.job(GRAPHQL, json(input), json("{}").put("errorExpression", errorExpression)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "JSON", "TEXT", "DOCUMENT"})
  void shouldSucceedOnlyWithDataAndWithoutErrors(String format) {
    var partial =
        (FailJob) pay(format, "{'data': {'a': {}}, 'errors': [{'message': 'declined'}, {}]}", "");
    var other = (FailJob) pay(format, "{'ok': true}", "");

    JsonNode error = Trees.of(partial.variables()).path("error");
    assertEquals("GRAPHQL_ERROR", error.path("code").asText());
    assertEquals("declined", error.path("message").asText());
    assertEquals(200, error.at("/variables/response/status").asInt());
    assertEquals("UNREADABLE_RESPONSE", Trees.of(other.variables()).at("/error/code").asText());
    assertEquals(List.of(0, 0), List.of(partial.retries(), other.retries()));
    assertInstanceOf(CompleteJob.class, pay(format, "{'errors': [], 'data': {'errors': [1]}}", ""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "=if error.code = \"GRAPHQL_ERROR\" then bpmnError(\"E\", error.message) else null",
        "=if response.body.errors != null then bpmnError(\"E\", response.body.errors[1].message) else null"
      })
  void shouldShowTheErrorAndTheResultToTheErrorExpression(String expression) {
    JobCommand outcome = pay("", "{'data': null, 'errors': [{'message': 'declined'}]}", expression);

    assertEquals("declined", assertInstanceOf(JobCommand.ThrowError.class, outcome).errorMessage());
  }

  @Test
  void shouldRaiseAnIncidentWithoutAQuery() {
    var failure = (FailJob) run("'method': 'post'");

    assertEquals("Expected the input 'graphql.query', but it is not set", failure.errorMessage());
    assertEquals(0, failure.retries());
    assertEquals(List.of(), server.requests());
  }
}
