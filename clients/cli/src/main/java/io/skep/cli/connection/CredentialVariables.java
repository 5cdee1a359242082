package io.skep.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.ClientCredentials;
import io.skep.api.Credentials;
import io.skep.cli.connection.IdentityProvider.Denial;
import io.skep.cli.output.Problem;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads credentials from the environment variables that Camunda's clients read.
public final class CredentialVariables {
  private CredentialVariables() {}

  /// The first of: a token, a password, a client's secret, what `skep login` has saved. An identity
  /// provider is called only after the server has responded with 401.
  public static Credentials of(Map<String, String> variables, URI server) {
    String header = header(variables);
    if (header != null) return () -> header;
    var file = new TokenFile(variables);
    var client = ClientCredentials.of(name -> value(variables, name));
    String url = value(variables, "AUTHORIZATION_SERVER_URL");
    if (url.isEmpty()) url = value(variables, "OAUTH_URL");
    if (client.id().isEmpty() || client.secret().isEmpty() || url.isEmpty())
      return new SavedLogin(server, file);
    String name =
        String.join(
            " ",
            server.toString(),
            client.id(),
            url,
            client.audience(),
            client.scope(),
            client.resource());
    return new ClientTokens(client, url, name.strip(), file);
  }

  /// The `Authorization` header for a token or a password; `null` if neither is set.
  public static @Nullable String header(Map<String, String> variables) {
    String token = variables.get("SKEP_TOKEN");
    if (token != null && !token.isBlank()) return "Bearer " + token.strip();
    String user = variables.get("CAMUNDA_BASIC_AUTH_USERNAME");
    if (user == null || user.isBlank()) return null;
    return Credentials.basic(user, variables.getOrDefault("CAMUNDA_BASIC_AUTH_PASSWORD", ""));
  }

  /// The variable with the prefix `CAMUNDA_`, else `ZEEBE_`; empty if neither is set.
  public static String value(Map<String, String> variables, String name) {
    String value = variables.getOrDefault("CAMUNDA_" + name, "");
    return (value.isBlank() ? variables.getOrDefault("ZEEBE_" + name, "") : value).strip();
  }

  /// A client's tokens, saved in the file under a name. The provider's address comes from the
  /// environment alone, so no server can say where the secret goes.
  private record ClientTokens(ClientCredentials client, String url, String name, TokenFile file)
      implements Credentials {
    @Override
    public @Nullable String current() {
      Tokens kept = file.find(name);
      return kept == null ? null : kept.freshHeader();
    }

    @Override
    public String renew(@Nullable String refused) {
      JsonNode response =
          client.requestToken(
              request -> IdentityProvider.send(url, request),
              failure ->
                  failure instanceof Denial denial && denial.code().equals("invalid_client"));
      Tokens tokens = Tokens.none(client.id(), url, "").with(response);
      try {
        file.update(name, _ -> tokens);
      } catch (Problem _) {
        // Without a home to write to, as in a container, each command asks.
      }
      return tokens.header();
    }
  }
}
