package io.skep.domain.cluster.layout;

import java.util.Comparator;

/// The end of one replica's log.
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
  static final Comparator<SurvivingLog> BY_LENGTH =
      Comparator.comparingLong(SurvivingLog::lastTerm).thenComparingLong(SurvivingLog::lastIndex);
}
