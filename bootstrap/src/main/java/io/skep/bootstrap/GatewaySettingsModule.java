package io.skep.bootstrap;

import dagger.Module;
import dagger.Provides;
import io.skep.adapter.config.GatewayConfig;
import io.skep.adapter.tracing.Tracing;
import io.skep.port.in.directory.DirectorySettings;
import io.skep.port.out.SpanSink;
import jakarta.inject.Singleton;

/// Provides what is derived from the settings. Dagger binds the components of [GatewayConfig]
/// itself, because it is a dependency of [GatewayComponent].
@Module
interface GatewaySettingsModule {
  @Provides
  static DirectorySettings directory(GatewayConfig config) {
    return config.access().directory();
  }

  @Provides
  @Singleton
  static SpanSink spans(GatewayConfig config) {
    return config.tracing() == null ? SpanSink.OFF : Tracing.start(config.tracing());
  }
}
