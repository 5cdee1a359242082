package io.skep.domain.cluster.layout;

/// The settings with which a cluster was founded. They distinguish clusters whose layouts must not
/// be mixed up.
///
/// @param brokers the initial number, 1 or more
/// @param partitions the initial number, 1 or more. These partitions are never removed
/// @param backupId of the backup that the cluster was restored from, 0 if it began empty
public record Founding(int brokers, int partitions, long backupId) {}
