package io.skep.partition.replica;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.search.HistoryState;
import io.skep.partition.backup.ShippedReplica;
import io.skep.partition.document.ReplicaDocuments;
import io.skep.partition.history.ReplicaHistory;
import io.skep.port.out.Membership;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.document.DocumentFiles;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Gives the log shipping access to the other parts of its replica.
///
/// @param ownDocuments `null` on a partition without documents
record ShippingSource(
    ReplicaProgress progress,
    ReplicaHistory history,
    @Nullable ReplicaDocuments ownDocuments,
    Membership membership)
    implements ShippedReplica {

  @Override
  public PartitionLog log() {
    return progress.log;
  }

  @Override
  public ClusterLayout layout() {
    return requireNonNull(progress.layout);
  }

  @Override
  public boolean canBeBackedUp() {
    Topology topology = membership.topology();
    return (history.isReady() || history.state() == HistoryState.DISABLED)
        && IntStream.rangeClosed(1, layout().partitionCount())
            .allMatch(id -> topology.leaderOf(id) != null);
  }

  @Override
  public List<Content> documents() {
    return ownDocuments == null
        ? List.of()
        : ownDocuments.listing().documents().stream().map(Document::content).toList();
  }

  @Override
  public DocumentFiles.@Nullable Source open(Content content) throws IOException {
    return ownDocuments == null ? null : ownDocuments.open(content);
  }
}
