package io.skep.gateway.backup;

import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.RestorePoint;
import java.util.List;

/// The backup and log entries that [RestorePlanner] has chosen for a [RestoreRequest].
///
/// @param completeUntilMs no partition lacks a change up to this time, epoch milliseconds
/// @param warnings describe the data in the store that the restore omits
/// @param damages what is wrong with each newer backup that the restore does not need
public record RestorePlan(
    RestorePoint point,
    Backup backup,
    StoredCluster cluster,
    long completeUntilMs,
    List<String> warnings,
    List<String> damages) {}
