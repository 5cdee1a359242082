package io.skep.partition.backup;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.admin.document.Content;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.document.DocumentFiles;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The view of a replica that log shipping uses. Called on any thread, without the engine's lock.
public interface ShippedReplica {
  PartitionLog log();

  /// The newest layout that the replica follows. No step of a change begins before that.
  ClusterLayout layout();

  /// Whether a backup that begins now is likely to succeed.
  boolean canBeBackedUp();

  /// The contents of all documents in the state.
  List<Content> documents();

  /// Opens a document's content. Blocks to fetch it from another replica if no local copy is
  /// intact.
  ///
  /// @return `null` if the document has been deleted or is lost
  /// @throws IOException if a replica that may have a copy does not answer
  DocumentFiles.@Nullable Source open(Content content) throws IOException;
}
