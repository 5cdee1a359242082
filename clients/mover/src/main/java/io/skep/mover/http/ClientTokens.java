package io.skep.mover.http;

import static io.skep.mover.http.Authorization.variable;
import static io.skep.mover.http.Endpoint.encoded;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.mover.source.MoveException;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Tokens for a client with a secret (RFC 6749, 4.4). A new one is fetched when one is refused.
final class ClientTokens implements Authorization {
  private static final String FORM = "application/x-www-form-urlencoded";

  private final Map<String, String> environment;
  private final String id;
  private final String secret;
  private final URI url;

  ClientTokens(Map<String, String> environment) {
    this.environment = environment;
    id = variable(environment, "CLIENT_ID");
    secret = variable(environment, "CLIENT_SECRET");
    String address = variable(environment, "TOKEN_URL");
    if (secret.isEmpty() || address.isEmpty())
      throw new MoveException.Misuse(
          "Expected SKEP_SOURCE_CLIENT_SECRET and SKEP_SOURCE_TOKEN_URL beside SKEP_SOURCE_CLIENT_ID, but one is not set");
    url = Endpoint.address(address);
  }

  @Override
  public String atHand() {
    var form = new StringBuilder("grant_type=client_credentials");
    for (String name : new String[] {"AUDIENCE", "SCOPE", "RESOURCE"}) {
      String value = variable(environment, "TOKEN_" + name);
      if (!value.isEmpty())
        form.append('&').append(name.toLowerCase(Locale.ROOT)).append('=').append(encoded(value));
    }
    try {
      return ask(form + "&client_id=" + encoded(id) + "&client_secret=" + encoded(secret), null);
    } catch (MoveException first) {
      // Providers have to take the secret in the header, and most take it in the form.
      if (!(first instanceof Refusal || first.getCause() instanceof Refusal)) throw first;
      try {
        return ask(form.toString(), Authorization.basic(encoded(id), encoded(secret)));
      } catch (Refusal e) {
        throw new MoveException.Unavailable(
            "Expected a token from %s, but: %s".formatted(url, e.detail()), e);
      }
    }
  }

  @Override
  public String instead(@Nullable String refused) {
    return atHand();
  }

  private String ask(String form, @Nullable String header) {
    try (var provider =
        new Endpoint(
            url,
            () -> header,
            Trust.ofSource(environment),
            "Check SKEP_SOURCE_CLIENT_ID and SKEP_SOURCE_CLIENT_SECRET",
            Endpoint.Patience.USUAL)) {
      String token =
          provider.send("POST", "", FORM, form.getBytes(UTF_8)).path("access_token").asText("");
      if (token.isEmpty())
        throw new MoveException.Unavailable(
            "Expected an access_token from %s, but its answer has none".formatted(url), null);
      return "Bearer " + token;
    }
  }
}
