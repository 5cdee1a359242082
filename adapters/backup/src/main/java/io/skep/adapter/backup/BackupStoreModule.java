package io.skep.adapter.backup;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.backup.BackupFileChecks;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.ClusterLeases;
import io.skep.port.out.backup.ShippedLogs;
import jakarta.inject.Singleton;

/// The store of a broker's backups. Needs [BackupSettings].
@Module
public interface BackupStoreModule {
  @Provides
  @Singleton
  static StoredBackups storedBackups(BackupSettings settings, TrustedClock clock) {
    return new StoredBackups(settings, clock);
  }

  @Binds
  BackupStore backupStore(StoredBackups backups);

  @Provides
  static ClusterLeases leases(StoredBackups backups) {
    return backups.leases();
  }

  @Provides
  static ShippedLogs shippedLogs(StoredBackups backups) {
    return backups.logs();
  }

  @Provides
  static BackupFileChecks fileChecks(StoredBackups backups) {
    return backups.fileChecks();
  }
}
