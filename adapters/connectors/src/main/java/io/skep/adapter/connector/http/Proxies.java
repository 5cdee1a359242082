package io.skep.adapter.connector.http;

import io.skep.adapter.connector.http.HttpSettings.Proxy;
import io.skep.adapter.connector.http.NoResponseException.Stage;
import io.skep.port.out.OutgoingProxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.auth.CredentialsProvider;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.impl.auth.BasicCredentialsProvider;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpRequest;
import org.jspecify.annotations.Nullable;

/// Which proxy a call goes through. The connectors' own settings take precedence over the
/// [OutgoingProxy].
final class Proxies {
  private final HttpSettings settings;
  private final List<Pattern> direct;
  private final @Nullable OutgoingProxy shared = OutgoingProxy.current();

  /// The shared proxies that [#of] has returned, two at most.
  private final Set<Proxy> sharedInUse = ConcurrentHashMap.newKeySet();

  Proxies(HttpSettings settings) {
    this.settings = settings;
    direct =
        settings.nonProxyHosts().stream()
            .map(host -> Pattern.compile("(?i)" + Pattern.quote(host).replace("*", "\\E.*\\Q")))
            .toList();
  }

  /// `null` if the host is called directly.
  @Nullable Proxy of(HttpHost target) {
    if (direct.stream().anyMatch(host -> host.matcher(target.getHostName()).matches())) return null;
    Proxy own = own(target);
    if (own != null || shared == null) return own;
    var server = shared.serverFor(target.getSchemeName(), target.getHostName(), target.getPort());
    if (server == null) return null;
    var proxy = new Proxy("http", server.host(), server.port(), server.user(), server.password());
    sharedInUse.add(proxy);
    return proxy;
  }

  private @Nullable Proxy own(HttpHost target) {
    return target.getSchemeName().equals("https") ? settings.httpsProxy() : settings.httpProxy();
  }

  /// Whether the proxy of a call is relied on to refuse addresses that are not public. The
  /// connectors' own proxy always is.
  boolean checksAddresses(HttpHost target) {
    return own(target) != null || (shared != null && shared.checksAddresses());
  }

  /// Prepares a plain request for the shared proxy. It may not be repeatable, so it neither waits
  /// for a challenge, nor leaves a connection that some proxies close without notice.
  void prepare(HttpRequest request, HttpHost target) {
    if (own(target) != null || target.getSchemeName().equals("https")) return;
    Proxy proxy = of(target);
    if (proxy == null) return;
    request.setHeader(HttpHeaders.CONNECTION, "close");
    String authorization =
        new OutgoingProxy.Server(proxy.host(), proxy.port(), proxy.user(), proxy.password())
            .authorization();
    if (authorization != null) request.setHeader(HttpHeaders.PROXY_AUTHORIZATION, authorization);
  }

  /// Throws if a response is not the target's, but the proxy's refusal.
  ///
  /// @param hasBegunToSend false if the response is that to `CONNECT`
  void requireAnswerOfTarget(HttpHost target, int status, boolean hasBegunToSend) {
    Proxy proxy = of(target);
    if (proxy == null
        || (hasBegunToSend && (status != 407 || target.getSchemeName().equals("https")))) return;
    String advice =
        switch (status) {
          case 401, 407 -> ". Check the proxy's user and password";
          case 403 -> ". Allow the host and its port in the proxy";
          default -> "";
        };
    throw new NoResponseException(
        status >= 500 ? Stage.UNREACHABLE : Stage.NOT_SENT,
        "Expected the proxy %s to connect to '%s', but the proxy refused with status %d%s"
            .formatted(proxy, target.toHostString(), status, advice));
  }

  boolean isProxy(String host, int port) {
    return isAt(settings.httpProxy(), host, port)
        || isAt(settings.httpsProxy(), host, port)
        || sharedInUse.stream().anyMatch(proxy -> isAt(proxy, host, port));
  }

  private static boolean isAt(@Nullable Proxy proxy, String host, int port) {
    return proxy != null && proxy.port() == port && proxy.host().equalsIgnoreCase(host);
  }

  static HttpHost hostOf(Proxy proxy) {
    return new HttpHost(proxy.scheme(), proxy.host(), proxy.port());
  }

  static CredentialsProvider credentials(Proxy proxy) {
    var credentials = new BasicCredentialsProvider();
    if (!proxy.user().isEmpty()) {
      credentials.setCredentials(
          new AuthScope(hostOf(proxy)),
          new UsernamePasswordCredentials(proxy.user(), proxy.password().toCharArray()));
    }
    return credentials;
  }
}
