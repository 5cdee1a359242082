package io.skep.adapter.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.skep.adapter.access.AccessSettings.IdentityProvider;
import io.skep.domain.access.caller.Principal;
import io.skep.port.out.Clock;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Verifies the bearer tokens of an identity provider. Tokens are checked locally; only the
/// provider's keys are fetched, from time to time.
public final class Tokens {
  /// Asymmetric algorithms only. With a shared-secret algorithm, anyone who knows the public key
  /// could sign a token.
  private static final Set<JWSAlgorithm> SIGNATURES =
      Set.copyOf(new ArrayList<>(JWSAlgorithm.Family.SIGNATURE));

  private final IdentityProvider provider;
  private final String issuerName;
  private final TokenClaims reader;
  private final List<ProviderKeys> places;
  private final DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();

  /// @param endsAtMs when it ends, epoch milliseconds
  record Known(Principal principal, long endsAtMs) {}

  /// The provider could not be asked for its keys.
  static final class Unreachable extends Exception {
    private static final long serialVersionUID = 1L;

    Unreachable(String message, Throwable cause) {
      super(message, cause);
    }
  }

  Tokens(IdentityProvider provider, Clock clock) {
    this.provider = provider;
    issuerName = provider.issuerName();
    reader = new TokenClaims(provider);
    places =
        Stream.concat(Stream.of(provider.keys()), provider.moreKeys().stream())
            .map(place -> new ProviderKeys(provider.issuerName(), place, clock))
            .toList();
    JWKSource<SecurityContext> keys = keys();
    // RFC 7515, 4.1.9: a type means the same with and without `application/`.
    processor.setJWSTypeVerifier(
        new DefaultJOSEObjectTypeVerifier<>(
            JOSEObjectType.JWT,
            new JOSEObjectType("application/jwt"),
            new JOSEObjectType("at+jwt"),
            new JOSEObjectType("application/at+jwt"),
            null));
    var usual = new JWSVerificationKeySelector<>(SIGNATURES, keys);
    processor.setJWSKeySelector(
        (header, context) ->
            Ed25519Signatures.ALGORITHMS.contains(header.getAlgorithm())
                ? Ed25519Signatures.keys(header, keys)
                : usual.selectJWSKeys(header, context));
    processor.setJWSVerifierFactory(new Ed25519Signatures());
    var exact = new JWTClaimsSet.Builder();
    if (provider.issuer() != null) exact.issuer(provider.issuerName());
    var verifier = new DefaultJWTClaimsVerifier<>(exact.build(), Set.of("exp"));
    verifier.setMaxClockSkew(Math.clamp(provider.clockSkew().toSeconds(), 0, Integer.MAX_VALUE));
    processor.setJWTClaimsSetVerifier(verifier);
  }

  TokenClaims claims() {
    return reader;
  }

  String issuerName() {
    return issuerName;
  }

  /// The provider's keys, from all places. One that is away hides no key of another.
  public JWKSource<SecurityContext> keys() {
    if (places.size() == 1) return places.getFirst();
    return (selector, context) -> {
      List<JWK> atHand = places.stream().flatMap(place -> place.fresh(selector).stream()).toList();
      if (!atHand.isEmpty()) return atHand;
      var found = new ArrayList<JWK>();
      KeySourceException failure = null;
      for (ProviderKeys place : places) {
        try {
          found.addAll(place.get(selector, context));
        } catch (KeySourceException e) {
          failure = e;
        }
      }
      if (found.isEmpty() && failure != null) throw failure;
      return found;
    };
  }

  /// See [ProviderKeys#outageMs].
  long outageMs() {
    return places.stream().mapToLong(ProviderKeys::outageMs).max().orElse(0);
  }

  /// Looks at a token. May wait for the provider's keys.
  ///
  /// @throws IllegalArgumentException if it is not good; the message says why, without the token
  /// @throws Unreachable if that cannot be found out at the moment
  Known read(String token) throws Unreachable {
    try {
      JWTClaimsSet claims = processor.process(token, null);
      checkAudience(claims);
      return new Known(principal(claims), claims.getExpirationTime().toInstant().toEpochMilli());
    } catch (KeySourceException e) {
      throw new Unreachable(
          "Expected the keys of %s, but: %s".formatted(issuerName, e.getMessage()), e);
    } catch (ParseException | RuntimeException e) {
      // The library throws what it does not declare for some of what strangers send.
      throw new IllegalArgumentException("Expected a token from %s".formatted(issuerName), e);
    } catch (BadJOSEException | JOSEException e) {
      throw new IllegalArgumentException(
          "Expected a token from %s%s, but: %s"
              .formatted(
                  issuerName,
                  provider.audiences().isEmpty()
                      ? ""
                      : " for " + String.join(" or ", provider.audiences()),
                  e.getMessage()),
          e);
    }
  }

  private Principal principal(JWTClaimsSet claims) throws BadJWTException {
    try {
      return reader.principal(claims.getClaims());
    } catch (IllegalArgumentException e) {
      throw new BadJWTException(e.getMessage(), e);
    }
  }

  /// Amazon Cognito's access tokens have `client_id` in place of `aud`.
  private void checkAudience(JWTClaimsSet claims) throws BadJWTException {
    if (provider.audiences().isEmpty()) return;
    List<String> named = claims.getAudience();
    if (named.isEmpty() && claims.getClaim("client_id") instanceof String client)
      named = List.of(client);
    if (provider.audiences().stream().noneMatch(named::contains))
      throw new BadJWTException(
          named.isEmpty() ? "it has neither aud nor client_id" : "it is for " + named);
  }
}
