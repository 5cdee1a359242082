package io.skep.mover.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.mover.source.Json;
import io.skep.mover.source.MoveException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/// A client of one server's HTTP API, for any number of threads.
///
/// A request is sent again after a lost connection, a time-out and the statuses 429, 502, 503 and
/// 504, so each has to be harmless when repeated. Redirects are not followed: credentials go to one
/// address. Calls fail with [Refusal] if the server says no, and with [MoveException.Unavailable]
/// if it stays away or does not take the credentials.
public final class Endpoint implements AutoCloseable {
  /// How long a server is waited for.
  ///
  /// @param answer how long one request may take, with its body
  /// @param retries how long a request is tried again, from its first failure on
  public record Patience(Duration answer, Duration retries) {
    public static final Patience USUAL = new Patience(Duration.ofMinutes(5), Duration.ofMinutes(1));
  }

  private static final String JSON = "application/json";
  private static final Set<Integer> PASSING = Set.of(429, 502, 503, 504);
  private static final long MAX_PAUSE_MS = 3_000;
  private static final int SHOWN_CHARACTERS = 300;

  private final URI base;
  private final Authorization authorization;
  private final String hint;
  private final Patience patience;
  private final HttpClient client;
  private volatile @Nullable String header;

  /// An address at which nobody has ever answered is wrong, and is not waited for.
  private volatile boolean hasAnswered;

  /// @param base what all paths follow, without a slash at its end
  /// @param tls `null` to trust what the JVM trusts
  /// @param hint what to do about a 401
  public Endpoint(
      URI base,
      Authorization authorization,
      @Nullable SSLContext tls,
      String hint,
      Patience patience) {
    this.base = base;
    this.authorization = authorization;
    this.hint = hint;
    this.patience = patience;
    header = authorization.atHand();
    var builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(10));
    if (tls != null) builder.sslContext(tls);
    client = builder.build();
  }

  /// With the credentials of [Authorization#ofSource], and trusting `SKEP_SOURCE_CA_CERTIFICATE`.
  ///
  /// @param address what all paths follow
  /// @throws MoveException.Misuse if it is none
  public static Endpoint ofSource(String address, Map<String, String> environment) {
    return new Endpoint(
        address(address),
        Authorization.ofSource(environment),
        Trust.ofSource(environment),
        "Set SKEP_SOURCE_USERNAME and SKEP_SOURCE_PASSWORD; SKEP_SOURCE_CLIENT_ID, SKEP_SOURCE_CLIENT_SECRET and SKEP_SOURCE_TOKEN_URL; or SKEP_SOURCE_TOKEN",
        Patience.USUAL);
  }

  /// Without slashes at its end, and with `http://` if it has no scheme.
  ///
  /// @throws MoveException.Misuse if it is no address, or has a password
  public static URI address(String text) {
    if (text.contains("@"))
      throw new MoveException.Misuse(
          "Expected an address without credentials, but it has some. Set SKEP_SOURCE_USERNAME and SKEP_SOURCE_PASSWORD");
    try {
      URI uri = URI.create((text.contains("://") ? text : "http://" + text).replaceAll("/+$", ""));
      String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
      if (uri.getHost() != null && (scheme.equals("http") || scheme.equals("https"))) return uri;
    } catch (IllegalArgumentException _) {
      // Told below.
    }
    throw new MoveException.Misuse(
        "Expected an address such as http://old:8080, but got '%s'".formatted(text));
  }

  /// A text as one segment of a path, or one value of a query.
  public static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  public URI base() {
    return base;
  }

  /// The JSON at a path.
  ///
  /// @param path begins with a slash, and may have a query
  public JsonNode get(String path) {
    return send("GET", path, null);
  }

  /// As [#get], but `null` for a 404.
  public @Nullable JsonNode find(String path) {
    try {
      return get(path);
    } catch (Refusal e) {
      if (e.status() == 404) return null;
      throw e;
    }
  }

  public JsonNode post(String path, JsonNode body) {
    return send("POST", path, body);
  }

  /// Sends JSON, or nothing for `null`.
  ///
  /// @return a missing node if the answer is empty
  public JsonNode send(String method, String path, @Nullable JsonNode body) {
    if (body == null) return json(exchange(method, path, JSON, null, BodyPublishers.noBody()));
    try {
      return send(method, path, JSON, Json.MAPPER.writeValueAsBytes(body));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public JsonNode send(String method, String path, String contentType, byte[] body) {
    return send(method, path, contentType, BodyPublishers.ofByteArray(body));
  }

  /// Sends a body that need not be in memory.
  ///
  /// @param body can be subscribed to several times
  public JsonNode send(String method, String path, String contentType, BodyPublisher body) {
    return json(exchange(method, path, JSON, contentType, body));
  }

  /// What is at a path, whatever its type.
  public byte[] bytes(String path) {
    return exchange("GET", path, "*/*", null, BodyPublishers.noBody()).body();
  }

  @Override
  public void close() {
    client.shutdownNow();
  }

  private HttpResponse<byte[]> exchange(
      String method, String path, String accept, @Nullable String type, BodyPublisher body) {
    var request = HttpRequest.newBuilder(URI.create(base + path)).method(method, body);
    request.header("Accept", accept.equals(JSON) ? JSON + ", application/problem+json" : accept);
    if (type != null) request.header("Content-Type", type);
    boolean isRenewed = false;
    long waitedMs = 0;
    for (long pauseMs = 20; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
      String sent = header;
      if (sent != null) sign(request, sent);
      long beganAt = System.nanoTime();
      MoveException failure;
      try {
        HttpResponse<byte[]> response = once(request.build());
        hasAnswered = true;
        int status = response.statusCode();
        if (status < 300) return response;
        if (status == 401 && !isRenewed && renew(sent)) {
          isRenewed = true;
          continue;
        }
        var refusal = new Refusal(method + " " + base + path, status, problem(response.body()));
        if (status == 401)
          throw new MoveException.Unavailable(
              "Expected %s to take the credentials, but %s. %s"
                  .formatted(base, sent == null ? "there are none" : "it does not", hint),
              refusal);
        if (!PASSING.contains(status)) throw refusal;
        failure = new MoveException.Unavailable(String.valueOf(refusal.getMessage()), refusal);
      } catch (IOException e) {
        failure = unreachable(e);
        if (!hasAnswered) throw failure;
      }
      waitedMs += TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganAt) + pauseMs;
      if (waitedMs > patience.retries().toMillis()) throw failure;
      pause(pauseMs);
    }
  }

  private static void sign(HttpRequest.Builder request, String value) {
    try {
      request.setHeader("Authorization", value);
    } catch (IllegalArgumentException _) {
      // Its message would show the secret.
      throw new MoveException.Unavailable(
          "Expected credentials that fit into a header, but they have other characters", null);
    }
  }

  /// The client's own time-out ends with the head of an answer, and a body may stall too.
  private HttpResponse<byte[]> once(HttpRequest request) throws IOException {
    var answer = client.sendAsync(request, BodyHandlers.ofByteArray());
    try {
      return answer.get(patience.answer().toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) throw error;
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } catch (TimeoutException e) {
      answer.cancel(true);
      throw new IOException("no answer within %d s".formatted(patience.answer().toSeconds()), e);
    } catch (InterruptedException e) {
      answer.cancel(true);
      throw interrupted(e);
    }
  }

  /// Whether there is something else to send. Of many threads that were refused one asks.
  private synchronized boolean renew(@Nullable String refused) {
    if (!Objects.equals(header, refused)) return true;
    String other = authorization.instead(refused);
    if (other != null) header = other;
    return other != null;
  }

  private MoveException unreachable(IOException failure) {
    String reason =
        switch (failure) {
          case ConnectException _ -> "nobody answers there";
          case SSLHandshakeException _ ->
              "TLS failed: %s. SKEP_SOURCE_CA_CERTIFICATE names the certificate of a source's own authority"
                  .formatted(failure.getMessage());
          default -> "the connection failed: " + failure.getMessage();
        };
    return new MoveException.Unavailable(
        "Expected a server at %s, but %s".formatted(base, reason), failure);
  }

  private void pause(long ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private MoveException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new MoveException.Unavailable("Interrupted while waiting for " + base, cause);
  }

  private static JsonNode json(HttpResponse<byte[]> response) {
    if (response.body().length == 0) return MissingNode.getInstance();
    try {
      return Json.MAPPER.readTree(response.body());
    } catch (IOException e) {
      throw new MoveException(
          "Expected JSON from %s, but got %s"
              .formatted(
                  response.uri(),
                  response.headers().firstValue("Content-Type").orElse("something else")),
          e);
    }
  }

  private static JsonNode problem(byte[] body) {
    try {
      return Json.MAPPER.readTree(body);
    } catch (IOException _) {
      return TextNode.valueOf(
          new String(body, 0, Math.min(body.length, SHOWN_CHARACTERS), UTF_8).strip());
    }
  }
}
