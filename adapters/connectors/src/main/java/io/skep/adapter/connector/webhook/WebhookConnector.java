package io.skep.adapter.connector.webhook;

import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.WebhookSettings;
import io.skep.domain.requirement.RequirementStatus;
import io.skep.http.Service;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.TopologyQuery;
import io.skep.port.in.query.Webhooks;
import io.skep.port.out.Clock;
import io.skep.port.out.Scheduler;
import io.skep.port.out.WebhookMetrics;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// The webhooks of a gateway. It has nothing to start or stop: all its work is for a request, on a
/// virtual thread.
public final class WebhookConnector implements Webhooks {
  private final Executor workers = task -> Thread.ofVirtual().name("webhook").start(task);
  private final Service service;
  private final Inspection inspection;

  /// Puts the parts together; asks nothing of the cluster yet.
  public WebhookConnector(
      ConnectorCore core,
      CommandGateway commands,
      TopologyQuery topology,
      Supplier<RequirementStatus> guards,
      WebhookMetrics metrics,
      Scheduler scheduler,
      Clock clock) {
    WebhookSettings settings = core.settings().webhooks();
    var reader = new WebhookReader(core.feel(), settings.messageTtl(), core.settings()::serves);
    var copy =
        new CatalogCopy(
            commands,
            scheduler,
            workers,
            (fingerprint, all) -> Catalog.of(fingerprint, all, reader, settings.maxRate()));
    var registry =
        new Registry(copy, commands, scheduler, () -> topology.topology().partitionCount());
    var keys = new JwkSets(uri -> core.http().get(uri, JwkSets.MAX_BYTES), clock);
    service =
        new WebhookService(
            core, registry, guards, new Tokens(keys, clock), metrics, clock, workers);
    inspection = new Inspection(core, registry, reader);
  }

  /// Answers the requests below [Webhooks#PATH].
  public Service service() {
    return service;
  }

  @Override
  public CompletionStage<Overview> overview(TenantScope scope) {
    return CompletableFuture.supplyAsync(() -> new Overview(true, inspection.list(scope)), workers);
  }

  /// The webhooks of some process definitions. Waits for the cluster.
  ///
  /// @throws io.skep.http.Problem if it does not answer
  public List<Item> of(Collection<Long> definitionKeys) {
    return inspection.of(definitionKeys);
  }
}
