package io.skep.bootstrap;

import dagger.Module;
import dagger.Provides;
import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.access.SignInSettings;
import io.skep.adapter.backup.BackupSettings;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.export.ExportSettings;
import io.skep.adapter.grpc.GatewayApiSettings;
import io.skep.adapter.history.HistorySettings;
import io.skep.adapter.http.MonitoringSettings;
import io.skep.adapter.raft.DataPlace;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.rest.RestSettings;
import io.skep.adapter.sbe.CommandApiSettings;
import io.skep.adapter.tracing.Tracing;
import io.skep.port.in.DiskSettings;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.PartitionSettings;
import io.skep.port.in.admin.ProcessTestSettings;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.in.directory.DirectorySettings;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.in.secret.SecretSettings;
import io.skep.port.out.SpanSink;
import jakarta.inject.Singleton;

/// Hands each part of a broker its settings.
@Module
interface BrokerSettingsModule {
  @Provides
  static GatewaySettings gateway(BrokerConfig config) {
    return config.gateway();
  }

  @Provides
  static GatewayApiSettings gatewayApi(BrokerConfig config) {
    return config.gatewayApi();
  }

  @Provides
  static RestSettings rest(BrokerConfig config) {
    return config.rest();
  }

  @Provides
  static SecretSettings secrets(BrokerConfig config) {
    return config.secrets();
  }

  @Provides
  static DocumentSettings documents(BrokerConfig config) {
    return config.documents();
  }

  @Provides
  static DirectorySettings directory(BrokerConfig config) {
    return config.access().directory();
  }

  @Provides
  static AccessSettings access(BrokerConfig config) {
    return config.access();
  }

  @Provides
  static SignInSettings signIn(BrokerConfig config) {
    return config.signIn();
  }

  @Provides
  static CommandApiSettings commandApi(BrokerConfig config) {
    return config.commandApi();
  }

  @Provides
  static InternalApiSettings internalApi(BrokerConfig config) {
    return config.internalApi();
  }

  @Provides
  static DataPlace dataPlace(BrokerConfig config) {
    return config.dataPlace();
  }

  @Provides
  static MonitoringSettings monitoring(BrokerConfig config) {
    return config.monitoring();
  }

  @Provides
  static PartitionSettings partitions(BrokerConfig config) {
    return config.partitions();
  }

  @Provides
  static DiskSettings disk(BrokerConfig config) {
    return config.disk();
  }

  @Provides
  static HistorySettings history(BrokerConfig config) {
    return config.history();
  }

  @Provides
  static ExportSettings records(BrokerConfig config) {
    return config.records();
  }

  @Provides
  @Singleton
  static SpanSink spans(BrokerConfig config) {
    return config.tracing() == null ? SpanSink.OFF : Tracing.start(config.tracing());
  }

  @Provides
  static BackupSettings backups(BrokerConfig config) {
    return config.backups();
  }

  @Provides
  static BackupPlan backupPlan(BrokerConfig config) {
    return config.backupPlan();
  }

  @Provides
  static ProcessTestSettings processTests(BrokerConfig config) {
    return config.processTests();
  }
}
