package io.skep.adapter.access;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/// The stored hash of a password, which is slow to compute on purpose.
final class PasswordHash {
  private static final String KIND = "pbkdf2-sha256";

  /// For new hashes. Tests of other modules lower it by the system property, because one hash takes
  /// seconds without the JVM's optimizing compiler. A stored hash names its own number.
  private static final int ITERATIONS =
      Integer.getInteger("skep.test.passwordHashIterations", 600_000);

  private static final int MAX_ITERATIONS = 10_000_000;
  private static final int BYTES = 32;

  /// How often it is mixed, 1 or more.
  private final int iterations;

  private final byte[] salt;
  private final byte[] hash;

  private PasswordHash(int iterations, byte[] salt, byte[] hash) {
    this.iterations = iterations;
    this.salt = salt;
    this.hash = hash;
  }

  static PasswordHash of(char[] password) {
    byte[] salt = new byte[16];
    new SecureRandom().nextBytes(salt);
    return new PasswordHash(ITERATIONS, salt, mix(password, salt, ITERATIONS));
  }

  /// @throws IllegalArgumentException if it is none; the message says what was expected
  static PasswordHash parse(String text) {
    String[] parts = text.split("\\$", -1);
    try {
      if (parts.length == 4 && parts[0].equals(KIND)) {
        int iterations = Integer.parseInt(parts[1]);
        byte[] salt = Base64.getDecoder().decode(parts[2]);
        byte[] hash = Base64.getDecoder().decode(parts[3]);
        if (iterations > 0 && iterations <= MAX_ITERATIONS && hash.length == BYTES)
          return new PasswordHash(iterations, salt, hash);
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw new IllegalArgumentException(
        "Expected a password hash from 'skep user', which begins with %s$".formatted(KIND));
  }

  /// Takes some tenths of a second.
  boolean fits(char[] password) {
    return MessageDigest.isEqual(hash, mix(password, salt, iterations));
  }

  /// Whether the same password fits both.
  boolean isSameAs(PasswordHash other) {
    return iterations == other.iterations
        && Arrays.equals(salt, other.salt)
        && Arrays.equals(hash, other.hash);
  }

  /// Identifies this hash. It is derived from the random salt, so it reveals nothing of the
  /// password.
  String stamp() {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(salt, 8));
  }

  private static byte[] mix(char[] password, byte[] salt, int iterations) {
    var spec = new PBEKeySpec(password, salt, iterations, BYTES * 8);
    try {
      return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(spec).getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Expected PBKDF2 in this JVM, but: " + e.getMessage(), e);
    } finally {
      spec.clearPassword();
    }
  }

  /// To be written into the file of users.
  String text() {
    Base64.Encoder encoder = Base64.getEncoder();
    return String.join(
        "$",
        KIND,
        Integer.toString(iterations),
        encoder.encodeToString(salt),
        encoder.encodeToString(hash));
  }
}
