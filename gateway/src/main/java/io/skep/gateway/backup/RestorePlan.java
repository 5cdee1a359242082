package io.skep.gateway.backup;

import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.RestorePoint;
import java.util.List;

/// What a [RestoreRequest] comes to in a store.
///
/// @param completeUntilMs no partition lacks a change up to this time, epoch milliseconds
/// @param warnings sentences about what the store has and the restore leaves out
/// @param damages what is wrong with each newer backup that the restore does not need
public record RestorePlan(
    RestorePoint point,
    Backup backup,
    StoredCluster cluster,
    long completeUntilMs,
    List<String> warnings,
    List<String> damages) {}
