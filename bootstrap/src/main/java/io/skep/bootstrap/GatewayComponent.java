package io.skep.bootstrap;

import dagger.Component;
import io.skep.adapter.access.AccessModule;
import io.skep.adapter.bpmn.BpmnModule;
import io.skep.adapter.config.GatewayConfig;
import io.skep.adapter.document.DocumentFilesModule;
import io.skep.adapter.grpc.GatewayApiServer;
import io.skep.adapter.grpc.GrpcModule;
import io.skep.adapter.http.HttpModule;
import io.skep.adapter.http.MonitoringServer;
import io.skep.adapter.raft.GatewayMemberModule;
import io.skep.adapter.raft.InternalApi;
import io.skep.adapter.rest.RestModule;
import io.skep.adapter.rest.RestServer;
import io.skep.adapter.sbe.CommandApiClient;
import io.skep.adapter.sbe.EventLoops;
import io.skep.adapter.sbe.SbeModule;
import io.skep.adapter.secret.SecretsModule;
import io.skep.analysis.AnalysisModule;
import io.skep.bootstrap.system.SystemModule;
import io.skep.gateway.GatewayStatusModule;
import io.skep.gateway.GatewayUseCasesModule;
import io.skep.gateway.access.DirectoryCopyModule;
import io.skep.gateway.backup.ForwardedBackupsModule;
import io.skep.gateway.directory.DirectoryUseCasesModule;
import io.skep.gateway.document.DocumentUseCasesModule;
import io.skep.gateway.savedview.SavedViewsModule;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.in.document.DocumentImport;
import io.skep.threads.status.StartProgress;
import jakarta.inject.Singleton;

/// Everything a gateway without a broker is made of.
@Singleton
@Component(
    dependencies = GatewayConfig.class,
    modules = {
      GatewaySettingsModule.class,
      SystemModule.class,
      SecretsModule.class,
      GatewayUseCasesModule.class,
      AnalysisModule.class,
      GatewayStatusModule.class,
      ForwardedBackupsModule.class,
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
      GatewayMemberModule.class,
      BpmnModule.class,
      HttpModule.class
    })
interface GatewayComponent extends ConnectorPorts {
  MonitoringServer monitoring();

  InternalApi internalApi();

  CommandApiClient commandApiClient();

  EventLoops eventLoops();

  GatewayApiServer gatewayApi();

  RestServer rest();

  DocumentImport documentImport();

  DirectoryCopy directory();

  StartProgress progress();

  NodeStatus status();

  @Component.Factory
  interface Factory {
    GatewayComponent create(GatewayConfig config);
  }
}
