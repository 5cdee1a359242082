package io.skep.adapter.connector.http;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Where connectors may call, how, and within which limits.
///
/// @param allowedHosts empty if nothing may be called
/// @param maxBodyBytes of a body that is held in memory, sent or received
/// @param maxDuration of a call with its redirects, until the last byte of the answer
/// @param httpProxy for `http:` addresses; `null` for none
/// @param httpsProxy likewise for `https:`
/// @param nonProxyHosts are called directly; `*` stands for any characters
public record HttpSettings(
    List<AllowedHost> allowedHosts,
    int maxBodyBytes,
    Duration maxDuration,
    @Nullable Proxy httpProxy,
    @Nullable Proxy httpsProxy,
    List<String> nonProxyHosts) {
  public static final String ALLOWED_HOSTS_KEY = "skep.connectors.http.allowedHosts";
  public static final String MAX_BODY_KEY = "skep.connectors.http.maxBodySize";
  public static final String MAX_DURATION_KEY = "skep.connectors.http.maxDuration";

  /// A proxy that calls go through.
  ///
  /// @param scheme `http` or `https`, by which the proxy itself is reached
  /// @param user empty if the proxy asks for none
  public record Proxy(String scheme, String host, int port, String user, String password) {
    @Override
    public String toString() {
      return scheme + "://" + host + ":" + port;
    }
  }
}
