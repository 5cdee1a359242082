package io.skep.adapter.access.session;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.skep.domain.access.caller.Principal;
import java.text.ParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The sealed session that a browser stores. It identifies the user, and never contains
/// permissions. Times are epoch milliseconds.
///
/// @param id random; identifies the session to all gateways after a sign-out
/// @param renewedAtMs the start of the idle time
record Session(String id, String csrfToken, long begunAtMs, long renewedAtMs, Proof proof) {

  /// How the user signed in.
  sealed interface Proof {}

  record Password(String name, String stamp) implements Proof {}

  /// A token that was pasted. It is checked at each request, as in a header.
  record Token(String token) implements Proof {}

  /// What a provider has said.
  ///
  /// @param idToken as [KeptIdTokens] has it
  /// @param refreshToken `null` if it gives none
  /// @param renewAtMs from when the provider is asked again
  /// @param staleAtMs from when its word no longer counts
  record Grant(
      String providerId,
      Principal principal,
      String idToken,
      @Nullable String refreshToken,
      long renewAtMs,
      long staleAtMs)
      implements Proof {}

  Session renewed(long nowMs, Proof now) {
    return new Session(id, csrfToken, begunAtMs, nowMs, now);
  }

  /// Gateways of other versions read it: add fields, and change none.
  Map<String, Object> toJson() {
    var json =
        new HashMap<String, Object>(
            Map.of("id", id, "csrf", csrfToken, "begun", begunAtMs, "renewed", renewedAtMs));
    switch (proof) {
      case Password(String name, String stamp) -> json.putAll(Map.of("name", name, "stamp", stamp));
      case Token(String token) -> json.put("token", token);
      case Grant grant -> {
        json.put("provider", grant.providerId());
        json.put("name", grant.principal().name());
        json.put("issuer", grant.principal().issuer());
        json.put("claims", grant.principal().claims());
        json.put("idToken", grant.idToken());
        if (grant.refreshToken() != null) json.put("refreshToken", grant.refreshToken());
        json.put("renew", grant.renewAtMs());
        json.put("stale", grant.staleAtMs());
      }
    }
    return json;
  }

  static Session of(Map<String, Object> json) throws ParseException {
    return new Session(
        text(json, "id"),
        text(json, "csrf"),
        JSONObjectUtils.getLong(json, "begun"),
        JSONObjectUtils.getLong(json, "renewed"),
        proof(json));
  }

  private static Proof proof(Map<String, Object> json) throws ParseException {
    if (json.containsKey("token")) return new Token(text(json, "token"));
    if (json.containsKey("stamp")) return new Password(text(json, "name"), text(json, "stamp"));
    Map<String, Object> claims = JSONObjectUtils.getJSONObject(json, "claims");
    return new Grant(
        text(json, "provider"),
        new Principal(
            text(json, "name"),
            false,
            text(json, "issuer"),
            Objects.requireNonNullElse(claims, Map.of()),
            ""),
        text(json, "idToken"),
        JSONObjectUtils.getString(json, "refreshToken"),
        JSONObjectUtils.getLong(json, "renew"),
        JSONObjectUtils.getLong(json, "stale"));
  }

  static String text(Map<String, Object> json, String name) throws ParseException {
    if (json.get(name) instanceof String text) return text;
    throw new ParseException("Expected " + name, 0);
  }

  /// Without its secrets.
  @Override
  public String toString() {
    return "Session " + id;
  }
}
