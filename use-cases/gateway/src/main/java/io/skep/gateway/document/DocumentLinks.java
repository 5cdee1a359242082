package io.skep.gateway.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.Documents;
import io.skep.gateway.document.DocumentLookup.Found;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentException.Reason;
import io.skep.port.in.document.DocumentStore.Link;
import io.skep.port.out.Clock;
import io.skep.port.out.document.DocumentDirectory;
import io.skep.port.out.security.Signatures;
import jakarta.inject.Inject;
import java.io.IOException;
import java.security.MessageDigest;

/// Signs and verifies download links. A link to a document in the cluster signs the content's hash
/// with the cluster's key. A link to a file in a local directory has no hash, and is signed with
/// that directory's key; it is valid only for that file and the document imported from it.
final class DocumentLinks {
  /// The end of the year 9999, the last time that ISO 8601 can represent.
  private static final long LATEST_MS = 253_402_300_799_999L;

  private final Signatures signatures;
  private final DocumentDirectory directory;
  private final Clock clock;

  @Inject
  DocumentLinks(Signatures signatures, DocumentDirectory directory, Clock clock) {
    this.signatures = signatures;
    this.directory = directory;
    this.clock = clock;
  }

  Link sign(Found found, long spanMs) throws IOException {
    Document document = requireNonNull(found.document());
    long nowMs = clock.nowMs();
    long wantedMs = spanMs > LATEST_MS - nowMs ? LATEST_MS : nowMs + spanMs;
    long expiresAtMs = Math.min(wantedMs, document.metadata().expiresAtMs());
    String hash = found.isLocal() ? "" : document.content().hash();
    String key = found.isLocal() ? directory.ensureLinkKey() : found.linkKey();
    String signature = signatures.sign(key, text(document.id(), expiresAtMs, hash));
    return new Link(document.id(), expiresAtMs, hash, signature);
  }

  private static String text(String id, long expiresAtMs, String hash) {
    return expiresAtMs + "/" + id + (hash.isEmpty() ? "" : "/" + hash);
  }

  /// Throws unless the link is valid for the found document. Without a valid signature, the error
  /// does not reveal whether the document exists.
  void check(Link link, Found found) throws IOException {
    Document document = found.document();
    boolean isSigned;
    boolean isSame;
    if (!link.contentHash().isEmpty()) {
      isSigned = isSigned(link, found.linkKey());
      isSame = document != null && document.content().hash().equals(link.contentHash());
    } else if (document != null
        && document.origins().stream().anyMatch(origin -> isSigned(link, origin.linkKey()))) {
      isSigned = true;
      isSame = true;
    } else {
      // The directory may have got its key after the import, from an older gateway.
      isSigned = isSigned(link, directory.linkKey());
      isSame =
          document != null
              && found.file() != null
              && document.comesFrom(DocumentLookup.fingerprintOf(found.file()));
    }
    if (!isSigned) throw changed();
    if (link.expiresAtMs() <= clock.nowMs()) {
      throw new DocumentException(
          Reason.FORBIDDEN, "Expected a link that is valid, but it has expired");
    }
    if (!isSame)
      throw new DocumentException(Reason.NOT_FOUND, Documents.notFound(link.documentId()));
  }

  static DocumentException changed() {
    return new DocumentException(
        Reason.FORBIDDEN, "Expected a link to a document, but it was changed");
  }

  /// Compares in constant time, so that the timing reveals nothing about the correct signature.
  private boolean isSigned(Link link, String key) {
    if (key.isEmpty()) return false;
    String right =
        signatures.sign(key, text(link.documentId(), link.expiresAtMs(), link.contentHash()));
    return MessageDigest.isEqual(right.getBytes(UTF_8), link.signature().getBytes(UTF_8));
  }
}
