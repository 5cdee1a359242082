package io.skep.domain.cluster.layout;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/// The end of one replica's log, as a [Survivor] reports it. A forced recovery keeps the longest
/// log.
///
/// @param base see [PartitionLayout#base]
/// @param lastTerm of the last entry, committed or not
/// @param lastIndex of that entry
/// @param currentTerm the highest term that the replica has seen
/// @param timeMs of the last command, epoch milliseconds; 0 if it is not known
/// @param isCatchingUp whether the replica has lost its log and not yet fetched all of it
public record SurvivingLog(
    int partitionId,
    long base,
    long lastTerm,
    long lastIndex,
    long currentTerm,
    long timeMs,
    boolean isCatchingUp) {
  /// Raft's order: entries of an older term may have been replaced, however many they are.
  ///
  /// @param earlier the fork of the last recovery, or `null`. Its longest log still ranks above the
  ///   shorter ones if only they have received the entry with the new members
  static Comparator<SurvivingLog> byLength(Recovery.@Nullable Fork earlier) {
    return Comparator.comparingLong((SurvivingLog log) -> log.rankedTerm(earlier))
        .thenComparingLong(SurvivingLog::lastIndex);
  }

  private long rankedTerm(Recovery.@Nullable Fork earlier) {
    return earlier != null && lastTerm == earlier.lastTerm() && lastIndex == earlier.lastIndex()
        ? earlier.term()
        : lastTerm;
  }
}
