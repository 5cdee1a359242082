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

  /// Whether a leader has committed less than this in the same term, which then has had two
  /// leaders. Holds only for a point from before the replica's start, as later messages overtake
  /// each other.
  ///
  /// @param ownTerm the replica's current term; a deposed leader may well have committed less
  public boolean isBeyond(long leaderTerm, long leaderCommittedIndex, long ownTerm) {
    return leaderTerm == term && ownTerm == term && leaderCommittedIndex < index;
  }

  /// Whether an entry of a leader's log proves that the leader lacks the committed entry. In one
  /// history every leader from [#term] on has it, and terms never decrease along a log.
  public boolean isContradictedBy(long leaderTerm, long entryTerm, long entryIndex) {
    if (index < 0 || entryIndex < 0 || leaderTerm < term) return false;
    return (entryIndex <= index && entryTerm > term) || (entryIndex >= index && entryTerm < term);
  }
}
