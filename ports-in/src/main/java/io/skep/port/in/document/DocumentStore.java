package io.skep.port.in.document;

import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.port.in.TenantScope;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Keeps files for processes. Each call waits for brokers and disks, so it is made on a thread that
/// may wait, and fails with a [DocumentException].
///
/// Lists of tenants are the caller's, empty for all. A document of other tenants is not found.
public interface DocumentStore {

  /// Bytes that are synced on a majority of their brokers, and are no document yet.
  interface Upload extends AutoCloseable {
    /// Makes them one. A document without a file name gets its id for that.
    ///
    /// @param uploader whose tenants own it
    Document keep(DocumentMetadata metadata, TenantScope uploader);

    /// Gives the bytes up, unless they were kept.
    @Override
    void close();
  }

  /// A document that is being read from a copy that was found whole.
  interface Download extends AutoCloseable {
    Document document();

    /// The next piece, `null` behind the last one. The last one comes only if all of them together
    /// have the document's hash.
    byte @Nullable [] next();

    @Override
    void close();
  }

  /// What lets anybody read a document for a while.
  ///
  /// @param expiresAtMs epoch milliseconds
  /// @param contentHash empty in links to a gateway's own directory, which do not sign it
  record Link(String documentId, long expiresAtMs, String contentHash, String signature) {}

  /// Takes bytes up to the end of a stream, which stays open. An exception of the stream's that is
  /// unchecked comes through as it is.
  ///
  /// @param id empty to have one made up
  Upload upload(String id, InputStream content);

  /// Opens a document, which the caller closes.
  ///
  /// @param contentHash refused if the document has another; empty for any
  Download open(String id, String contentHash, List<String> tenantIds);

  /// Opens what a link leads to.
  Download open(Link link);

  /// Also one that is damaged.
  void delete(String id, List<String> tenantIds);

  /// Makes a link that every gateway takes.
  ///
  /// @param spanMs how long it is valid, 1 or more; no longer than the document stays
  Link link(String id, long spanMs, List<String> tenantIds);
}
