package io.skep.adapter.connector.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

/// What a sender signs, and how it sends the signature. Equal schemes accept the same requests.
sealed interface SignatureScheme permits CustomScheme, ProviderScheme {

  /// Whether the request has a signature made with this key, however old it is.
  boolean isSigned(WebhookRequest request, byte[] key);

  /// The signed epoch seconds, as sent. Empty if they are missing; `null` if the scheme has none.
  default @Nullable String timestamp(WebhookRequest request) {
    return null;
  }

  /// The HMAC key for a secret, never empty.
  ///
  /// @param secret not blank
  /// @throws Unusable if the secret does not have the provider's format
  default byte[] key(String secret) {
    return secret.getBytes(UTF_8);
  }

  /// Whether the signature covers only the first value of a repeated field or parameter.
  default boolean signsOnlyFirstValues() {
    return false;
  }
}
