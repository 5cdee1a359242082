package io.skep.adapter.connector.identity;

import io.skep.adapter.connector.core.Redaction;

/// What a request authenticates with.
///
/// @param accessKey of AWS; empty for a bearer token
/// @param secretKey likewise
/// @param token AWS's session token, which may be empty, or the bearer token
public record Credential(String accessKey, String secretKey, String token) {
  void hideIn(Redaction redaction) {
    redaction.add(accessKey);
    redaction.add(secretKey);
    redaction.add(token);
  }

  @Override
  public String toString() {
    return Redaction.MASK;
  }
}
