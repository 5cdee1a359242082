package io.skep.domain.cluster.admission;

/// The last log entry that a replica knows to be committed.
///
/// @param term of that entry
/// @param index of that entry, -1 if the replica knows of none
public record CommitPoint(long term, long index) {
  public static final CommitPoint NONE = new CommitPoint(0, -1);

  /// The one of the two that is further in the log.
  public CommitPoint max(CommitPoint other) {
    return other.index > index ? other : this;
  }

  /// Whether an entry of a leader's log proves that the leader lacks the committed entry. In one
  /// history every leader from [#term] on has it, and terms never decrease along a log.
  public boolean isContradictedBy(long leaderTerm, long entryTerm, long entryIndex) {
    if (index < 0 || entryIndex < 0 || leaderTerm < term) return false;
    return (entryIndex <= index && entryTerm > term) || (entryIndex >= index && entryTerm < term);
  }
}
