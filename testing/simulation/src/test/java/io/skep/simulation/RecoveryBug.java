package io.skep.simulation;

/// Mistakes in the handling of lost disks and restores, which [Disasters] has to find.
enum RecoveryBug {
  /// A readmitted broker votes at once.
  EMPTY_REPLICA_VOTES(RecoveryCluster.SERVES_LESS),
  /// A replica that has not caught up votes after its next restart.
  CATCH_UP_ENDED_BY_RESTART(RecoveryCluster.SERVES_LESS),
  /// Brokers that founded an empty cluster continue when the survivor returns.
  SURVIVOR_IGNORED(RecoveryCluster.SERVES_LESS),
  /// Brokers replicate with each other without comparing their histories.
  OTHER_HISTORY_TRUSTED(RecoveryCluster.OVERWRITTEN);

  /// How the message of the invariant that it breaks begins.
  final String symptom;

  RecoveryBug(String symptom) {
    this.symptom = symptom;
  }
}
