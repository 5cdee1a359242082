package io.skep.adapter.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jca.JCAContext;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.KeyType;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.Base64URL;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.interfaces.EdECPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/// Nimbus' verifiers, and one for Ed25519 by the JDK: Nimbus' own needs Google's Tink.
public final class Ed25519Signatures extends DefaultJWSVerifierFactory {
  public static final Set<JWSAlgorithm> ALGORITHMS =
      Set.of(JWSAlgorithm.EdDSA, JWSAlgorithm.Ed25519);

  private static final String NAME = "Ed25519";

  /// What stands before the key's 32 bytes in X.509 (RFC 8410).
  private static final String X509_HEAD = "302a300506032b6570032100";

  /// The provider's keys that a token with this header may be signed with.
  public static List<Key> keys(JWSHeader header, JWKSource<SecurityContext> source)
      throws KeySourceException {
    JWKMatcher matcher =
        new JWKMatcher.Builder()
            .keyType(KeyType.OKP)
            .curve(Curve.Ed25519)
            .keyID(header.getKeyID())
            .keyUses(KeyUse.SIGNATURE, null)
            .build();
    var keys = new ArrayList<Key>();
    for (JWK jwk : source.get(new JWKSelector(matcher), null)) {
      byte[] head = HexFormat.of().parseHex(X509_HEAD);
      byte[] x = jwk.toOctetKeyPair().getDecodedX();
      byte[] encoded = ByteBuffer.allocate(head.length + x.length).put(head).put(x).array();
      try {
        keys.add(KeyFactory.getInstance(NAME).generatePublic(new X509EncodedKeySpec(encoded)));
      } catch (GeneralSecurityException e) {
        throw new KeySourceException(
            "its key '%s' is not an Ed25519 key".formatted(jwk.getKeyID()), e);
      }
    }
    return keys;
  }

  @Override
  public JWSVerifier createJWSVerifier(JWSHeader header, Key key) throws JOSEException {
    return key instanceof EdECPublicKey edwards
        ? new Verifier(edwards)
        : super.createJWSVerifier(header, key);
  }

  private record Verifier(EdECPublicKey key) implements JWSVerifier {
    @Override
    public boolean verify(JWSHeader header, byte[] content, Base64URL signature)
        throws JOSEException {
      // No extension is understood here (RFC 7515, 4.1.11).
      if (header.getCriticalParams() != null) return false;
      try {
        Signature check = Signature.getInstance(NAME);
        check.initVerify(key);
        check.update(content);
        return check.verify(signature.decode());
      } catch (GeneralSecurityException e) {
        throw new JOSEException("Invalid signature", e);
      }
    }

    @Override
    public Set<JWSAlgorithm> supportedJWSAlgorithms() {
      return ALGORITHMS;
    }

    @Override
    public JCAContext getJCAContext() {
      return new JCAContext();
    }
  }
}
