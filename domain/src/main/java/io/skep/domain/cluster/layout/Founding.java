package io.skep.domain.cluster.layout;

/// The settings with which a cluster was founded. It tells clusters apart whose layouts must not be
/// mixed up.
///
/// @param brokers how many there were, 1 or more
/// @param partitions how many there were, 1 or more. These are never removed
/// @param backupId of the backup that it was restored from, 0 if it began empty
public record Founding(int brokers, int partitions, long backupId) {}
