package io.skep.bootstrap;

import dagger.Module;
import dagger.Provides;
import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.access.SignInSettings;
import io.skep.adapter.config.GatewayConfig;
import io.skep.adapter.grpc.GatewayApiSettings;
import io.skep.adapter.http.MonitoringSettings;
import io.skep.adapter.raft.GatewayMemberSettings;
import io.skep.adapter.rest.RestSettings;
import io.skep.adapter.sbe.CommandApiSettings;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.admin.ProcessTestSettings;
import io.skep.port.in.directory.DirectorySettings;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.in.secret.SecretSettings;

/// Hands each part of a gateway its settings.
@Module
interface GatewaySettingsModule {
  @Provides
  static GatewaySettings gateway(GatewayConfig config) {
    return config.gateway();
  }

  @Provides
  static GatewayApiSettings gatewayApi(GatewayConfig config) {
    return config.gatewayApi();
  }

  @Provides
  static RestSettings rest(GatewayConfig config) {
    return config.rest();
  }

  @Provides
  static SecretSettings secrets(GatewayConfig config) {
    return config.secrets();
  }

  @Provides
  static DocumentSettings documents(GatewayConfig config) {
    return config.documents();
  }

  @Provides
  static DirectorySettings directory(GatewayConfig config) {
    return config.access().directory();
  }

  @Provides
  static AccessSettings access(GatewayConfig config) {
    return config.access();
  }

  @Provides
  static SignInSettings signIn(GatewayConfig config) {
    return config.signIn();
  }

  @Provides
  static CommandApiSettings commandApi(GatewayConfig config) {
    return config.commandApi();
  }

  @Provides
  static GatewayMemberSettings member(GatewayConfig config) {
    return config.member();
  }

  @Provides
  static MonitoringSettings monitoring(GatewayConfig config) {
    return config.monitoring();
  }

  @Provides
  static ProcessTestSettings processTests(GatewayConfig config) {
    return config.processTests();
  }
}
