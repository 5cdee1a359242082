package io.skep.adapter.connector.http;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.http.HttpSettings.Proxy;
import io.skep.adapter.connector.http.NoResponseException.Stage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.HttpRoute;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.ChainElement;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.net.URIAuthority;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/// The one way by which connectors reach other hosts. It connects only to addresses that the
/// [HostGuard] gave for this very connection, and keeps no cookies. Thread-safe; calls wait.
public final class GuardedHttp implements AutoCloseable {
  /// The code of the error for a host that is unknown, too slow, or refuses or breaks the
  /// connection. Models know it from Camunda's REST connector.
  public static final String NO_ANSWER = "408";

  /// The code of the error for a response whose status has arrived, but whose body cannot be used.
  public static final String UNREADABLE = "UNREADABLE_RESPONSE";

  /// The code of the error for a body over the limit.
  public static final String TOO_LARGE = "BODY_TOO_LARGE";

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int MOST_CONNECTIONS = 1_024;
  private static final int MOST_HEADERS = 200;
  private static final int LONGEST_HEADER_BYTES = 32 << 10;

  private final HttpSettings settings;
  private final HostGuard guard;
  private final Proxies proxies;
  private final CloseableHttpClient shared;
  private final ScheduledThreadPoolExecutor deadlines =
      new ScheduledThreadPoolExecutor(1, Thread.ofVirtual().name("connector-deadlines").factory());

  /// Makes something of a response, whose body can be read until it returns.
  @FunctionalInterface
  public interface Reader<T> {
    T read(ClassicHttpResponse response) throws IOException;
  }

  /// Is notified of each response of a call, including redirects, before its body is read.
  @FunctionalInterface
  public interface Observer {
    /// Receives the status and headers of a response.
    ///
    /// @param isForwarded whether it is a redirect that passes the same request on to another
    ///   address, so that no server has processed the request yet
    void onResponse(ClassicHttpResponse response, boolean isForwarded);
  }

  public GuardedHttp(HttpSettings settings, MemberPorts members, Resolver resolver) {
    this.settings = settings;
    guard = new HostGuard(settings.allowedHosts(), members, resolver);
    proxies = new Proxies(settings);
    shared = client(null);
    deadlines.setRemoveOnCancelPolicy(true);
  }

  public HttpSettings settings() {
    return settings;
  }

  /// A client with the same limits that reaches only the host and port of one address, whether or
  /// not that is an allowed host. No process may influence the address. The caller closes it.
  ///
  /// @param address an http or https URL with a host
  /// @param isDirect whether it uses no proxy
  public GuardedHttp onlyFor(URI address, boolean isDirect) {
    var only =
        new HttpSettings(
            List.of(AllowedHost.parse(address.getHost() + ":" + hostOf(address).getPort())),
            settings.maxBodyBytes(),
            settings.maxDuration(),
            settings.httpProxy(),
            settings.httpsProxy(),
            isDirect ? List.of("*") : settings.nonProxyHosts());
    return new GuardedHttp(only, guard.members(), guard.resolver());
  }

  /// The guard, for a [GuardedConnection].
  public HostGuard guard() {
    return guard;
  }

  /// The body at an address, such as a set of keys. Follows redirects.
  ///
  /// @throws ConnectorException as [#send] does, and unless the status is 200
  public byte[] get(URI uri, int maxBytes) {
    return send(
        new Call("GET", uri, List.of(), null, PATIENCE, PATIENCE, true, null),
        response -> {
          if (response.getCode() == 200) return body(response, maxBytes);
          throw new ConnectorException(
              String.valueOf(response.getCode()),
              "Expected status 200 from '%s', but got %d"
                  .formatted(uri.getHost(), response.getCode()));
        });
  }

  /// All of a body; empty if there is none.
  ///
  /// @throws ConnectorException with [#TOO_LARGE] if it has more bytes, once it is unpacked
  public static byte[] body(ClassicHttpResponse response, int maxBytes) throws IOException {
    byte[] body = content(response).readNBytes(maxBytes + 1);
    if (body.length <= maxBytes) return body;
    throw new ConnectorException(
        TOO_LARGE, "Expected a response of at most %d bytes, but it has more".formatted(maxBytes));
  }

  /// The body as a stream, which the reader leaves open: closing it would read all the rest.
  public static InputStream content(ClassicHttpResponse response) throws IOException {
    HttpEntity entity = response.getEntity();
    return entity == null ? InputStream.nullInputStream() : entity.getContent();
  }

  /// Makes a call, and sends nothing a second time by itself.
  ///
  /// @throws ConnectorException with [HostGuard#REFUSED], [#NO_ANSWER] or [#UNREADABLE], or from
  ///   the reader; its message has the host, and no other part of the address
  public <T> T send(Call first, Reader<T> reader) {
    return send(first, (_, _) -> {}, reader);
  }

  /// The same, and reports each response as soon as its status has arrived.
  public <T> T send(Call first, Observer observer, Reader<T> reader) {
    long endNanos = System.nanoTime() + settings.maxDuration().toNanos();
    Call call = first;
    for (int redirects = 0; ; redirects++) {
      HttpHost target = hostOf(call.uri());
      var request = request(call);
      CloseableHttpClient own = call.tls() == null ? null : client(call.tls());
      ScheduledFuture<?> deadline =
          deadlines.schedule(request::cancel, endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      CallSpans.Span span =
          CallSpans.begin(
              call.method(), target.getSchemeName(), target.getHostName(), target.getPort());
      span.propagate(request);
      ClassicHttpResponse response = null;
      var context = HttpClientContext.create();
      try {
        response = execute(own == null ? shared : own, target, request, context);
        span.responded(response.getCode());
        Call next = null;
        try {
          next = call.followsRedirects() ? Redirects.next(call, response, redirects) : null;
        } finally {
          observer.onResponse(response, next != null && next.method().equals(call.method()));
        }
        if (next == null) return reader.read(response);
        Redirects.awaitRetryAfter(response);
        call = next;
      } catch (IOException e) {
        throw span.failed(failure(target, context, response != null, e, endNanos));
      } catch (UncheckedIOException e) {
        throw span.failed(failure(target, context, response != null, e.getCause(), endNanos));
      } catch (IllegalStateException e) {
        // The library reports some cancelled calls with this exception.
        if (!request.isCancelled()) throw span.failed(e);
        throw span.failed(failure(target, context, response != null, e, endNanos));
      } catch (RuntimeException e) {
        throw span.failed(e);
      } finally {
        span.close();
        deadline.cancel(false);
        // A connection whose response was read to its end is back in the pool by now.
        request.cancel();
        if (own != null) own.close(CloseMode.IMMEDIATE);
      }
    }
  }

  private ClassicHttpResponse execute(
      CloseableHttpClient client,
      HttpHost target,
      HttpUriRequestBase request,
      HttpClientContext context)
      throws IOException {
    prepare(context, target);
    proxies.prepare(request, target);
    ClassicHttpResponse response;
    try {
      response = client.executeOpen(target, request, context);
    } catch (IOException e) {
      response = ResponseHeads.recover(context, e);
    }
    proxies.requireAnswerOfTarget(
        target, response.getCode(), ResponseHeads.hasBegunToSend(context));
    return response;
  }

  /// The scheme, host and port of an address, the last also if it is the default.
  ///
  /// @throws InputException if it is no address for HTTP; the message does not quote it
  public static HttpHost hostOf(URI uri) {
    String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
    if (!scheme.equals("http") && !scheme.equals("https"))
      throw new InputException("Expected an address that begins with http:// or https://");
    try {
      // Unlike the JDK it takes names with an underscore, as those of containers are.
      var authority = URIAuthority.create(uri.getRawAuthority());
      if (authority != null && !authority.getHostName().isEmpty()) {
        int port = authority.getPort() > 0 ? authority.getPort() : scheme.equals("http") ? 80 : 443;
        return new HttpHost(scheme, authority.getHostName(), port);
      }
    } catch (URISyntaxException | IllegalArgumentException _) {
      // Reported below, without the address, which may contain a password.
    }
    throw new InputException("Expected an address with a host, and a port of at most 65535");
  }

  @SuppressWarnings("deprecation") // Its successor has one timeout for all calls to a host.
  private static HttpUriRequestBase request(Call call) {
    var request = new HttpUriRequestBase(call.method(), call.uri());
    call.headers().forEach(request::addHeader);
    request.setEntity(call.body());
    request.setConfig(
        RequestConfig.custom()
            .setConnectTimeout(Timeout.of(call.connectTimeout()))
            .setResponseTimeout(Timeout.of(call.readTimeout()))
            .setProtocolUpgradeEnabled(false)
            .setHardCancellationEnabled(true)
            .build());
    return request;
  }

  private void prepare(HttpClientContext context, HttpHost target) throws UnknownHostException {
    Proxy proxy = proxies.of(target);
    try {
      // Also for a connection that is open already, and for a host that only the proxy connects to.
      guard.addresses(target.getHostName(), target.getPort());
    } catch (UnknownHostException e) {
      // Behind a proxy, names outside often have no address.
      if (proxy == null) throw e;
      guard.requireUnresolved(
          target.getHostName(), target.getPort(), proxies.checksAddresses(target));
    }
    if (proxy != null) context.setCredentialsProvider(Proxies.credentials(proxy));
  }

  private ConnectorException failure(
      HttpHost target,
      HttpClientContext context,
      boolean hasStatus,
      @Nullable Exception e,
      long endNanos) {
    String text = describe(target.toHostString(), hasStatus, e, endNanos);
    if (hasStatus) return new ConnectorException(UNREADABLE, text);
    if (ResponseHeads.hasBegunToSend(context)) return new NoResponseException(Stage.SENT, text);
    return new NoResponseException(Stage.beforeSending(e), text);
  }

  private String describe(String host, boolean hasStatus, @Nullable Exception e, long endNanos) {
    if (System.nanoTime() - endNanos >= 0) {
      return "Expected the call to '%s' to end within %d ms (%s), but it did not"
          .formatted(host, settings.maxDuration().toMillis(), HttpSettings.MAX_DURATION_KEY);
    }
    String reason =
        e instanceof UnknownHostException
            ? "its name has no address"
            : e == null || e.getMessage() == null ? "the connection broke" : e.getMessage();
    return "Expected %s from '%s', but: %s"
        .formatted(hasStatus ? "a complete, readable response" : "an answer", host, reason);
  }

  private CloseableHttpClient client(@Nullable SSLContext tls) {
    var limits =
        Http1Config.custom()
            .setMaxHeaderCount(MOST_HEADERS)
            .setMaxLineLength(LONGEST_HEADER_BYTES)
            .build();
    var connections =
        PoolingHttpClientConnectionManagerBuilder.create()
            .setDnsResolver(new CheckedAddresses())
            .setConnectionFactory(
                ManagedHttpClientConnectionFactory.builder()
                    .http1Config(limits)
                    .responseParserFactory(
                        new DefaultHttpResponseParserFactory(limits, null, new ResponseHeads()))
                    .build())
            .setTlsSocketStrategy(
                tls == null
                    ? DefaultClientTlsStrategy.createDefault()
                    : new DefaultClientTlsStrategy(tls))
            .setDefaultConnectionConfig(
                ConnectionConfig.custom()
                    .setValidateAfterInactivity(TimeValue.ZERO_MILLISECONDS)
                    .setIdleTimeout(Timeout.ofSeconds(30))
                    .setTimeToLive(TimeValue.ofMinutes(1))
                    .build())
            .setMaxConnTotal(MOST_CONNECTIONS)
            .setMaxConnPerRoute(MOST_CONNECTIONS)
            .build();
    var client =
        HttpClients.custom()
            .setConnectionManager(connections)
            .setRoutePlanner((target, _) -> route(target))
            .addExecInterceptorBefore(
                ChainElement.MAIN_TRANSPORT.name(), "heads", ResponseHeads::watch)
            // By default, a server that asks for credentials gets those of the JVM.
            .setDefaultCredentialsProvider((_, _) -> null)
            .setUserAgent("Skep")
            .disableRedirectHandling()
            .disableAutomaticRetries()
            .disableCookieManagement()
            .disableAuthCaching();
    if (tls == null) client.evictExpiredConnections();
    return client.build();
  }

  private HttpRoute route(HttpHost target) {
    Proxy proxy = proxies.of(target);
    boolean isSecure = target.getSchemeName().equals("https");
    return proxy == null
        ? new HttpRoute(target, null, isSecure)
        : new HttpRoute(target, null, Proxies.hostOf(proxy), isSecure);
  }

  private final class CheckedAddresses extends SystemDefaultDnsResolver {
    @Override
    public List<InetSocketAddress> resolve(String host, int port) throws UnknownHostException {
      List<InetAddress> addresses =
          proxies.isProxy(host, port)
              ? guard.resolver().resolve(host)
              : guard.addresses(host, port);
      return addresses.stream().map(address -> new InetSocketAddress(address, port)).toList();
    }

    @Override
    public InetAddress[] resolve(String host) {
      throw new IllegalStateException("Expected to be asked for a host with its port");
    }
  }

  /// Breaks the connections of the calls that are under way.
  @Override
  public void close() {
    shared.close(CloseMode.IMMEDIATE);
    deadlines.shutdownNow();
  }
}
