package io.skep.adapter.connector.webhook;

import io.skep.adapter.connector.webhook.Webhook.Formula;
import java.util.List;

/// How the sender of a request has to prove who it is. Texts may name secrets.
sealed interface Authentication {

  /// The value of `inbound.auth.type`.
  default String type() {
    return switch (this) {
      case None _ -> "NONE";
      case Basic _ -> "BASIC";
      case ApiKey _ -> "APIKEY";
      case Jwt _ -> "JWT";
    };
  }

  record None() implements Authentication {}

  record Basic(String username, String password) implements Authentication {}

  /// A key anywhere in the request.
  ///
  /// @param locator finds the key in the request
  record ApiKey(String key, Formula locator) implements Authentication {}

  /// A bearer token that a key of a JWK set has signed.
  ///
  /// @param permissions makes a list of the token's claims; set if any are required
  /// @param issuer empty for any
  /// @param audiences the token needs one of them; empty for any
  /// @param requiresExpiry whether a token without `exp` is refused
  record Jwt(
      String jwkUrl,
      Formula permissions,
      List<String> required,
      String issuer,
      List<String> audiences,
      boolean requiresExpiry)
      implements Authentication {}
}
