package io.skep.adapter.backup;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import io.skep.port.out.backup.BackupFileChecks;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.ShippedLogs;

/// The store of a broker's backups. Needs [BackupSettings].
@Module
public interface BackupStoreModule {
  @Binds
  BackupStore backupStore(StoredBackups backups);

  @Provides
  static ShippedLogs shippedLogs(StoredBackups backups) {
    return backups.logs();
  }

  @Provides
  static BackupFileChecks fileChecks(StoredBackups backups) {
    return backups.fileChecks();
  }
}
