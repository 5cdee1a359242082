package io.skep.adapter.connector.http;

import io.skep.adapter.connector.http.HttpSettings.Proxy;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.auth.CredentialsProvider;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.impl.auth.BasicCredentialsProvider;
import org.apache.hc.core5.http.HttpHost;
import org.jspecify.annotations.Nullable;

/// Which proxy a call goes through.
final class Proxies {
  private final HttpSettings settings;
  private final List<Pattern> direct;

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
    return target.getSchemeName().equals("https") ? settings.httpsProxy() : settings.httpProxy();
  }

  boolean isProxy(String host, int port) {
    return isAt(settings.httpProxy(), host, port) || isAt(settings.httpsProxy(), host, port);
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
