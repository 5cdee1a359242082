package io.skep.domain.engine.admin.document;

import io.skep.domain.cluster.Destination;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Feature;
import java.util.List;

/// Commands that change the documents of a cluster.
///
/// A limit that is reached is rejected with `EXCEEDED_BATCH_RECORD_SIZE`.
public sealed interface DocumentCommand extends Command {
  /// Of all of them. They have no name in the record stream.
  CommandKind KIND =
      CommandKind.to(null, null, _ -> new Destination.Fixed(Document.PARTITION))
          .roleOnly()
          .notAudited()
          .runsWhileSuspended()
          .sizeNotCounted()
          .needing(Feature.DOCUMENTS);

  @Override
  default CommandKind kind() {
    return KIND;
  }

  /// Asks for a name under which replicas take bytes. Answered with
  /// [io.skep.domain.engine.Answer.UploadOpened].
  ///
  /// @param documentId refused at once if it is taken; empty to leave that to [CreateDocument]
  /// @param nonce a random number
  record OpenUpload(String documentId, long nonce, DocumentLimits limits)
      implements DocumentCommand {}

  /// Gives up an upload, if it is still open.
  record AbortUpload(String name) implements DocumentCommand {}

  /// Makes a document of an upload that a majority of the replicas has synced. May be repeated.
  ///
  /// @param nodeIds of the brokers that have synced it
  /// @param linkKey random hexadecimal digits; the first ones that come sign all links
  record CreateDocument(
      Document document, List<Integer> nodeIds, DocumentLimits limits, String linkKey)
      implements DocumentCommand {}

  /// Deletes a document that the caller may see.
  ///
  /// @param tenantIds of the caller; empty for all
  record DeleteDocument(String documentId, List<String> tenantIds) implements DocumentCommand {}

  /// Deletes a document that is a file in a gateway's directory: it is never imported, and goes if
  /// it was imported meanwhile.
  ///
  /// @param fingerprint see [Document.Origin]
  record DeleteOrigin(String documentId, long fingerprint) implements DocumentCommand {}

  /// Removes some of the documents and uploads whose time is over.
  record ExpireDocuments() implements DocumentCommand {}
}
