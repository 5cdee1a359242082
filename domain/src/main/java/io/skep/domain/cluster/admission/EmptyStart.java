package io.skep.domain.cluster.admission;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.PartitionLayout;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/// Assesses what would happen if a broker took part with its empty data directory now: whether the
/// cluster can supply the broker's data, or only a backup can.
///
/// @param present the node IDs of this broker and of the others that it hears
/// @param withData the other brokers that have taken part in a cluster
public record EmptyStart(Kind kind, Set<Integer> present, List<Lineage> withData) {

  /// Where the broker's data is.
  public enum Kind {
    /// Other brokers have it, or there has never been any.
    IN_CLUSTER,
    /// No broker that is present has data.
    ALL_EMPTY,
    /// Other brokers have restored a backup, but too few to run the partitions without this one.
    PARTLY_RESTORED,
    /// The cluster runs, but this broker had the only replica of a partition.
    ONLY_REPLICA_LOST
  }

  /// Judges a broker that [Applicant] would admit.
  ///
  /// @param layout that it would take part in
  /// @param others the brokers that it hears
  public static EmptyStart of(Applicant self, ClusterLayout layout, Collection<Lineage> others) {
    var present = new TreeSet<>(List.of(self.nodeId()));
    others.forEach(other -> present.add(other.nodeId()));
    // A broker that is catching up is not admitted, but remembers the others.
    List<Lineage> withData =
        others.stream().filter(o -> o.claim().admitted() || !o.claim().seen().isEmpty()).toList();
    return new EmptyStart(kindOf(self, layout, withData), present, withData);
  }

  private static Kind kindOf(Applicant self, ClusterLayout layout, List<Lineage> withData) {
    if (withData.isEmpty()) return Kind.ALL_EMPTY;
    List<PartitionLayout> held = layout.heldBy(self.nodeId());
    if (withData.stream().anyMatch(other -> other.claim().seen().containsKey(self.nodeId()))) {
      boolean isLost = held.stream().anyMatch(partition -> partition.members().size() == 1);
      return isLost && !self.readmit() ? Kind.ONLY_REPLICA_LOST : Kind.IN_CLUSTER;
    }
    long backupId = withData.getFirst().backupId();
    if (backupId == 0) return Kind.IN_CLUSTER;
    // The layout may be one that this broker has heard of before the cluster was lost.
    if (layout.founding().backupId() != backupId) return Kind.PARTLY_RESTORED;
    List<Integer> restored = withData.stream().map(Lineage::nodeId).toList();
    boolean isNeeded =
        layout.version() == ClusterLayout.FIRST_VERSION
            && !held.stream().allMatch(each -> hasMajority(layout, each, restored));
    return isNeeded ? Kind.PARTLY_RESTORED : Kind.IN_CLUSTER;
  }

  private static boolean hasMajority(
      ClusterLayout layout, PartitionLayout partition, List<Integer> nodeIds) {
    var holders = layout.holders(partition.partitionId());
    return 2 * holders.stream().filter(nodeIds::contains).count() > holders.size();
  }

  /// Whether each broker that has data was restored to this point.
  ///
  /// @param point see [DataClaim#asRestored]
  public boolean agreesWith(long backupId, int point) {
    var claim = new DataClaim(DataClaim.asRestored(new UUID(0, 0), point), true, Map.of());
    return withData.stream()
        .allMatch(
            other ->
                other.backupId() == backupId && !claim.hasOtherRestorePointThan(other.claim()));
  }
}
