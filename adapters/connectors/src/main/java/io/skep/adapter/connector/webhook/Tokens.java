package io.skep.adapter.connector.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.skep.adapter.connector.core.Trees;
import io.skep.port.out.Clock;
import java.text.ParseException;
import java.util.Date;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks JSON web tokens against the keys of their issuer.
record Tokens(JwkSets sets, Clock clock) {
  /// Public-key algorithms only. With a shared key, anyone who can read the key set could sign.
  private static final Set<JWSAlgorithm> ALGORITHMS = new HashSet<>(JWSAlgorithm.Family.RSA);

  static {
    ALGORITHMS.addAll(JWSAlgorithm.Family.EC);
  }

  /// The claims of a token; `null` unless a key of the set has signed it and it is valid now.
  ///
  /// @throws Unusable if the set cannot be had
  @Nullable ObjectNode claims(String token, String jwkUrl) {
    JWKSource<SecurityContext> keys = (selector, _) -> sets.select(jwkUrl, selector);
    var processor = new DefaultJWTProcessor<SecurityContext>();
    processor.setJWSKeySelector(new JWSVerificationKeySelector<>(ALGORITHMS, keys));
    // Access tokens have the type at+jwt, which the default refuses.
    processor.setJWSTypeVerifier((_, _) -> {});
    processor.setJWTClaimsSetVerifier(
        new DefaultJWTClaimsVerifier<>(null, null) {
          @Override
          @SuppressWarnings("JavaUtilDate") // the library's type
          protected Date currentTime() {
            return new Date(clock.nowMs());
          }
        });
    try {
      SignedJWT signed = SignedJWT.parse(token);
      processor.process(signed, null);
      return Trees.parse(signed.getPayload().toBytes()) instanceof ObjectNode all ? all : null;
    } catch (Unusable e) {
      throw e;
    } catch (ParseException | BadJOSEException | JOSEException | RuntimeException _) {
      // The library's parser throws unchecked exceptions for some malformed headers.
      return null;
    }
  }
}
