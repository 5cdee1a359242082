package io.skep.adapter.access.session;

import com.nimbusds.jose.CompressionAlgorithm;
import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;
import io.skep.domain.directory.SessionRegister.SessionKey;
import java.security.SecureRandom;
import java.text.ParseException;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Encrypts what browsers keep, as JWE (RFC 7516) with AES-256-GCM. What is sealed for one purpose
/// does not open for another.
final class Seals {
  private static final SecureRandom RANDOM = new SecureRandom();

  private final DirectoryLedger ledger;

  Seals(DirectoryLedger ledger) {
    this.ledger = ledger;
  }

  /// So many random bytes, in Base64URL.
  static String random(int count) {
    var bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  String seal(String purpose, Map<String, Object> json) {
    SessionKey key = ledger.currentKey();
    var sealed =
        new JWEObject(
            new JWEHeader.Builder(JWEAlgorithm.DIR, EncryptionMethod.A256GCM)
                .keyID(key.id())
                .type(new JOSEObjectType(purpose))
                .compressionAlgorithm(CompressionAlgorithm.DEF)
                .build(),
            new Payload(json));
    try {
      sealed.encrypt(new DirectEncrypter(bytes(key)));
    } catch (JOSEException e) {
      throw new IllegalStateException("Expected AES-GCM, which every JVM has", e);
    }
    return sealed.serialize();
  }

  /// `null` unless this cluster has sealed it for the purpose, with a key that still counts.
  @Nullable Map<String, Object> open(String purpose, String text) {
    JWEObject sealed = parse(text);
    if (sealed == null) return null;
    JWEHeader header = sealed.getHeader();
    if (!new JOSEObjectType(purpose).equals(header.getType())
        || !EncryptionMethod.A256GCM.equals(header.getEncryptionMethod())
        || header.getKeyID() == null) return null;
    SessionKey key = ledger.key(header.getKeyID());
    if (key == null) return null;
    try {
      sealed.decrypt(new DirectDecrypter(bytes(key)));
      return sealed.getPayload().toJSONObject();
    } catch (JOSEException _) {
      return null;
    }
  }

  private static @Nullable JWEObject parse(String text) {
    try {
      return JWEObject.parse(text);
    } catch (ParseException | RuntimeException _) {
      // The library throws what it does not declare for some of what strangers send.
      return null;
    }
  }

  private static byte[] bytes(SessionKey key) {
    return Base64.getUrlDecoder().decode(key.secret());
  }
}
