package io.skep.bootstrap;

import dagger.Component;
import dagger.Lazy;
import io.skep.adapter.access.AccessModule;
import io.skep.adapter.backup.BackupStoreModule;
import io.skep.adapter.bpmn.BpmnModule;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.document.DocumentFilesModule;
import io.skep.adapter.export.ExportModule;
import io.skep.adapter.export.RecordStreams;
import io.skep.adapter.grpc.GatewayApiServer;
import io.skep.adapter.grpc.GrpcModule;
import io.skep.adapter.history.HistoryModule;
import io.skep.adapter.history.LocalHistory;
import io.skep.adapter.http.HttpModule;
import io.skep.adapter.http.MonitoringServer;
import io.skep.adapter.raft.InternalApi;
import io.skep.adapter.raft.RaftModule;
import io.skep.adapter.rest.RestModule;
import io.skep.adapter.rest.RestServer;
import io.skep.adapter.sbe.CommandApiClient;
import io.skep.adapter.sbe.CommandApiServer;
import io.skep.adapter.sbe.EventLoops;
import io.skep.adapter.sbe.SbeModule;
import io.skep.adapter.secret.SecretsModule;
import io.skep.analysis.AnalysisModule;
import io.skep.bootstrap.embedded.InstanceWatch;
import io.skep.bootstrap.embedded.RecordsModule;
import io.skep.bootstrap.system.SystemModule;
import io.skep.gateway.GatewayUseCasesModule;
import io.skep.gateway.access.DirectoryCopyModule;
import io.skep.gateway.backup.BackupsModule;
import io.skep.gateway.directory.DirectoryUseCasesModule;
import io.skep.gateway.document.DocumentUseCasesModule;
import io.skep.gateway.notification.NotifierModule;
import io.skep.gateway.privacy.RestoredErasuresModule;
import io.skep.gateway.savedview.SavedViewsModule;
import io.skep.partition.BrokerUseCasesModule;
import io.skep.partition.backup.Rehearsal;
import io.skep.partition.document.BrokerDocumentsModule;
import io.skep.port.in.Node;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.admin.ClusterClock;
import io.skep.port.in.admin.ClusterPurge;
import io.skep.port.in.backup.RestoredErasures;
import io.skep.port.in.backup.ScheduledBackups;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.in.document.DocumentImport;
import io.skep.port.in.notification.Notifier;
import io.skep.threads.status.StartProgress;
import jakarta.inject.Singleton;

/// Everything a broker is made of. [GatewayComponent] is its sibling; [Main] picks one by role.
@Singleton
@Component(
    dependencies = BrokerConfig.class,
    modules = {
      BrokerSettingsModule.class,
      SystemModule.class,
      SecretsModule.class,
      BrokerUseCasesModule.class,
      GatewayUseCasesModule.class,
      AnalysisModule.class,
      BackupsModule.class,
      BrokerDocumentsModule.class,
      DocumentUseCasesModule.class,
      DirectoryUseCasesModule.class,
      SavedViewsModule.class,
      DocumentFilesModule.class,
      AccessModule.class,
      DirectoryCopyModule.class,
      GrpcModule.class,
      RestModule.class,
      InboundModule.class,
      SbeModule.class,
      BackupStoreModule.class,
      RestoredErasuresModule.class,
      NotifierModule.class,
      PendingErasuresModule.class,
      RaftModule.class,
      HttpModule.class,
      BpmnModule.class,
      ExportModule.class,
      HistoryModule.class,
      RecordsModule.class
    })
interface BrokerComponent extends ConnectorPorts {
  MonitoringServer monitoring();

  InternalApi internalApi();

  RecordStreams records();

  LocalHistory history();

  Node node();

  CommandApiServer commandApi();

  CommandApiClient commandApiClient();

  EventLoops eventLoops();

  /// Not made where the gateway is switched off.
  Lazy<GatewayApiServer> gatewayApi();

  /// Likewise.
  Lazy<RestServer> rest();

  DocumentImport documentImport();

  DirectoryCopy directory();

  StartProgress progress();

  NodeStatus status();

  ClusterClock clock();

  ClusterPurge purge();

  InstanceWatch watch();

  ScheduledBackups scheduledBackups();

  RestoredErasures restoredErasures();

  Notifier notifier();

  /// Needs no part of the broker to be started.
  Rehearsal rehearsal();

  @Component.Factory
  interface Factory {
    BrokerComponent create(BrokerConfig config);
  }
}
