package io.skep.adapter.access.session;

import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.jwt.PlainJWT;
import io.skep.adapter.access.session.Session.Grant;
import java.text.ParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a session keeps of a verified ID token. One with many groups would have them in the cookie
/// a second time, and is too long for the address of a sign-out. In its place stands an outline,
/// which is unsigned and never leaves the seal: its issuer, its subject and the names of its
/// claims.
final class KeptIdTokens {
  private static final int MAX_CHARS = 4_000;
  private static final String NAMES = "names";

  private KeptIdTokens() {}

  /// The token or its outline.
  static String of(JWT verified) {
    String whole = verified.serialize();
    if (whole.length() <= MAX_CHARS) return whole;
    JWTClaimsSet claims = claims(verified);
    return new PlainJWT(
            new JWTClaimsSet.Builder()
                .issuer(claims.getIssuer())
                .subject(claims.getSubject())
                .claim(NAMES, List.copyOf(claims.getClaims().keySet()))
                .build())
        .serialize();
  }

  /// `null` if there is only its outline.
  static @Nullable JWT token(Grant grant) {
    JWT kept = parse(grant);
    return kept instanceof PlainJWT ? null : kept;
  }

  /// Returns the token's claims. For an outline, they have the values that the session uses.
  static Map<String, Object> identity(Grant grant) {
    JWT kept = parse(grant);
    Map<String, Object> said = claims(kept).toJSONObject();
    if (!(kept instanceof PlainJWT && said.remove(NAMES) instanceof List<?> names)) return said;
    var identity = new LinkedHashMap<>(grant.principal().claims());
    identity.keySet().retainAll(names);
    identity.putAll(said);
    return identity;
  }

  private static JWT parse(Grant grant) {
    try {
      return JWTParser.parse(grant.idToken());
    } catch (ParseException e) {
      throw new IllegalStateException("Expected the ID token that was verified", e);
    }
  }

  private static JWTClaimsSet claims(JWT verified) {
    try {
      return verified.getJWTClaimsSet();
    } catch (ParseException e) {
      throw new IllegalStateException("Expected the ID token that was verified", e);
    }
  }
}
