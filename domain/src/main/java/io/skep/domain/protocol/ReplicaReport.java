package io.skep.domain.protocol;

import org.jspecify.annotations.Nullable;

/// The status of one replica, as its broker reports it.
///
/// @param position of the last record that it has processed
/// @param history `null` if the replica is not open
/// @param erasure `null` if it knows of none
/// @param backupsGoneByMs when the schedule will have deleted the backups from before that erasure
///   had left the files, epoch milliseconds; 0 if it will not
public record ReplicaReport(
    int partitionId,
    boolean isHealthy,
    long position,
    QueryResult.@Nullable HistoryStatus history,
    @Nullable ErasureReport erasure,
    long backupsGoneByMs) {}
