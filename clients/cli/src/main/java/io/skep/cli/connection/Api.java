package io.skep.cli.connection;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/// A client of the REST API, which turns failures into readable messages.
public final class Api {
  public static final ObjectMapper JSON =
      new ObjectMapper()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          // Numbers keep all their digits.
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);

  private static final Duration CONNECT = Duration.ofSeconds(5);

  /// Longer than the server lets anybody wait.
  private static final Duration ANSWER = Duration.ofMinutes(30);

  private final URI base;
  private final String root;
  private final String options;
  private final Credentials credentials;
  private final HttpClient client;
  private @Nullable String authorization;

  /// @param root of all paths
  /// @param options by which another server can be named, for people
  Api(URI base, String root, String options, Credentials credentials) {
    this.base = base;
    this.root = root;
    this.options = options;
    this.credentials = credentials;
    authorization = credentials.atHand();
    client = client(base.getScheme().equalsIgnoreCase("https"));
  }

  static HttpClient client(boolean isEncrypted) {
    var builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT);
    if (isEncrypted) return builder.build();
    try {
      // By itself it reads all certificates that the JVM trusts, which takes longer than the
      // request.
      return builder
          .sslContext(SSLContext.getInstance("TLS"))
          .sslParameters(new SSLParameters())
          .build();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected TLS, which every JVM has", e);
    }
  }

  /// The JVM would wait 300 ms at its exit for the client's thread, which is in a call to the
  /// system.
  void close() {
    client.shutdownNow();
  }

  JsonNode send(String method, String path, @Nullable JsonNode body) {
    var request = request(path);
    if (body != null) request.header("Content-Type", "application/json");
    return exchange(
        request
            .method(
                method,
                body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body.toString()))
            .build());
  }

  JsonNode upload(String path, Upload upload) {
    return exchange(
        request(path)
            .header("Content-Type", upload.contentType())
            .POST(BodyPublishers.ofByteArray(upload.bytes()))
            .build());
  }

  byte[] file(String path) {
    HttpResponse<byte[]> response = send(request(path).setHeader("Accept", "*/*").build());
    if (response.statusCode() < 300) return response.body();
    throw new Problem.Refusal(
        response.statusCode(), explain(response.statusCode(), parse(response)));
  }

  private HttpRequest.Builder request(String path) {
    var request = HttpRequest.newBuilder(URI.create(base + root + path)).timeout(ANSWER);
    request.header("Accept", "application/json, application/problem+json");
    return request;
  }

  /// What is refused with 401 has not run, so it can be sent again.
  private HttpResponse<byte[]> send(HttpRequest request) {
    HttpResponse<byte[]> response = sendOnce(request);
    String other = response.statusCode() == 401 ? credentials.instead(authorization) : null;
    if (other == null) return response;
    authorization = other;
    return sendOnce(request);
  }

  private HttpResponse<byte[]> sendOnce(HttpRequest request) {
    var signed = HttpRequest.newBuilder(request, (_, _) -> true);
    if (authorization != null) signed.header("Authorization", authorization);
    try {
      return client.send(signed.build(), BodyHandlers.ofByteArray());
    } catch (ConnectException | HttpConnectTimeoutException e) {
      throw new Problem(
          "Expected a gateway at %s, but nobody answers there. Start one with 'skep broker', or name another by %s"
              .formatted(base, options),
          e);
    } catch (IOException e) {
      String reason = String.valueOf(e.getMessage());
      if (e instanceof ProtocolException || reason.contains("STATUS_LINE"))
        throw new Problem(
            elsewhere("what answers there speaks no HTTP/1.1, like a port for gRPC"), e);
      throw new Problem(
          "Lost the connection to %s: %s".formatted(base, Table.printable(reason)), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Problem("Interrupted before %s had answered".formatted(base), e);
    }
  }

  private JsonNode exchange(HttpRequest request) {
    HttpResponse<byte[]> response = send(request);
    JsonNode body = parse(response);
    if (response.statusCode() < 300) return body;
    // The Monitoring API names its pages, and the REST API has a detail for all that it refuses.
    if (response.statusCode() == 404
        && root.equals("/v2")
        && body.has("path")
        && !body.has("detail"))
      throw new Problem(elsewhere("another API answers there, such as that for monitoring"));
    throw new Problem.Refusal(response.statusCode(), explain(response.statusCode(), body));
  }

  private String elsewhere(String found) {
    return "Expected %s at %s, but %s. Name another by %s"
        .formatted(
            root.equals("/actuator") ? "the Monitoring API" : "the REST API", base, found, options);
  }

  private JsonNode parse(HttpResponse<byte[]> response) {
    if (response.body().length == 0) return MissingNode.getInstance();
    String type = response.headers().firstValue("Content-Type").orElse("");
    String text = new String(response.body(), StandardCharsets.UTF_8);
    if (!type.contains("json"))
      throw new Problem(
          "Expected the REST API of a gateway at %s, but got status %d and %s"
              .formatted(base, response.statusCode(), type.isEmpty() ? "no type" : type));
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw new Problem("Expected JSON from %s, but: %s".formatted(base, e.getMessage()), e);
    }
  }

  private String explain(int status, JsonNode problem) {
    String detail = problem.path("detail").asText("");
    if (detail.isEmpty()) detail = problem.path("message").asText("");
    if (detail.isEmpty()) detail = problem.path("title").asText("status " + status);
    // For clients' libraries, which take it apart.
    detail = detail.replaceFirst("^Command '\\w+' rejected with code '\\w+': ", "");
    return switch (status) {
      case 401 ->
          authorization != null
              ? "%s does not take your credentials: %s".formatted(base, detail)
              : "%s wants to know who you are: %sset CAMUNDA_BASIC_AUTH_USERNAME and CAMUNDA_BASIC_AUTH_PASSWORD; CAMUNDA_CLIENT_ID, CAMUNDA_CLIENT_SECRET and CAMUNDA_AUTHORIZATION_SERVER_URL; or SKEP_TOKEN"
                  .formatted(base, root.equals("/v2") ? "run 'skep login', or " : "");
      case 403 -> "You may not do that: " + detail;
      case 503 -> detail + ". Try again in a moment";
      default -> detail;
    };
  }
}
