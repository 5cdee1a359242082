package io.skep.port.in.backup;

/// Takes backups when they are due and deletes old ones, while this broker leads the first
/// partition.
public interface ScheduledBackups {

  void start();

  /// Stops starting new backups.
  void stop();

  /// Why the last scheduled backup is missing, or why a log is not shipped; empty if nothing is
  /// wrong.
  String problem();

  /// See [ShippingLags#highestMs].
  default long shippingLagMs() {
    return 0;
  }

  /// How many backups are known to be damaged; 0 on a broker that does not check them.
  default int damaged() {
    return 0;
  }

  /// Returns when all backups that started by `begunMs` will be deleted, if no backup fails. Both
  /// times are epoch milliseconds.
  ///
  /// @return 0 if an operator must delete them, because the schedule deletes no backups or takes
  ///   none to replace them
  default long deletedByMs(long begunMs) {
    return 0;
  }

  /// How many clusters have backups in the store, other than this one and those it has replaced.
  default int foreignClusters() {
    return 0;
  }

  /// How many scheduled backups have failed since this broker started.
  long failures();
}
