package io.skep.bootstrap.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.bootstrap.EmbeddedBroker;
import io.skep.bootstrap.InJvmCluster;
import io.skep.harness.ClusterSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/// A broker in this JVM that keeps no history, and its client. Bodies have ' for ".
final class WebhookBroker implements AutoCloseable {
  static final String PARTS = "content-type: multipart/form-data; boundary=b";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final InJvmCluster cluster;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  private String authorization;

  /// @param more settings, as `key=value`
  WebhookBroker(Path directory, String... more) {
    var spec = ClusterSpec.in(directory).with("skep.broker.history.enabled=false");
    cluster = new InJvmCluster(spec.with(more)).start();
  }

  /// Calls of `/v2` come from this user from now on. Those of webhooks never do.
  void signIn(String user, String password) {
    authorization =
        "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
  }

  EmbeddedBroker embedded() {
    return cluster.embedded();
  }

  /// @param call such as `POST /inbound/orders`
  /// @param headers each as `name: value`
  HttpResponse<String> send(String call, String body, String... headers) {
    return send(cluster.restPort(0), call, body.replace('\'', '"'), headers);
  }

  int status(String context, String body, String... headers) {
    return send("POST /inbound/" + context, body, headers).statusCode();
  }

  HttpResponse<String> rest(String call) {
    return send(cluster.restPort(0), call, "");
  }

  String metrics() {
    return send(cluster.monitoringPort(0), "GET /metrics", "").body();
  }

  private HttpResponse<String> send(int port, String call, String body, String... headers) {
    String[] words = call.split(" ", 2);
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + words[1]))
            .timeout(PATIENCE)
            .header("content-type", "application/json")
            .method(words[0], BodyPublishers.ofString(body));
    if (authorization != null && words[1].matches("/(v2|mcp)/.*"))
      request.header("authorization", authorization);
    for (String header : headers)
      request.setHeader(header.split(": ", 2)[0], header.split(": ", 2)[1]);
    try {
      return http.send(request.build(), BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /// The answer to a call that has to succeed.
  JsonNode json(String call, String body, String... headers) {
    HttpResponse<String> response = send(call, body, headers);
    assertEquals(200, response.statusCode(), response::body);
    return parse(response.body());
  }

  static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// @param fileName empty for a field
  static String part(String name, String fileName, String content) {
    return "--b\r\ncontent-disposition: form-data; name=\"%s\"%s\r\n\r\n%s\r\n"
        .formatted(name, fileName.isEmpty() ? "" : "; filename=\"" + fileName + "\"", content);
  }

  record Deployed(String key, List<String> warnings) {}

  Deployed deploy(String model) {
    return deploy(model, "<default>");
  }

  Deployed deploy(String model, String tenantId) {
    return deployWith(model, part("tenantId", "", tenantId));
  }

  Deployed stage(String model) {
    return deployWith(model, part("staged", "", "true"));
  }

  private Deployed deployWith(String model, String fields) {
    String form = part("resources", "a.bpmn", model) + fields + "--b--\r\n";
    HttpResponse<String> response = send(cluster.restPort(0), "POST /v2/deployments", form, PARTS);
    assertEquals(200, response.statusCode(), response::body);
    JsonNode answer = parse(response.body());
    var warnings = new ArrayList<String>();
    for (JsonNode warning : answer.path("warnings"))
      warnings.add(warning.path("elementId").asText() + ": " + warning.path("message").asText());
    return new Deployed(answer.findPath("processDefinitionKey").asText(), warnings);
  }

  void delete(Deployed version) {
    json("POST /v2/resources/%s/deletion".formatted(version.key()), "{}");
  }

  /// Waits for a job.
  JsonNode job(String type) {
    JsonNode jobs = jobs(type, 60_000);
    assertFalse(jobs.isEmpty(), "a job " + type);
    return jobs.get(0);
  }

  /// @param waitMs -1 for not at all
  JsonNode jobs(String type, int waitMs) {
    Map<String, Object> request =
        Map.of("type", type, "timeout", 600_000, "maxJobsToActivate", 1, "requestTimeout", waitMs);
    return json("POST /v2/jobs/activation", JSON.valueToTree(request).toString()).path("jobs");
  }

  /// Waits for a job, and gives its variables with ' for ".
  String variables(String type) {
    return job(type).path("variables").toString().replace('"', '\'');
  }

  @Override
  public void close() {
    http.shutdownNow();
    cluster.close();
  }
}
