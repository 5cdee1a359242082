package io.skep.crypto.digest;

import io.skep.domain.engine.admin.document.Content;
import io.skep.port.out.document.DamagedContentException;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// Computes the length and SHA-256 hash of a document's content incrementally, to verify copies.
public final class ContentDigest {
  private static final int BUFFER_BYTES = 64 * 1024;

  private final MessageDigest digest;
  private long size;

  public ContentDigest() {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected SHA-256, which every JDK has", e);
    }
  }

  /// Digests the rest of a stream, and leaves the stream open.
  public static ContentDigest of(InputStream in) throws IOException {
    var all = new ContentDigest();
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int length; (length = in.read(buffer)) >= 0; all.size += length)
      all.digest.update(buffer, 0, length);
    return all;
  }

  public ContentDigest add(byte[] bytes) {
    digest.update(bytes);
    size += bytes.length;
    return this;
  }

  /// How many bytes have been digested.
  public long size() {
    return size;
  }

  /// Returns the hash in hexadecimal digits. Call it only once, after all bytes were added.
  public String hash() {
    return HexFormat.of().formatHex(digest.digest());
  }

  /// Compares length and hash with the expected ones. Call it only once, after all bytes.
  public void check(Content expected) throws DamagedContentException {
    String hash = hash();
    if (size == expected.size() && hash.equals(expected.hash())) return;
    throw new DamagedContentException(
        "Expected %d bytes with the hash %s in '%s', but there are %d with %s"
            .formatted(expected.size(), expected.hash(), expected.name(), size, hash));
  }
}
