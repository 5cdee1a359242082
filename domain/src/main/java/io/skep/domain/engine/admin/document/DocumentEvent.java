package io.skep.domain.engine.admin.document;

import io.skep.domain.engine.Event;

/// Events of documents and uploads. These are identified by IDs and names, so the key is always -1.
public sealed interface DocumentEvent extends Event {
  @Override
  default long key() {
    return -1;
  }

  record UploadBegun(Upload upload) implements DocumentEvent {}

  /// An upload was closed, whether or not it became a document.
  record UploadEnded(String name) implements DocumentEvent {}

  /// A document was created, or got another origin or new metadata.
  record DocumentStored(Document document) implements DocumentEvent {}

  /// A document was deleted or has expired.
  record DocumentRemoved(String documentId) implements DocumentEvent {}

  /// The file with this fingerprint was imported or deleted, and must not be imported again.
  record OriginTaken(long fingerprint) implements DocumentEvent {}

  /// The key that signs document links was chosen.
  ///
  /// @param linkKey hexadecimal digits
  record LinkKeyChosen(String linkKey) implements DocumentEvent {}
}
