package io.skep.adapter.access.session;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.validators.IDTokenClaimsVerifier;
import io.skep.adapter.access.AccessSettings.IdentityProvider;
import io.skep.adapter.access.Ed25519Signatures;
import io.skep.adapter.access.SignInSettings.Client;
import io.skep.adapter.access.WrongIssuers;
import io.skep.port.in.session.SignInException;
import io.skep.port.in.session.SignInException.Reason;
import io.skep.port.out.Clock;
import java.text.ParseException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Verifies the tokens that a provider gives for a sign-in. May wait for its keys.
final class IdTokens {
  private final IdentityProvider provider;
  private final Client client;
  private final WrongIssuers wrongIssuers;
  private final DefaultJWTProcessor<SecurityContext> signatures = new DefaultJWTProcessor<>();

  IdTokens(IdentityProvider provider, Client client, JWKSource<SecurityContext> keys, Clock clock) {
    wrongIssuers = new WrongIssuers(clock);
    this.provider = provider;
    this.client = client;
    var usual = new JWSVerificationKeySelector<>(Set.copyOf(JWSAlgorithm.Family.SIGNATURE), keys);
    signatures.setJWSKeySelector(
        (header, context) ->
            Ed25519Signatures.ALGORITHMS.contains(header.getAlgorithm())
                ? Ed25519Signatures.keys(header, keys)
                : usual.selectJWSKeys(header, context));
    signatures.setJWSVerifierFactory(new Ed25519Signatures());
    // The token endpoint has said what each token is.
    signatures.setJWSTypeVerifier((_, _) -> {});
    signatures.setJWTClaimsSetVerifier(null);
  }

  /// The claims of an ID token, by OpenID Connect Core, 3.1.3.7.
  ///
  /// @param nonce `null` for the token of a renewal
  JWTClaimsSet verify(JWT token, @Nullable String nonce) {
    try {
      String algorithm = token.getHeader().getAlgorithm().getName();
      if (client.idTokenAlgorithm() != null && !client.idTokenAlgorithm().equals(algorithm))
        throw new BadJWTException(
            "it is signed with %s, and id-token-algorithm is %s"
                .formatted(algorithm, client.idTokenAlgorithm()));
      JWTClaimsSet claims = signatures.process(token, null);
      checkIssuer("an ID token", claims.getIssuer());
      // A provider without a configured issuer is known by its keys alone.
      Object issuer = provider.issuer() != null ? provider.issuer() : claims.getIssuer();
      new IDTokenClaimsVerifier(
              new Issuer(String.valueOf(issuer)),
              new ClientID(client.id()),
              Nonce.parse(nonce),
              (int) provider.clockSkew().toSeconds())
          .verify(claims, null);
      return claims;
    } catch (KeySourceException e) {
      throw unavailable(e);
    } catch (BadJOSEException | JOSEException e) {
      throw new SignInException(
          Reason.UNKNOWN,
          "Expected an ID token from the identity provider for %s, but: %s"
              .formatted(client.id(), e.getMessage()));
    }
  }

  /// @param what such as "a response"
  /// @throws SignInException if the provider is configured with another issuer
  void checkIssuer(String what, @Nullable String issuer) {
    if (provider.issuer() == null || provider.issuerName().equals(issuer)) return;
    throw new SignInException(
        Reason.UNKNOWN, wrongIssuers.report(what, provider.issuerName(), issuer));
  }

  /// What an access token says, where it is a JWT of the same issuer as the ID token; else nothing.
  /// Keycloak names roles only there.
  Map<String, Object> claimsOf(String accessToken, @Nullable Object issuer) {
    try {
      JWTClaimsSet claims = signatures.process(accessToken, null);
      return Objects.equals(issuer, claims.getIssuer()) ? claims.toJSONObject() : Map.of();
    } catch (KeySourceException e) {
      throw unavailable(e);
    } catch (ParseException | BadJOSEException | JOSEException _) {
      return Map.of();
    }
  }

  private static SignInException unavailable(KeySourceException cause) {
    return new SignInException(
        Reason.UNAVAILABLE, "Expected the identity provider's keys, but: " + cause.getMessage());
  }
}
