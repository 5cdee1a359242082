package io.skep.domain.cluster.admission;

/// Why a replica is held back to protect data.
///
/// @param detail for operators: the cause, and what they can do
public record ReplicaHold(int partitionId, Reason reason, String detail) {

  /// The kinds of holds. Metrics use their names.
  public enum Reason {
    /// It started without its log and has no vote yet.
    CATCHING_UP,
    /// It has its log, but too few other replicas may vote with it.
    NO_MAJORITY,
    /// Its data belongs to another history than the cluster's. It has stopped.
    OTHER_HISTORY
  }
}
