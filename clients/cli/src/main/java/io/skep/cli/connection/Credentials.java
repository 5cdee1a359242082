package io.skep.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Says who asks one server, as values of the header `Authorization`.
public interface Credentials {
  /// What is at hand without asking a provider; `null` if nothing is.
  @Nullable String atHand();

  /// What to try after the server has answered 401; `null` if there is nothing else. So a provider
  /// is asked only for a server that wants to know.
  ///
  /// @param refused `null` if nothing was sent
  default @Nullable String instead(@Nullable String refused) {
    return null;
  }

  /// The first of: a token, a password, a client's secret, what `skep login` has saved.
  static Credentials of(Map<String, String> variables, URI server) {
    String header = header(variables);
    if (header != null) return () -> header;
    var file = new TokenFile(variables);
    ClientCredentials client = ClientCredentials.of(variables, server, file);
    return client != null ? client : new SavedLogin(server, file);
  }

  /// `null` unless the environment has a token or a password.
  static @Nullable String header(Map<String, String> variables) {
    String token = variables.get("SKEP_TOKEN");
    if (token != null && !token.isBlank()) return "Bearer " + token.strip();
    String user = variables.get("CAMUNDA_BASIC_AUTH_USERNAME");
    if (user == null || user.isBlank()) return null;
    String both = user + ":" + variables.getOrDefault("CAMUNDA_BASIC_AUTH_PASSWORD", "");
    return "Basic " + Base64.getEncoder().encodeToString(both.getBytes(UTF_8));
  }
}
