package io.skep.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Connection;
import io.skep.api.Credentials;
import io.skep.api.FrozenTexts;
import io.skep.api.Request;
import io.skep.api.Response;
import io.skep.api.Trust;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.security.cert.CertificateException;
import java.time.Duration;
import javax.net.ssl.SSLException;

/// Sends a command's requests, and turns failures into readable messages. It repeats a request only
/// if a rate limit has rejected it.
final class Api {
  /// The time in which this JVM does not run counts too, so a busy machine needs some reserve. A
  /// closed port is reported at once.
  static final Duration CONNECT = Duration.ofSeconds(20);

  /// Longer than the server lets any request wait.
  private static final Duration ANSWER = Duration.ofMinutes(30);

  /// How often a request is repeated, a second apart, while its tenant is at its rate limit.
  private static final int MAX_REPEATS = 10;

  private final URI base;
  private final String root;
  private final String options;
  private final Connection connection;

  /// @param root of all paths
  /// @param options by which another server can be named, for people
  Api(URI base, String root, String options, Trust trust, Credentials credentials) {
    this.base = base;
    this.root = root;
    this.options = options;
    connection =
        new Connection(URI.create(base + root), credentials, trust.context(), CONNECT, ANSWER);
  }

  void close() {
    connection.close();
  }

  JsonNode send(Request request) {
    Response response = exchange(request);
    JsonNode body = parse(response);
    if (response.isSuccess()) return body;
    // The Monitoring API names its pages, and the REST API has a detail for all that it refuses.
    if (response.status() == 404 && root.equals("/v2") && body.has("path") && !body.has("detail"))
      throw new Problem(elsewhere("a different API responded, such as the Monitoring API"));
    throw refusal(response, body);
  }

  byte[] file(String path) {
    Response response = exchange(Request.download(path));
    if (response.isSuccess()) return response.body();
    throw refusal(response, parse(response));
  }

  private Response exchange(Request request) {
    try {
      Response response = connection.send(request);
      for (int i = 0; i < MAX_REPEATS && isRateLimited(response); i++) {
        Thread.sleep(Duration.ofSeconds(1));
        response = connection.send(request);
      }
      return response;
    } catch (ConnectException e) {
      throw new Problem(
          "No gateway is reachable at %s. Start one with 'skep broker', or set another address with %s"
              .formatted(base, options),
          e);
    } catch (IOException e) {
      String reason = String.valueOf(e.getMessage());
      if (e instanceof ProtocolException || reason.contains("STATUS_LINE"))
        throw new Problem(elsewhere("the server does not use HTTP/1.1 and may be a gRPC port"), e);
      throw new Problem(connectionFailure(base, e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Problem("Interrupted while waiting for %s".formatted(base), e);
    }
  }

  /// Such a request has not run. Other requests that fail with 503 may have.
  private static boolean isRateLimited(Response response) {
    return response.status() == 503
        && response.hasRetryAfter()
        && response.problem().path("title").asText().equals("RESOURCE_EXHAUSTED");
  }

  /// Describes a failed exchange, with a hint if TLS may be the cause.
  static String connectionFailure(URI base, IOException failure) {
    if (failure instanceof HttpConnectTimeoutException)
      return "The connection to %s timed out after %d s. Check the address and the network, or try again"
          .formatted(base, CONNECT.toSeconds());
    String reason = Table.printable(String.valueOf(failure.getMessage()));
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (!(cause instanceof CertificateException)) continue;
      return "The certificate of %s is not trusted for this host: %s%nCheck the host name. If the server uses your own certificate, add --ca FILE"
          .formatted(base, reason);
    }
    if (failure instanceof SSLException)
      return "The TLS connection to %s failed: %s%nIf the server does not use TLS, use an address with http://"
          .formatted(base, reason);
    // A TLS server closes a plain connection without a response.
    if ("http".equalsIgnoreCase(base.getScheme()) && reason.contains("received no bytes"))
      return "Lost the connection to %s: the server closed it without a response%nIf the server uses TLS, use an address with https://"
          .formatted(base);
    return "Lost the connection to %s: %s".formatted(base, reason);
  }

  private String elsewhere(String found) {
    return "Cannot use %s at %s: %s. Set another address with %s"
        .formatted(
            root.equals("/actuator") ? "the Monitoring API" : "the REST API", base, found, options);
  }

  private JsonNode parse(Response response) {
    String type = response.contentType();
    if (response.body().length > 0 && !type.contains("json"))
      throw new Problem(
          "%s is not the REST API of a gateway: it responded with status %d and %s. Check the address"
              .formatted(base, response.status(), type.isEmpty() ? "no content type" : type));
    try {
      return response.json();
    } catch (IOException e) {
      throw new Problem(
          "The response of %s is not valid JSON: %s".formatted(base, e.getMessage()), e);
    }
  }

  private Problem refusal(Response response, JsonNode problem) {
    int status = response.status();
    String detail = Response.reason(problem, "status " + status, "/detail", "/message", "/title");
    return new Problem.Refusal(
        status,
        problem,
        switch (status) {
          case 401 ->
              response.hadCredentials()
                  ? "%s rejected your credentials: %s".formatted(base, detail)
                  : "%s requires authentication: %sset CAMUNDA_BASIC_AUTH_USERNAME and CAMUNDA_BASIC_AUTH_PASSWORD; CAMUNDA_CLIENT_ID, CAMUNDA_CLIENT_SECRET and CAMUNDA_AUTHORIZATION_SERVER_URL; or SKEP_TOKEN"
                      .formatted(base, root.equals("/v2") ? "run 'skep login', or " : "");
          case 403 -> "Permission denied: " + detail;
          case 404 ->
              FrozenTexts.isMissingRoute(detail)
                  ? detail
                      + ". Check the address, and upgrade the server if it runs an earlier release than this command"
                  : detail;
          // Safe mode does not end by itself.
          case 503 ->
              isRateLimited(response) || detail.contains("safe mode")
                  ? detail
                  : detail + ". Try again in a moment";
          default -> detail;
        });
  }
}
