package io.skep.bootstrap;

import dagger.Module;
import dagger.Provides;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.tracing.Tracing;
import io.skep.port.in.directory.DirectorySettings;
import io.skep.port.out.SpanSink;
import jakarta.inject.Singleton;

/// Provides what is derived from the settings. Dagger binds the components of [BrokerConfig]
/// itself, because it is a dependency of [BrokerComponent].
@Module
interface BrokerSettingsModule {
  @Provides
  static DirectorySettings directory(BrokerConfig config) {
    return config.access().directory();
  }

  @Provides
  @Singleton
  static SpanSink spans(BrokerConfig config) {
    return config.tracing() == null ? SpanSink.OFF : Tracing.start(config.tracing());
  }
}
