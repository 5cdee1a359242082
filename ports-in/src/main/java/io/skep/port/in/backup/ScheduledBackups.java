package io.skep.port.in.backup;

/// Takes backups when they are due and deletes old ones, while this broker leads the first
/// partition.
public interface ScheduledBackups {

  void start();

  /// Begins no more.
  void stop();

  /// Why the last one that was due is not there, or why a log is not shipped; empty if nothing is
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

  /// When all backups that have begun by a time will be deleted, if none fails. Both are epoch
  /// milliseconds.
  ///
  /// @return 0 if that takes somebody's hand: none are deleted, or none are taken in their place
  default long deletedByMs(long begunMs) {
    return 0;
  }

  /// How many clusters have backups in the store, other than this one and those it has replaced.
  default int foreignClusters() {
    return 0;
  }

  /// How many were due and have failed since the start.
  long failures();
}
