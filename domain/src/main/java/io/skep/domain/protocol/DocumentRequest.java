package io.skep.domain.protocol;

import io.skep.domain.cluster.Destination;
import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import java.util.List;

/// A request for documents or their bytes. It never reaches the log: the broker that is asked
/// answers by itself.
public sealed interface DocumentRequest extends PartitionRequest {
  @Override
  default Destination destination() {
    return new Destination.Fixed(Document.PARTITION);
  }

  /// For the leader. Answered with [io.skep.domain.protocol.QueryResult.DocumentFound].
  record FindDocument(String documentId) implements DocumentRequest {}

  /// Asks the leader what became of files in a gateway's directory. Answered with
  /// [io.skep.domain.protocol.QueryResult.OriginsFound].
  record FindOrigins(List<OriginFile> files) implements DocumentRequest {}

  /// A file in a gateway's directory.
  ///
  /// @param fingerprint see [Document.Origin]
  record OriginFile(String documentId, long fingerprint) {}

  /// Sends one chunk of an upload to a replica. Chunks are sent in order.
  ///
  /// @param offset of its first byte
  /// @param hash of the whole content in the last chunk, else empty. The last chunk is answered
  ///   once the file is verified and synced
  @SuppressWarnings("ArrayRecordComponent") // nobody compares them
  record WriteContent(String name, long offset, byte[] bytes, String hash)
      implements DocumentRequest {}

  /// Asks a replica for a piece. Answered with [io.skep.domain.protocol.QueryResult.ContentRead],
  /// or rejected with `NOT_FOUND` if the replica has no good copy.
  ///
  /// @param offset of the first byte
  /// @param isFirst whether the replica has to check its whole copy first
  record ReadContent(Content content, long offset, boolean isFirst) implements DocumentRequest {}

  /// Asks a replica how many contents it still has to fetch. The number is the key of
  /// [io.skep.domain.engine.Answer.Done].
  ///
  /// @param revision see [io.skep.domain.engine.admin.document.DocumentTable#revision]; a replica
  ///   that is not that far rejects the request
  /// @param nodeIds of brokers to fetch from: what all of them lack does not count
  record CountMissingContents(long revision, List<Integer> nodeIds) implements DocumentRequest {}
}
