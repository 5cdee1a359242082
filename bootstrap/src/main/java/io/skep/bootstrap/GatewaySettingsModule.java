package io.skep.bootstrap;

import dagger.Module;
import dagger.Provides;
import io.skep.adapter.config.GatewayConfig;
import io.skep.port.in.directory.DirectorySettings;

/// Provides what is derived from the settings. Dagger binds the components of [GatewayConfig]
/// itself, because it is a dependency of [GatewayComponent].
@Module
interface GatewaySettingsModule {
  @Provides
  static DirectorySettings directory(GatewayConfig config) {
    return config.access().directory();
  }
}
