package io.skep.spring.client;

import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// How to reach the gateway: the properties under `skep.client`.
///
/// @param address of the REST API, without `/v2`
/// @param tenantId null for the default tenant
/// @param requestTimeout positive
public record ClientSettings(
    URI address,
    @Nullable String username,
    @Nullable String password,
    @Nullable OAuth oauth,
    @Nullable String tenantId,
    Duration requestTimeout) {

  /// The client credentials grant of OAuth 2.
  public record OAuth(
      URI tokenUrl,
      String clientId,
      String clientSecret,
      @Nullable String audience,
      @Nullable String scope) {
    @Override
    public String toString() {
      return "OAuth[" + clientId + "]";
    }
  }

  /// @throws IllegalArgumentException if a value is invalid, or the credentials are incomplete
  public ClientSettings {
    requireHttp("address", address);
    if (oauth != null) requireHttp("oauth.token-url", oauth.tokenUrl());
    if ((username == null) != (password == null))
      throw new IllegalArgumentException(
          "Expected both skep.client.username and skep.client.password, but only one is set");
    if (username != null && oauth != null)
      throw new IllegalArgumentException(
          "Expected either skep.client.username or skep.client.oauth, but both are set");
    if (requestTimeout.toMillis() <= 0)
      throw new IllegalArgumentException(
          "Expected a positive skep.client.request-timeout, but it is " + requestTimeout);
  }

  /// Returns settings without credentials, with a request timeout of 10 seconds.
  public static ClientSettings of(URI address) {
    return new ClientSettings(address, null, null, null, null, Duration.ofSeconds(10));
  }

  private static void requireHttp(String property, URI url) {
    boolean isHttp = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
    if (!isHttp || url.getRawAuthority() == null)
      throw new IllegalArgumentException(
          "Expected skep.client.%s to start with http:// or https://, but it is '%s'"
              .formatted(property, url));
  }

  @Override
  public String toString() {
    return "ClientSettings[" + address + "]";
  }
}
