package io.skep.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/// A client of one server's HTTP API that retries, for any number of threads.
///
/// A request is sent again after a lost connection, a timeout and the statuses 429, 502, 503 and
/// 504, for up to a minute, so it must be harmless when repeated; use [Connection] for other
/// requests. Calls fail with [Refusal] if the server refuses them, and with
/// [ClientException.Unavailable] if it stays unreachable or rejects the credentials.
public final class Endpoint implements Search.Client, AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final long MAX_RETRY_MS = 60_000;
  private static final long MAX_PAUSE_MS = 3_000;
  private static final Set<Integer> RETRIED = Set.of(429, 502, 503, 504);

  private final Connection connection;
  private final Trust trust;
  private final String hint;

  /// An address that has never responded is wrong, and is not retried.
  private volatile boolean hasResponded;

  /// Reads the current credentials, and connects with the first request.
  ///
  /// @param base what all paths follow, without a slash at its end
  /// @param hint what the user can do about a 401
  public Endpoint(URI base, Credentials credentials, Trust trust, String hint) {
    connection = new Connection(base, credentials, trust.context(), CONNECT_TIMEOUT, TIMEOUT);
    this.trust = trust;
    this.hint = hint;
  }

  /// A text as one segment of a path, or one value of a query.
  public static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  public URI base() {
    return connection.base();
  }

  /// The JSON at a path.
  ///
  /// @param path begins with a slash, and may have a query
  public JsonNode get(String path) {
    return send("GET", path, null);
  }

  /// As [#get], but `null` for a 404.
  public @Nullable JsonNode find(String path) {
    Response response = exchange(Request.json("GET", path, null));
    return response.status() == 404 ? null : json(response);
  }

  @Override
  public JsonNode post(String path, JsonNode body) {
    return send("POST", path, body);
  }

  /// Sends JSON, or no body for `null`.
  public JsonNode send(String method, String path, @Nullable JsonNode body) {
    return send(Request.json(method, path, body));
  }

  /// Sends a request and returns the JSON of its response; a missing node if that is empty.
  public JsonNode send(Request request) {
    return json(exchange(request));
  }

  /// The content at a path, whatever its type.
  public byte[] bytes(String path) {
    return successful(exchange(Request.download(path))).body();
  }

  /// Returns the first response whose status is not retried, even if it is a refusal.
  private Response exchange(Request request) {
    long waitedMs = 0;
    try {
      for (long pauseMs = 20; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
        long beganAt = System.nanoTime();
        ClientException failure;
        try {
          Response response = connection.send(request);
          hasResponded = true;
          if (!RETRIED.contains(response.status())) return response;
          var refusal = new Refusal(response);
          failure = new ClientException.Unavailable(String.valueOf(refusal.getMessage()), refusal);
        } catch (IOException e) {
          failure = unreachable(e);
          if (!hasResponded) throw failure;
        }
        waitedMs += TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganAt) + pauseMs;
        if (waitedMs > MAX_RETRY_MS) throw failure;
        Thread.sleep(pauseMs);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientException.Unavailable("Interrupted while waiting for " + base(), e);
    }
  }

  private JsonNode json(Response response) {
    try {
      return successful(response).json();
    } catch (IOException e) {
      String type = response.contentType().isEmpty() ? "something else" : response.contentType();
      throw new ClientException(
          "Expected JSON from %s, but got %s".formatted(response.uri(), type), e);
    }
  }

  @Override
  public void close() {
    connection.close();
  }

  private Response successful(Response response) {
    if (response.isSuccess()) return response;
    if (response.status() != 401) throw new Refusal(response);
    throw new ClientException.Unavailable(
        "Expected %s to accept the credentials, but %s. %s"
            .formatted(
                base(), response.hadCredentials() ? "it rejected them" : "there are none", hint),
        new Refusal(response));
  }

  private ClientException unreachable(IOException failure) {
    String reason = "the connection failed: " + failure.getMessage();
    if (failure instanceof ConnectException) reason = "it is unreachable";
    else if (failure instanceof SSLHandshakeException)
      reason = "TLS failed: %s. %s".formatted(failure.getMessage(), trust.hint());
    return new ClientException.Unavailable(
        "Expected a server at %s, but %s".formatted(base(), reason), failure);
  }
}
