package io.skep.adapter.rest.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Signs addresses by which anybody can read a document for a while. The secret is beside the
/// documents, so that whoever shares the directory knows the links of the others.
final class DocumentLinks {
  private static final String ALGORITHM = "HmacSHA256";
  private static final int SECRET_BYTES = 32;

  private final Path file;
  private SecretKeySpec secret;

  DocumentLinks(Path directory) {
    this.file = directory.resolve("links.key");
  }

  String sign(String id, long expiresAtMs) throws IOException {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(secret());
      return HexFormat.of().formatHex(mac.doFinal((expiresAtMs + "/" + id).getBytes(UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Whether a signature is this one, in a time that tells nothing of it.
  boolean isSigned(String id, long expiresAtMs, String signature) throws IOException {
    return MessageDigest.isEqual(
        sign(id, expiresAtMs).getBytes(UTF_8), String.valueOf(signature).getBytes(UTF_8));
  }

  private synchronized SecretKeySpec secret() throws IOException {
    if (secret != null) return secret;
    if (!Files.exists(file)) {
      Files.createDirectories(file.getParent(), DocumentFiles.ownerOnly("rwx------"));
      byte[] random = new byte[SECRET_BYTES];
      new SecureRandom().nextBytes(random);
      Path whole =
          Files.createTempFile(
              file.getParent(), "new-", ".part", DocumentFiles.ownerOnly("rw-------"));
      try {
        Files.write(whole, random);
        Files.createLink(file, whole);
      } catch (FileAlreadyExistsException e) {
        // Another process was faster.
      } finally {
        Files.deleteIfExists(whole);
      }
    }
    secret = new SecretKeySpec(Files.readAllBytes(file), ALGORITHM);
    return secret;
  }
}
