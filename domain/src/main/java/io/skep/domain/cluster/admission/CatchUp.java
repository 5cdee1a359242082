package io.skep.domain.cluster.admission;

/// Decides when a replica that started without its log has everything that it may have acknowledged
/// before. Until then it neither votes nor stands for election. Not safe for use by several
/// threads.
public final class CatchUp {
  private long leaderTerm;
  private long targetIndex = Long.MAX_VALUE;

  /// Takes note of a leader's message.
  ///
  /// @param committedIndex what the leader has committed
  /// @param newestTerm the highest term that any broker reports for the partition
  /// @return whether the replica may follow this leader. It has forgotten its own term, and must
  ///   not help a deposed leader to a majority
  public boolean follow(long term, long committedIndex, long newestTerm) {
    if (term < newestTerm) return false;
    // The target is each leader's first index, because under load a replica never reaches the
    // newest.
    if (term > leaderTerm) {
      leaderTerm = term;
      targetIndex = committedIndex;
    }
    return true;
  }

  /// Whether a replica that has applied the log up to here has caught up. A new leader's committed
  /// index may be too low, so it also takes an entry of that leader's term.
  public boolean isReachedAt(CommitPoint applied) {
    return applied.index() >= targetIndex && applied.term() >= leaderTerm;
  }
}
