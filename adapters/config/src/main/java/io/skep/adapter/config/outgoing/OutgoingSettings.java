package io.skep.adapter.config.outgoing;

import io.skep.port.out.OutgoingProxy.Server;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// How calls to hosts outside the cluster are connected.
///
/// @param proxies `null` if no proxy is configured, so that each client keeps its own default
/// @param authorities are trusted in addition to the JVM's; empty for none
public record OutgoingSettings(@Nullable Proxies proxies, List<X509Certificate> authorities) {
  /// The proxies.
  ///
  /// @param http for `http:` addresses; `null` if they are called directly
  /// @param https likewise for `https:`
  /// @param checksAddresses whether the proxy refuses addresses that are not public
  public record Proxies(
      @Nullable Server http, @Nullable Server https, NoProxy noProxy, boolean checksAddresses) {}
}
