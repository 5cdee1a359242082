package io.skep.adapter.connector.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.job.WorkerRig;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.json.JsonObject;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Each line of `rest-rows.jsonl` is a job, the responses that it gets, the requests that it must
/// send, and the expected result. Omitted fields default to a `GET /a` that gets `{"count":3}` and
/// completes.
///
/// All rows were also run through Camunda's REST connector 8.8.7. It behaved the same, except for
/// the wording of messages about inputs and the differences that `unlikeCamunda` names, which
/// `docs/reference/connectors.md` explains.
///
/// `testing/connectors/rest.test.js` compares the requests of both connectors for template-style
/// inputs with secrets, functions and external documents.
class RestRowsTest {
  private static final String OF_THE_CLIENT =
      "(?i)(host|connection|user-agent|accept-encoding|content-length):.*";

  @AutoClose private final WorkerRig rig = new WorkerRig();

  @TestFactory
  Stream<DynamicTest> shouldSendAndEndAsTheRowSays() throws IOException {
    rig.secrets.put("SHOP", "sh0p-Key").put("QUOTED", "a\"b\\c");
    String document = rig.document("hello", Tenants.DEFAULT).toString();
    try (var rows = getClass().getResourceAsStream("/rest-rows.jsonl")) {
      return new String(rows.readAllBytes(), UTF_8)
          .lines()
          .map(
              line ->
                  dynamicTest(
                      parse(line).path("name").asText(),
                      () -> check(line.replace("\"DOCUMENT\"", document))));
    }
  }

  private void check(String line) {
    try (var server = new MockServer()) {
      // given
      JsonNode row = parse(line.replace("PORT", String.valueOf(server.port())));
      row.path("responses").forEach(response -> server.answer(response(response)));
      server.answer(MockServer.response(200, "{\"count\":3}", "Content-Type: application/json"));
      ObjectNode input = Trees.object().put("method", "GET").put("url", server.url("/a"));
      input.setAll(row.withObjectProperty("input"));

      // when
      JobCommand outcome =
          rig.run(rig.job(ConnectorSettings.REST, input, row.withObjectProperty("headers")));

      // then
      assertEquals(row.has("sent") ? row.get("sent") : parse("[[\"GET /a\"]]"), sent(server));
      assertEquals(((ObjectNode) row).retain("fails", "throws", "variables"), describe(outcome));
    }
  }

  private static JsonNode parse(String json) {
    return Trees.parse(json.getBytes(UTF_8));
  }

  private static MockServer.Response response(JsonNode given) {
    var headers = new ArrayList<String>();
    for (var header : given.path("headers").properties())
      Addresses.itemsOf(header.getValue())
          .forEach(value -> headers.add(header.getKey() + ": " + value.asText()));
    byte[] body =
        given
            .path("body")
            .asText()
            .getBytes(Charset.forName(given.path("encoding").asText("UTF-8")));
    return MockServer.response(given.path("status").asInt(), body, headers);
  }

  private static JsonNode sent(MockServer server) {
    ArrayNode requests = Trees.MAPPER.createArrayNode();
    for (var request : server.requests()) {
      var lines = new ArrayList<>(List.of(request.line()));
      request.headers().stream()
          .filter(header -> !header.matches(OF_THE_CLIENT))
          .sorted()
          .map(String::strip)
          .forEach(lines::add);
      if (!request.body().isEmpty()) lines.add(request.body());
      ArrayNode shown = requests.addArray();
      lines.forEach(
          text ->
              shown.add(
                  text.replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){4}\\p{XDigit}{8}", "UUID")));
    }
    return requests;
  }

  private static JsonNode describe(JobCommand outcome) {
    ObjectNode description = Trees.object();
    JsonObject variables =
        switch (outcome) {
          case FailJob fail -> {
            description
                .putObject("fails")
                .put("retries", fail.retries())
                .put("message", fail.errorMessage());
            yield fail.variables();
          }
          case ThrowError error -> {
            description
                .putObject("throws")
                .put("code", error.errorCode())
                .put("message", error.errorMessage());
            yield error.variables();
          }
          default -> ((CompleteJob) outcome).variables();
        };
    if (!variables.isEmpty())
      description.set(
          "variables", parse(variables.toString().replace("io.camunda.connector.api.error.", "")));
    return description;
  }
}
