package io.skep.mover.http;

import io.skep.api.ClientCredentials;
import io.skep.api.ClientException;
import io.skep.api.Connection;
import io.skep.api.Credentials;
import io.skep.api.Endpoint;
import io.skep.api.Refusal;
import io.skep.api.Trust;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Opens a source's API with the environment variables that have the prefix `SKEP_SOURCE_`. The
/// credentials for the cluster that is moved into are never sent to a source.
public final class SourceEndpoint {
  private SourceEndpoint() {}

  /// Uses the first of: `AUTHORIZATION` (the whole header), `TOKEN`, `USERNAME` with `PASSWORD`,
  /// `CLIENT_ID` with `CLIENT_SECRET` and `TOKEN_URL`. Trusts `CA_CERTIFICATE`.
  ///
  /// @param address what all paths follow
  /// @throws ClientException.Misuse if the address or a variable is invalid
  public static Endpoint open(String address, Map<String, String> environment) {
    return new Endpoint(
        address(address),
        credentials(environment),
        trust(environment),
        "Set SKEP_SOURCE_USERNAME and SKEP_SOURCE_PASSWORD; SKEP_SOURCE_CLIENT_ID, SKEP_SOURCE_CLIENT_SECRET and SKEP_SOURCE_TOKEN_URL; or SKEP_SOURCE_TOKEN");
  }

  /// Parses an address as [Connection#address] does.
  ///
  /// @throws ClientException.Misuse if it is invalid or has a password
  public static URI address(String text) {
    if (text.contains("@"))
      throw new ClientException.Misuse(
          "Use an address without credentials. Set SKEP_SOURCE_USERNAME and SKEP_SOURCE_PASSWORD");
    return Connection.address(text, "http://old:8080");
  }

  private static Trust trust(Map<String, String> environment) {
    return new Trust(variable(environment, "CA_CERTIFICATE"), "SKEP_SOURCE_CA_CERTIFICATE");
  }

  /// Empty if it is not set.
  private static String variable(Map<String, String> environment, String name) {
    return environment.getOrDefault("SKEP_SOURCE_" + name, "").strip();
  }

  private static Credentials credentials(Map<String, String> environment) {
    String whole = variable(environment, "AUTHORIZATION");
    if (!whole.isEmpty()) return () -> whole;
    String token = variable(environment, "TOKEN");
    if (!token.isEmpty()) return () -> "Bearer " + token;
    String user = variable(environment, "USERNAME");
    if (!user.isEmpty())
      return () -> Credentials.basic(user, environment.getOrDefault("SKEP_SOURCE_PASSWORD", ""));
    var client = ClientCredentials.of(name -> variable(environment, name));
    if (client.id().isEmpty()) return Credentials.NONE;
    String url = variable(environment, "TOKEN_URL");
    if (client.secret().isEmpty() || url.isEmpty())
      throw new ClientException.Misuse(
          "Set both SKEP_SOURCE_CLIENT_SECRET and SKEP_SOURCE_TOKEN_URL to use SKEP_SOURCE_CLIENT_ID");
    return new ClientTokens(client, address(url), environment);
  }

  /// Fetches a token at the start, and whenever one is refused.
  private record ClientTokens(ClientCredentials client, URI url, Map<String, String> environment)
      implements Credentials {
    @Override
    public String current() {
      String hint = "Check SKEP_SOURCE_CLIENT_ID and SKEP_SOURCE_CLIENT_SECRET";
      try (var provider = new Endpoint(url, NONE, trust(environment), hint)) {
        String token =
            client
                .requestToken(
                    provider::send, e -> e instanceof Refusal || e.getCause() instanceof Refusal)
                .path("access_token")
                .asText("");
        if (!token.isEmpty()) return "Bearer " + token;
        throw new ClientException.Unavailable(
            "Expected an access_token from %s, but its answer has none".formatted(url), null);
      } catch (Refusal e) {
        throw new ClientException.Unavailable(
            "Expected a token from %s, but: %s".formatted(url, e.detail()), e);
      }
    }

    @Override
    public String renew(@Nullable String refused) {
      return current();
    }

    /// Without the environment, which has secrets.
    @Override
    public String toString() {
      return client.id();
    }
  }
}
