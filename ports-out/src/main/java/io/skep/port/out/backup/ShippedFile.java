package io.skep.port.out.backup;

/// A file with consecutive entries of a shipped log. Files of different leaders may overlap.
///
/// @param backupId of the backup that the log follows
/// @param firstMs the time of the first entry, epoch milliseconds; `lastMs` likewise
/// @param nextBackupId of the backup whose mark is the last entry, 0 if that is no mark
public record ShippedFile(
    long backupId,
    int partitionId,
    long firstIndex,
    long lastIndex,
    long firstMs,
    long lastMs,
    long nextBackupId) {}
