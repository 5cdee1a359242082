package io.skep.bootstrap;

import io.skep.adapter.connector.ConnectorWarnings;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.adapter.connector.webhook.WebhookConnector;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.ProcessReader;
import io.skep.http.Admission;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Service;
import io.skep.port.in.DeploymentWarnings;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Webhooks;
import io.skep.port.in.query.Workers;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Where the APIs meet the connectors, which [ConnectorSteps] puts here before any port is open.
/// Stands in for them while they are off.
@Singleton
final class InboundConnectors implements Service, Webhooks, DeploymentWarnings {
  private final Provider<ProcessReader> reader;
  private final Provider<Workers> workers;
  private volatile @Nullable ConnectorSettings settings;
  private volatile @Nullable WebhookConnector webhooks;

  @Inject
  InboundConnectors(Provider<ProcessReader> reader, Provider<Workers> workers) {
    this.reader = reader;
    this.workers = workers;
  }

  /// @param webhooks `null` if they are left to another runtime
  void use(ConnectorSettings settings, @Nullable WebhookConnector webhooks) {
    this.settings = settings;
    this.webhooks = webhooks;
  }

  @Override
  public void admit(RequestHead head, Admission admission) {
    WebhookConnector serving = webhooks;
    if (serving == null) {
      throw Problem.notFound(
          "Expected a gateway that serves webhooks, but they are disabled on this one: see skep.connectors.enabled");
    }
    serving.service().admit(head, admission);
  }

  @Override
  public CompletionStage<Overview> overview(TenantScope scope) {
    WebhookConnector serving = webhooks;
    return serving == null
        ? CompletableFuture.completedFuture(new Overview(false, List.of()))
        : serving.overview(scope);
  }

  @Override
  public CompletionStage<List<Warning>> of(List<Resource> files, ResourcesDeployed deployed) {
    return new ConnectorWarnings(settings, reader.get(), workers.get(), this::webhooksOf)
        .of(files, deployed);
  }

  private List<Item> webhooksOf(Collection<Long> definitionKeys) {
    WebhookConnector serving = webhooks;
    return serving == null ? List.of() : serving.of(definitionKeys);
  }
}
