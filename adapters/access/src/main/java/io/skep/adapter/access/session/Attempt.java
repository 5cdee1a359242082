package io.skep.adapter.access.session;

import static io.skep.adapter.access.session.Session.text;

import com.nimbusds.jose.util.JSONObjectUtils;
import java.text.ParseException;
import java.util.Map;

/// A sign-in at a provider that is under way. The browser keeps it, sealed.
///
/// @param verifier of PKCE (RFC 7636)
/// @param begunAtMs epoch milliseconds
record Attempt(
    String providerId,
    String state,
    String nonce,
    String verifier,
    String redirectUri,
    long begunAtMs) {
  private static final int RANDOM_BYTES = 32;

  static Attempt begin(String providerId, String redirectUri, long nowMs) {
    return new Attempt(
        providerId,
        Seals.random(RANDOM_BYTES),
        Seals.random(RANDOM_BYTES),
        Seals.random(RANDOM_BYTES),
        redirectUri,
        nowMs);
  }

  static Attempt of(Map<String, Object> json) throws ParseException {
    return new Attempt(
        text(json, "provider"),
        text(json, "state"),
        text(json, "nonce"),
        text(json, "verifier"),
        text(json, "redirect"),
        JSONObjectUtils.getLong(json, "begun"));
  }

  Map<String, Object> toJson() {
    return Map.of(
        "provider", providerId,
        "state", state,
        "nonce", nonce,
        "verifier", verifier,
        "redirect", redirectUri,
        "begun", begunAtMs);
  }
}
