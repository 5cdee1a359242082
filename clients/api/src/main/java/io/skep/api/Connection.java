package io.skep.api;

import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/// Sends requests with credentials to one server, for any number of threads. It follows no
/// redirects, so credentials go to one address only. [Endpoint] adds retries.
public final class Connection implements AutoCloseable {
  /// These routes take a compressed body, whose content may exceed the size limit of a request.
  private static final Pattern TAKES_GZIP =
      Pattern.compile(".*/v2/(deployments|releases|conversions)(\\?.*)?");

  private static final int COMPRESSED_FROM_BYTES = 1 << 20;

  private final URI base;
  private final Credentials credentials;
  private final Duration timeout;
  private final HttpClient client;
  private volatile @Nullable String authorization;

  /// Reads the current credentials, and connects with the first request.
  ///
  /// @param base what all paths follow, without a slash at its end
  /// @param tls `null` to trust what the JVM trusts
  /// @param timeout how long one request may take, with the body of its response
  public Connection(
      URI base,
      Credentials credentials,
      @Nullable SSLContext tls,
      Duration connectTimeout,
      Duration timeout) {
    this.base = base;
    this.credentials = credentials;
    this.timeout = timeout;
    authorization = credentials.current();
    var builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectTimeout);
    if (tls != null) builder.sslContext(tls);
    // The default context reads all of the JVM's certificates, which takes longer than a request.
    else if (!"https".equalsIgnoreCase(base.getScheme()))
      builder.sslContext(emptyContext()).sslParameters(new SSLParameters());
    client = builder.build();
  }

  /// Parses an HTTP address, drops slashes at its end, and adds `http://` if it has no scheme.
  ///
  /// @param example of a valid address, for the message
  /// @throws ClientException.Misuse if it is invalid
  public static URI address(String text, String example) {
    try {
      URI uri = URI.create((text.contains("://") ? text : "http://" + text).replaceAll("/+$", ""));
      String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
      if (uri.getHost() != null && (scheme.equals("http") || scheme.equals("https"))) return uri;
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw new ClientException.Misuse(
        "'%s' is not an address. Use one such as %s".formatted(text, example));
  }

  public URI base() {
    return base;
  }

  /// Returns the response, whatever its status. A request that is refused with 401 has not run, so
  /// it is sent once more if the credentials can be renewed.
  ///
  /// @throws IOException if the connection fails or times out
  /// @throws ClientException.Unavailable if the credentials cannot be obtained or sent
  public Response send(Request request) throws IOException, InterruptedException {
    return send(request, timeout);
  }

  /// The same with another timeout than that of the connection.
  public Response send(Request request, Duration limit) throws IOException, InterruptedException {
    boolean isCompressed =
        request.body().length >= COMPRESSED_FROM_BYTES
            && TAKES_GZIP.matcher(base + request.path()).matches();
    return sendAuthorized(isCompressed ? request.compressed() : request, limit);
  }

  private Response sendAuthorized(Request request, Duration limit)
      throws IOException, InterruptedException {
    String sent = authorization;
    Response response = send(request, sent, limit);
    return response.status() == 401 && renew(sent) ? send(request, authorization, limit) : response;
  }

  private Response send(Request request, @Nullable String header, Duration limit)
      throws IOException, InterruptedException {
    URI uri = URI.create(base + request.path());
    // The audit log uses this name to distinguish a person's job completions from a worker's.
    var builder = HttpRequest.newBuilder(uri).header("User-Agent", "skep-cli");
    byte[] body = request.body();
    builder.method(
        request.method(),
        body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
    request.headers().forEach(builder::setHeader);
    if (ProxySelector.getDefault() instanceof ProxyCredentials proxy) {
      String forProxy = proxy.authorization(uri);
      if (forProxy != null) builder.header("Proxy-Authorization", forProxy);
    }
    try {
      if (header != null) builder.header("Authorization", header);
    } catch (IllegalArgumentException e) {
      // Its message would show the secret.
      throw new ClientException.Unavailable(
          "Expected credentials that are valid in an HTTP header, but they contain invalid characters",
          null);
    }
    return await(
        builder.build(),
        limit,
        (head, content) ->
            new Response(
                request.method(),
                uri,
                request.headers().containsKey("Authorization") || header != null,
                head.statusCode(),
                head.headers().firstValue("Content-Type").orElse(""),
                head.headers().firstValue("Retry-After").isPresent(),
                content));
  }

  /// The client's own timeout ends with the headers of a response, but the body may stall too.
  private Response await(
      HttpRequest request,
      Duration limit,
      BiFunction<HttpResponse.ResponseInfo, byte[], Response> reader)
      throws IOException, InterruptedException {
    // The future of sendAsync completes in the common pool, which an application can keep busy.
    var answer = new CompletableFuture<Response>();
    var response =
        client.sendAsync(
            request,
            head ->
                HttpResponse.BodySubscribers.mapping(
                    HttpResponse.BodySubscribers.ofByteArray(),
                    content -> answer.complete(reader.apply(head, content))));
    try {
      return (Response)
          CompletableFuture.anyOf(answer, response.thenCompose(done -> answer))
              .get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) throw error;
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } catch (TimeoutException e) {
      response.cancel(true);
      throw new IOException("no answer within %d s".formatted(limit.toSeconds()), e);
    } catch (InterruptedException e) {
      response.cancel(true);
      throw e;
    }
  }

  /// Whether there is another header to send. Of many threads that were refused, one renews.
  private synchronized boolean renew(@Nullable String refused) {
    if (!Objects.equals(authorization, refused)) return true;
    String renewed = credentials.renew(refused);
    if (renewed != null) authorization = renewed;
    return renewed != null;
  }

  /// Without this call, the JVM waits 300 ms for the client's thread when it exits.
  @Override
  public void close() {
    // Before Java 21, a client cannot be closed. Its thread ends when the client is no longer
    // referenced.
    if (Runtime.version().feature() < 21) return;
    try {
      HttpClient.class.getMethod("shutdownNow").invoke(client);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Expected HttpClient.shutdownNow, which Java 21 has", e);
    }
  }

  private static SSLContext emptyContext() {
    try {
      return SSLContext.getInstance("TLS");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected TLS, which every JVM has", e);
    }
  }
}
