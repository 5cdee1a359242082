package io.skep.adapter.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.UUID;

/// Computes fast digests that recognize secrets without storing them. The salt never leaves the
/// process, so the duration of a comparison reveals nothing to an attacker.
final class Fingerprints {
  private final byte[] salt = UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);

  String of(String secret) {
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      digest.update(salt);
      return HexFormat.of().formatHex(digest.digest(secret.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
