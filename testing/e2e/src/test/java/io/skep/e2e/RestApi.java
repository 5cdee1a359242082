package io.skep.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.harness.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.Set;
import java.util.function.Supplier;

/// Sends JSON over HTTP to one port of a process, and distinguishes outages from wrong answers.
///
/// @param authorization the value of the `Authorization` header; empty for none
/// @param idempotencyKey the value of the idempotency key header; empty for none
record RestApi(int port, String authorization, String idempotencyKey) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Set<Integer> OUTAGES = Set.of(429, 502, 503, 504);
  private static final String BOUNDARY = "a-boundary-of-the-test";

  RestApi(int port) {
    this(port, "");
  }

  RestApi(int port, String authorization) {
    this(port, authorization, "");
  }

  RestApi withKey(String key) {
    return new RestApi(port, authorization, key);
  }

  RestApi as(String username, String password) {
    byte[] both = (username + ":" + password).getBytes(UTF_8);
    return new RestApi(port, "Basic " + Base64.getEncoder().encodeToString(both));
  }

  /// The cluster gave no answer, or said that it cannot give one now. A command may have run.
  static final class Outage extends RuntimeException {
    private static final long serialVersionUID = 1;

    Outage(String message) {
      super(message);
    }
  }

  record Response(String request, int status, String body) {
    /// The body of a response that has to be a success.
    JsonNode json() {
      if (status / 100 != 2) throw new AssertionError("Expected a success, but: " + this);
      try {
        return JSON.readTree(body);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public String toString() {
      return "%s gave %d %s"
          .formatted(request, status, body.substring(0, Math.min(body.length(), 500)));
    }
  }

  /// Repeats a call until it meets no outage.
  static <T> T patiently(Supplier<T> call) {
    try {
      return Await.within(ThreeBrokers.PATIENCE).every(100).retry(call, e -> e instanceof Outage);
    } catch (Outage e) {
      throw new AssertionError("Expected an answer", e);
    }
  }

  Response get(String path) {
    return send("GET", path, "");
  }

  JsonNode post(String path, String json) {
    return send("POST", path, json).json();
  }

  Response send(String method, String path, String json) {
    return send(method, path, "application/json", json.getBytes(UTF_8));
  }

  /// Posts a form with one file.
  JsonNode upload(String path, String part, String fileName, byte[] content) {
    var body = new ByteArrayOutputStream();
    body.writeBytes(
        "--%s\r\ncontent-disposition: form-data; name=\"%s\"; filename=\"%s\"\r\n\r\n"
            .formatted(BOUNDARY, part, fileName)
            .getBytes(UTF_8));
    body.writeBytes(content);
    body.writeBytes("\r\n--%s--\r\n".formatted(BOUNDARY).getBytes(UTF_8));
    return send("POST", path, "multipart/form-data; boundary=" + BOUNDARY, body.toByteArray())
        .json();
  }

  Response send(String method, String path, String type, byte[] body) {
    String described = "%s :%d%s".formatted(method, port, path);
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header("content-type", type)
            .method(method, BodyPublishers.ofByteArray(body))
            .timeout(Duration.ofSeconds(60));
    if (!idempotencyKey.isEmpty()) request.header("idempotency-key", idempotencyKey);
    if (!authorization.isEmpty()) request.header("authorization", authorization);
    try {
      var received = HTTP.send(request.build(), BodyHandlers.ofString());
      var response = new Response(described, received.statusCode(), received.body());
      if (OUTAGES.contains(response.status())) throw new Outage(response.toString());
      return response;
    } catch (IOException e) {
      throw new Outage(described + " failed: " + e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
