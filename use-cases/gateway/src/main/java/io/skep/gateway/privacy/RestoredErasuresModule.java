package io.skep.gateway.privacy;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.backup.RestoredErasures;

/// Binds what a broker does after a restore. Needs the port PendingErasures, and BackupPlan.
@Module
public interface RestoredErasuresModule {
  @Binds
  RestoredErasures restoredErasures(RestoredErasuresUseCase useCase);
}
