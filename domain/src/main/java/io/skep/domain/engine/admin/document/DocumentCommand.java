package io.skep.domain.engine.admin.document;

import io.skep.domain.cluster.Destination;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import java.util.List;

/// Commands that change the documents of a cluster.
///
/// A command that exceeds a limit is rejected with `EXCEEDED_BATCH_RECORD_SIZE`.
public sealed interface DocumentCommand extends Command {
  /// The kind of document commands. They have no name in the record stream.
  CommandKind KIND = kind(Adds.NOTHING);

  /// An upload is refused when it begins, not after its bytes have arrived.
  CommandKind OPENING = kind(Adds.OTHER_STATE);

  private static CommandKind kind(Adds adds) {
    return CommandKind.to(null, null, _ -> new Destination.Fixed(Document.PARTITION))
        .roleOnly()
        .notAudited()
        .runsWhileSuspended()
        .size(adds, _ -> 0);
  }

  @Override
  default CommandKind kind() {
    return this instanceof OpenUpload ? OPENING : KIND;
  }

  /// Opens an upload, and reserves the file name under which replicas store its bytes. Answered
  /// with [io.skep.domain.engine.Answer.UploadOpened].
  ///
  /// @param documentId rejected now if it is in use; empty to leave the check to [CreateDocument]
  /// @param nonce a random number
  record OpenUpload(String documentId, long nonce, DocumentLimits limits)
      implements DocumentCommand {}

  /// Aborts an upload, if it is still open.
  record AbortUpload(String name) implements DocumentCommand {}

  /// Creates a document from an upload that a majority of the replicas has synced. May be repeated.
  ///
  /// @param nodeIds the brokers that have synced the upload
  /// @param linkKey random hexadecimal digits; the first key that is offered signs all links
  record CreateDocument(
      Document document, List<Integer> nodeIds, DocumentLimits limits, String linkKey)
      implements DocumentCommand {}

  /// Deletes a document that the caller may see.
  ///
  /// @param tenantIds of the caller; empty for all
  record DeleteDocument(String documentId, List<String> tenantIds) implements DocumentCommand {}

  /// Deletes a document that is a file in a gateway's directory. This prevents the file's import,
  /// or removes the document if it was imported in the meantime.
  ///
  /// @param fingerprint see [Document.Origin]
  record DeleteOrigin(String documentId, long fingerprint) implements DocumentCommand {}

  /// Removes a limited number of expired documents and uploads.
  record ExpireDocuments() implements DocumentCommand {}
}
