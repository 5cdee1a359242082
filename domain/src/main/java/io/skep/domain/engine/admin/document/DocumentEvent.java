package io.skep.domain.engine.admin.document;

import io.skep.domain.engine.Event;

/// Events of documents and uploads. They have ids, and no keys.
public sealed interface DocumentEvent extends Event {
  @Override
  default long key() {
    return -1;
  }

  record UploadBegun(Upload upload) implements DocumentEvent {}

  /// It has become a document, or never will.
  record UploadEnded(String name) implements DocumentEvent {}

  /// A document is new, or has a further origin or other metadata.
  record DocumentStored(Document document) implements DocumentEvent {}

  /// It was deleted or has expired.
  record DocumentRemoved(String documentId) implements DocumentEvent {}

  /// The file with this fingerprint is not to be imported from now on.
  record OriginTaken(long fingerprint) implements DocumentEvent {}

  /// Links are signed with this from now on.
  ///
  /// @param linkKey hexadecimal digits
  record LinkKeyChosen(String linkKey) implements DocumentEvent {}
}
