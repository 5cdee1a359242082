package io.skep.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// The client credentials flow of OAuth 2 (RFC 6749, 4.4). Empty values are not sent.
public record ClientCredentials(
    String id, String secret, String audience, String scope, String resource) {

  /// Reads `CLIENT_ID`, `CLIENT_SECRET`, `TOKEN_AUDIENCE`, `TOKEN_SCOPE` and `TOKEN_RESOURCE`.
  ///
  /// @param variable returns the value of a name, or an empty string
  public static ClientCredentials of(UnaryOperator<String> variable) {
    return new ClientCredentials(
        variable.apply("CLIENT_ID"),
        variable.apply("CLIENT_SECRET"),
        variable.apply("TOKEN_AUDIENCE"),
        variable.apply("TOKEN_SCOPE"),
        variable.apply("TOKEN_RESOURCE"));
  }

  /// Sends the secret in the form, as Camunda's clients do. If that is refused, sends it in the
  /// header, which every provider must accept.
  ///
  /// @param provider sends a request to the token endpoint, and throws if it fails
  /// @param isRefusal whether the first failure calls for the second request
  /// @return the provider's response
  public JsonNode requestToken(
      Function<Request, JsonNode> provider, Predicate<RuntimeException> isRefusal) {
    var form = new HashMap<String, String>();
    form.put("grant_type", "client_credentials");
    form.put("audience", audience);
    form.put("scope", scope);
    form.put("resource", resource);
    String header = Credentials.basic(Endpoint.encoded(id), Endpoint.encoded(secret));
    Request inHeader = Request.form(form).with("Authorization", header);
    form.put("client_id", id);
    form.put("client_secret", secret);
    try {
      return provider.apply(Request.form(form));
    } catch (RuntimeException e) {
      if (!isRefusal.test(e)) throw e;
      return provider.apply(inHeader);
    }
  }

  /// Without the secret.
  @Override
  public String toString() {
    return id;
  }
}
