package io.skep.port.in.document;

import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.port.in.TenantScope;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stores the documents (files) that processes refer to. Every call blocks on brokers and disks, so
/// make it on a thread that may block. Failures are [DocumentException]s.
///
/// A `tenantIds` argument lists the caller's tenants, and is empty for all tenants. A document of
/// other tenants is not found.
public interface DocumentStore {

  /// Uploaded bytes that are synced on a majority of their brokers, but are not a document yet.
  interface Upload extends AutoCloseable {
    /// Turns the bytes into a document. A document without a file name is named after its ID.
    ///
    /// @param uploader its tenants own the document
    Document keep(DocumentMetadata metadata, TenantScope uploader);

    /// Discards the bytes, unless [#keep] was called.
    @Override
    void close();
  }

  /// A document that is being read from an intact copy.
  interface Download extends AutoCloseable {
    Document document();

    /// Returns the next piece, or `null` after the last one. The last piece is returned only if the
    /// whole content matches the document's hash.
    byte @Nullable [] next();

    @Override
    void close();
  }

  /// A signed link with which anyone can read a document until the link expires.
  ///
  /// @param expiresAtMs epoch milliseconds
  /// @param contentHash empty in links to a gateway's own directory, which do not sign it
  record Link(String documentId, long expiresAtMs, String contentHash, String signature) {}

  /// Uploads a stream to its end, and leaves it open. Unchecked exceptions of the stream propagate
  /// unchanged.
  ///
  /// @param id empty to generate one
  Upload upload(String id, InputStream content);

  /// Opens a document, which the caller closes.
  ///
  /// @param contentHash the call fails if the document has another hash; empty for any hash
  Download open(String id, String contentHash, List<String> tenantIds);

  /// Opens the document that a link refers to.
  Download open(Link link);

  /// Deletes a document, even if it is damaged.
  void delete(String id, List<String> tenantIds);

  /// Creates a link that every gateway accepts.
  ///
  /// @param spanMs how long the link is valid, 1 or more; it does not outlive the document
  Link link(String id, long spanMs, List<String> tenantIds);
}
