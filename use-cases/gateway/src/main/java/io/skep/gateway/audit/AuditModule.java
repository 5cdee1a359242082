package io.skep.gateway.audit;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.access.GatewayAudit;

/// Binds the port for the audit entries of gateways.
@Module
public interface AuditModule {
  @Binds
  GatewayAudit gatewayAudit(GatewayAuditUseCase useCase);

  @Binds
  ForbiddenCommands forbiddenCommands(GatewayAuditUseCase useCase);
}
