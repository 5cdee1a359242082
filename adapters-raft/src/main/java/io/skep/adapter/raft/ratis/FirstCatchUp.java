package io.skep.adapter.raft.ratis;

import io.skep.domain.cluster.admission.CatchUp;
import io.skep.domain.cluster.admission.CommitPoint;

/// Decides whether a replica has caught up with a leader at least once since its start. Needs
/// nothing from the leader but its ordinary messages. Safe for use by any thread.
final class FirstCatchUp {
  private final CatchUp catchUp = new CatchUp();
  private volatile boolean isDone;

  /// Takes note of a leader's entries or heartbeat.
  ///
  /// @param committedIndex what the leader has committed
  /// @param ownTerm the replica's current term; a deposed leader does not count
  void follow(long term, long committedIndex, long ownTerm) {
    if (isDone) return;
    synchronized (this) {
      catchUp.follow(term, committedIndex, ownTerm);
    }
  }

  /// Once true it stays true.
  ///
  /// @param isLeading whether the replica leads and has applied its log
  boolean isDone(CommitPoint applied, boolean isLeading) {
    if (isDone) return true;
    synchronized (this) {
      if (isLeading || catchUp.isReachedAt(applied)) isDone = true;
      return isDone;
    }
  }
}
