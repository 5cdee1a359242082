package io.skep.adapter.connector.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.http.Problem;
import io.skep.port.out.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Checks the signature and the credentials of one request, for each webhook that may take it.
final class SenderCheck {
  private final WebhookRequest request;
  private final Formulas formulas;
  private final Tokens tokens;
  private final Clock clock;

  /// Elements of one context mostly have the same guards, which are checked once.
  private final Set<Record> passed = new HashSet<>();

  private final List<String> credentials = new ArrayList<>();

  SenderCheck(WebhookRequest request, Formulas formulas, Tokens tokens, Clock clock) {
    this.request = request;
    this.formulas = formulas;
    this.tokens = tokens;
    this.clock = clock;
  }

  /// @throws Problem with status 401 or 403 unless the request passes all guards of the webhook
  /// @throws Unusable if a guard cannot be checked
  void check(Webhook webhook) {
    Signature signature = webhook.signature();
    if (signature != null && !passed.contains(signature)) check(signature);
    switch (webhook.authentication()) {
      case Authentication.None _ -> {}
      case Record guard when passed.contains(guard) -> {}
      case Authentication.Basic basic -> check(basic);
      case Authentication.ApiKey key -> check(key);
      case Authentication.Jwt jwt -> check(jwt);
    }
  }

  /// The passwords, keys and tokens that the request has proved to know, as it has written them.
  List<String> credentials() {
    return credentials;
  }

  private void check(Signature signature) {
    if (!isSigned(signature.scheme(), signature.secret()) && !isSignedByPrevious(signature))
      throw unauthorized("a valid signature");
    if (!signature.isRecent(request, clock.nowMs())) {
      throw Problem.of(
          401,
          "Expected a signed timestamp within %d seconds of the gateway's clock, but it is not: sign the request again, and check both clocks"
              .formatted(signature.toleranceSeconds()));
    }
    if (signature.scheme().signsOnlyFirstValues()) request.keepOnlyFirstValues();
    passed.add(signature);
  }

  private boolean isSigned(SignatureScheme scheme, String secret) {
    return scheme.isSigned(request, scheme.key(formulas.fill(secret)));
  }

  /// Deleting the previous secret ends a key rotation, without a new deployment.
  private boolean isSignedByPrevious(Signature signature) {
    try {
      return !signature.previousSecret().isEmpty()
          && isSigned(signature.scheme(), signature.previousSecret());
    } catch (Unusable _) {
      return false;
    }
  }

  private void check(Authentication.Basic basic) {
    String expected = formulas.fill(basic.username()) + ":" + formulas.fill(basic.password());
    String sent = authorization("Basic");
    if (!Signature.isSame(expected, decoded(sent))) {
      throw unauthorized("the right user and password")
          .with("www-authenticate", "Basic realm=\"webhook\", charset=\"UTF-8\"");
    }
    credentials.add(sent);
    passed.add(basic);
  }

  private static String decoded(String base64) {
    try {
      return new String(Base64.getDecoder().decode(base64), UTF_8);
    } catch (IllegalArgumentException _) {
      return "";
    }
  }

  private void check(Authentication.ApiKey key) {
    String expected = formulas.fill(key.key());
    JsonNode sent = valueOrNull(key.locator(), request.scope(Trees.MAPPER.createArrayNode()));
    if (!(sent.isTextual() || sent.isNumber()) || !Signature.isSame(expected, sent.asText()))
      throw unauthorized("the right API key");
    credentials.add(expected);
    passed.add(key);
  }

  private void check(Authentication.Jwt jwt) {
    String token = authorization("Bearer");
    ObjectNode claims = tokens.claims(token, formulas.fillAddress(jwt.jwkUrl()));
    if (claims == null
        || (jwt.requiresExpiry() && !claims.hasNonNull("exp"))
        || !isFromIssuer(claims, jwt)
        || !isForAudience(claims, jwt))
      throw unauthorized("a valid bearer token").with("www-authenticate", "Bearer");
    if (!jwt.required().isEmpty()) {
      Trees.withinRange(claims);
      JsonNode found = valueOrNull(jwt.permissions(), claims);
      var granted = new HashSet<String>();
      if (found.isTextual()) granted.add(found.textValue());
      if (found.isArray()) found.forEach(permission -> granted.add(permission.asText()));
      if (!granted.containsAll(jwt.required()))
        throw Problem.of(403, "Expected a token with the required permissions, but it lacks some");
    }
    credentials.add(token);
    passed.add(jwt);
  }

  private boolean isFromIssuer(ObjectNode claims, Authentication.Jwt jwt) {
    return jwt.issuer().isEmpty()
        || formulas.fill(jwt.issuer()).equals(claims.path("iss").textValue());
  }

  private boolean isForAudience(ObjectNode claims, Authentication.Jwt jwt) {
    JsonNode audience = claims.path("aud");
    var named = new HashSet<String>();
    if (audience.isTextual()) named.add(audience.textValue());
    if (audience.isArray()) audience.forEach(each -> named.add(each.asText()));
    return jwt.audiences().isEmpty()
        || jwt.audiences().stream().map(formulas::fill).anyMatch(named::contains);
  }

  /// What an expression cannot find in a request is not there.
  private JsonNode valueOrNull(Webhook.Formula formula, ObjectNode scope) {
    try {
      return formulas.evaluate(formula, scope);
    } catch (Problem _) {
      return Trees.MAPPER.nullNode();
    }
  }

  /// What follows a scheme in the header `Authorization`; empty if it has another or is not there.
  private String authorization(String scheme) {
    String header = request.header("authorization");
    int length = scheme.length() + 1;
    return header != null && header.regionMatches(true, 0, scheme + " ", 0, length)
        ? header.substring(length).strip()
        : "";
  }

  private static Problem unauthorized(String expected) {
    return Problem.of(401, "Expected a request with %s, but it has none".formatted(expected));
  }
}
