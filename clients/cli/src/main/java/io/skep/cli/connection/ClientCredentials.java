package io.skep.cli.connection;

import static io.skep.cli.connection.IdentityProvider.encoded;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.connection.IdentityProvider.Denial;
import io.skep.cli.output.Problem;
import java.net.URI;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Tokens for a client with a secret (RFC 6749, 4.4), by the variables that Camunda's clients read.
/// The provider's address comes from there alone: no server can say where the secret goes.
///
/// @param form what is asked for
/// @param name of its tokens in the file
public record ClientCredentials(
    String id, String secret, String url, Map<String, String> form, String name, TokenFile file)
    implements Credentials {

  /// `null` unless id, secret and the provider's address are set.
  static @Nullable ClientCredentials of(Map<String, String> variables, URI server, TokenFile file) {
    String id = value(variables, "CLIENT_ID");
    String secret = value(variables, "CLIENT_SECRET");
    String url = value(variables, "AUTHORIZATION_SERVER_URL");
    if (url.isEmpty()) url = value(variables, "OAUTH_URL");
    if (id.isEmpty() || secret.isEmpty() || url.isEmpty()) return null;
    String audience = value(variables, "TOKEN_AUDIENCE");
    String scope = value(variables, "TOKEN_SCOPE");
    String resource = value(variables, "TOKEN_RESOURCE");
    var form =
        Map.of(
            "grant_type", "client_credentials",
            "audience", audience,
            "scope", scope,
            "resource", resource);
    String name = String.join(" ", server.toString(), id, url, audience, scope, resource).strip();
    return new ClientCredentials(id, secret, url, form, name, file);
  }

  /// Empty if it is not set, with either prefix.
  public static String value(Map<String, String> variables, String name) {
    String value = variables.getOrDefault("CAMUNDA_" + name, "");
    return (value.isBlank() ? variables.getOrDefault("ZEEBE_" + name, "") : value).strip();
  }

  @Override
  public @Nullable String atHand() {
    Tokens kept = file.find(name);
    return kept == null ? null : kept.freshHeader();
  }

  @Override
  public String instead(@Nullable String refused) {
    Tokens tokens = Tokens.none(id, url, "").with(ask());
    try {
      file.update(name, _ -> tokens);
    } catch (Problem _) {
      // Without a home to write to, as in a container, each command asks.
    }
    return tokens.header();
  }

  /// As Camunda's clients do, with the secret in the form; else as every provider has to take it.
  private JsonNode ask() {
    var withSecret = new HashMap<>(form);
    withSecret.putAll(Map.of("client_id", id, "client_secret", secret));
    try {
      return IdentityProvider.post(url, withSecret);
    } catch (Denial e) {
      if (!e.code().equals("invalid_client")) throw e;
      byte[] both = (encoded(id) + ":" + encoded(secret)).getBytes(UTF_8);
      return IdentityProvider.post(url, form, "Basic " + Base64.getEncoder().encodeToString(both));
    }
  }

  /// Without the secret.
  @Override
  public String toString() {
    return name;
  }
}
