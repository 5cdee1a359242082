package io.skep.domain.cluster.admission;

import java.util.Collection;
import java.util.UUID;

/// Identifies the history that a broker's data belongs to, so that brokers of different histories
/// do not replicate with each other. A history begins when a cluster is founded or restored.
///
/// @param backupId of the backup that its cluster was restored from, 0 if the cluster began empty
public record Lineage(int nodeId, DataClaim claim, long backupId) {

  /// Whether any two admitted brokers among these have different histories.
  public static boolean isDivided(Collection<Lineage> brokers) {
    var admitted = brokers.stream().filter(each -> each.claim.admitted()).toList();
    return admitted.stream().anyMatch(one -> admitted.stream().anyMatch(one::differsFrom));
  }

  /// Whether the other broker's data belongs to another history than that of this broker, which has
  /// been admitted.
  public boolean differsFrom(Lineage other) {
    // A broker that is not admitted yet only repeats the layout that it has heard of.
    return (other.claim.admitted() && backupId != other.backupId)
        || claim.hasOtherRestorePointThan(other.claim)
        || isContradictedBy(other)
        || other.isContradictedBy(this);
  }

  /// Whether this broker founded an empty cluster in place of one that the other broker still has
  /// the data of. That happens if a majority loses its disks while the rest cannot be reached.
  public boolean wasFoundedOver(Lineage other) {
    // If it is mutual, the other broker has been in this cluster too, and has an outdated disk.
    return backupId == 0 && isContradictedBy(other) && !remembersAnotherDirectoryOf(other);
  }

  /// No broker of the same history can know another directory than the first one while that is in
  /// use.
  private boolean isContradictedBy(Lineage other) {
    return claim.isFirst() && other.remembersAnotherDirectoryOf(this);
  }

  private boolean remembersAnotherDirectoryOf(Lineage other) {
    UUID seen = claim.seen().get(other.nodeId);
    return seen != null && !seen.equals(other.claim.id());
  }
}
