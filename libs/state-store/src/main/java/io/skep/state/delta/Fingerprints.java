package io.skep.state.delta;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// Computes the 64-bit fingerprint by which two replicas compare a record. Not thread-safe.
///
/// The stored CRC-32C would miss one change in four billion, and a client can choose variables that
/// preserve it. The salt is new for each transfer, so no client can prepare a collision.
final class Fingerprints {
  private final long salt;
  private final MessageDigest digest;
  private final ByteBuffer prefix = ByteBuffer.allocate(2 * Long.BYTES);

  Fingerprints(long salt) {
    this.salt = salt;
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected SHA-256, which every JVM has", e);
    }
  }

  long of(long key, byte[] bytes) {
    digest.update(prefix.clear().putLong(salt).putLong(key).array());
    return ByteBuffer.wrap(digest.digest(bytes)).getLong();
  }
}
