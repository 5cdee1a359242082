package io.skep.bootstrap.v1;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.skep.bootstrap.EmbeddedBroker;
import io.skep.bootstrap.InJvmCluster;
import io.skep.harness.ClusterSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A broker in this JVM with the models of this package, and calls of its REST API. Bodies and
/// expected JSON are written with single quotes.
final class Api implements AutoCloseable {
  private static final ObjectMapper JSON =
      JsonMapper.builder().enable(JsonReadFeature.ALLOW_SINGLE_QUOTES).build();

  final EmbeddedBroker broker;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  Api(Path directory, Map<String, String> more) {
    broker = new InJvmCluster(ClusterSpec.in(directory).inMemory().with(more)).start().embedded();
    broker.deploy(
        Map.of(
            "review.bpmn", file("review.bpmn"),
            "discount.dmn", file("discount.dmn"),
            "signature.form", form("signature"),
            "other.form", form("other")));
  }

  private static byte[] form(String id) {
    return json("{'id':'%s','type':'default','components':[]}".formatted(id))
        .toString()
        .getBytes(UTF_8);
  }

  private static byte[] file(String name) {
    try (var file = Api.class.getResourceAsStream(name)) {
      return file.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// @param call such as `GET /v1/tasks/1`
  /// @param headers names and values in turn
  HttpResponse<String> send(String call, String body, String... headers) {
    String[] words = call.split(" ", -1);
    String text = body.startsWith("{") ? json(body).toString() : body;
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + broker.restPort() + words[1]))
            .method(words[0], HttpRequest.BodyPublishers.ofString(text));
    if (headers.length > 0) request.headers(headers);
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  /// The answer of a call that succeeds.
  JsonNode ok(String call, String body, String... headers) {
    HttpResponse<String> response = send(call, body, headers);
    assertEquals(2, response.statusCode() / 100, () -> call + ": " + response.body());
    return json(response.body());
  }

  /// The error object of a call that fails with a status, and with some words in its message.
  JsonNode refused(int status, String words, String call, String body, String... headers) {
    HttpResponse<String> response = send(call, body, headers);
    assertEquals(status, response.statusCode(), response::body);
    JsonNode error = json(response.body());
    assertTrue(error.path("message").asText().contains(words), response::body);
    return error;
  }

  /// Asserts some properties of an object.
  static void assertHas(String expected, JsonNode actual) {
    for (var each : json(expected).properties())
      assertEquals(
          each.getValue(), actual.get(each.getKey()), () -> each.getKey() + " of " + actual);
  }

  static List<String> each(String name, JsonNode items) {
    return items.valueStream().map(item -> item.path(name).asText()).toList();
  }

  @Override
  public void close() {
    http.close();
    broker.close();
  }
}
