package io.skep.gateway.backup;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.backup.Backups;

/// Backups on a gateway without a broker. Needs what [GatewayUseCasesModule] offers.
@Module
public interface ForwardedBackupsModule {
  @Binds
  Backups backups(ForwardedBackups backups);
}
