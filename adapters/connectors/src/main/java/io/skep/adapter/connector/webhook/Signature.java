package io.skep.adapter.connector.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// The HMAC signature that a webhook requires.
///
/// @param secret may name secrets
/// @param previousSecret also accepted, for key rotation; empty if there is none
/// @param toleranceSeconds how far a signed timestamp may be off, in either direction
record Signature(
    SignatureScheme scheme, String secret, String previousSecret, long toleranceSeconds) {
  static final String SHA_1 = "HmacSHA1";
  static final String SHA_256 = "HmacSHA256";

  private static final Pattern SECONDS = Pattern.compile("\\d{1,12}");

  /// Whether the request's timestamp is within the replay window, or the scheme signs none.
  ///
  /// @param nowMs epoch milliseconds
  boolean isRecent(WebhookRequest request, long nowMs) {
    String seconds = scheme.timestamp(request);
    return seconds == null
        || (SECONDS.matcher(seconds).matches()
            && Math.abs(nowMs / 1_000 - Long.parseLong(seconds)) <= toleranceSeconds);
  }

  /// Takes a time that depends on the length of `sent` alone.
  static boolean isSame(String expected, String sent) {
    return MessageDigest.isEqual(sent.getBytes(UTF_8), expected.getBytes(UTF_8));
  }

  /// The HMAC of a prefix in UTF-8, followed by the content.
  ///
  /// @param algorithm by its name in the JDK
  /// @param key not empty
  static byte[] hmac(String algorithm, byte[] key, String prefix, byte[] content) {
    try {
      Mac mac = Mac.getInstance(algorithm);
      mac.init(new SecretKeySpec(key, algorithm));
      mac.update(prefix.getBytes(UTF_8));
      return mac.doFinal(content);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Expected every JDK to have " + algorithm, e);
    }
  }
}
