package io.skep.gateway.backup;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.backup.Backups;
import io.skep.port.in.backup.ScheduledBackups;

/// Binds the ports for backups. Needs what [GatewayUseCasesModule] does, the ports BackupStore and
/// ClusterLeases, and BackupPlan.
@Module
public interface BackupsModule {
  @Binds
  Backups backups(BackupsUseCase useCase);

  @Binds
  ScheduledBackups scheduledBackups(ScheduledBackupsUseCase useCase);
}
