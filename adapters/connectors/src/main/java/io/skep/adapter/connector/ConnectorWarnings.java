package io.skep.adapter.connector;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ProcessReader;
import io.skep.port.in.DeploymentWarnings;
import io.skep.port.in.query.Webhooks;
import io.skep.port.in.query.Workers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Warns of connectors that nothing serves, and of webhooks that cannot work. Also for a gateway
/// whose connectors are off.
public final class ConnectorWarnings implements DeploymentWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectorWarnings.class);

  /// The answer to a deployment waits no longer, since clients give up after ten seconds. The log
  /// still gets the warnings.
  private static final int PATIENCE_SECONDS = 9;

  private static final int MOST_WARNINGS = 100;
  private static final Set<String> BUILT_IN =
      Set.of(ConnectorSettings.REST, ConnectorSettings.SEND_MESSAGE, ConnectorSettings.WEBHOOK);

  private final @Nullable ConnectorSettings settings;
  private final ProcessReader reader;
  private final Workers workers;
  private final Function<Collection<Long>, List<Webhooks.Item>> webhooks;

  /// @param settings `null` if connectors are off
  /// @param webhooks gives those of some process definitions, and may wait
  public ConnectorWarnings(
      @Nullable ConnectorSettings settings,
      ProcessReader reader,
      Workers workers,
      Function<Collection<Long>, List<Webhooks.Item>> webhooks) {
    this.settings = settings;
    this.reader = reader;
    this.workers = workers;
    this.webhooks = webhooks;
  }

  @Override
  public CompletionStage<List<Warning>> of(List<Resource> files, ResourcesDeployed deployed) {
    List<Resource> concerned = files.stream().filter(this::mayHaveConnectors).toList();
    if (concerned.isEmpty() || deployed.processes().isEmpty()) return completedFuture(List.of());
    return CompletableFuture.supplyAsync(
            () -> logged(find(concerned, deployed)),
            task -> Thread.ofVirtual().name("deployment-warnings").start(task))
        .exceptionally(
            failure -> {
              LOG.warn("Could not check the connectors of a deployment: {}", failure.toString());
              return List.of();
            })
        .completeOnTimeout(List.of(), PATIENCE_SECONDS, SECONDS);
  }

  /// Spares most deployments a second reading of their models.
  private boolean mayHaveConnectors(Resource file) {
    String text = reader.text(file);
    return text.contains("io.camunda") || text.contains("inbound.type");
  }

  private List<Warning> find(List<Resource> files, ResourcesDeployed deployed) {
    var warnings = new ArrayList<Warning>();
    Set<String> askedFor = null;
    boolean hasWebhooks = false;
    for (ProcessModel model : modelsOf(files)) {
      for (ConnectorElement element : model.connectors()) {
        if (isServed(element)) {
          hasWebhooks |= element.isInbound();
          continue;
        }
        if (!element.isInbound()) {
          if (askedFor == null)
            askedFor = workers.askedFor(deployed.tenantId()).toCompletableFuture().join();
          if (askedFor.contains(element.type())) continue;
        }
        warnings.add(new Warning(model.bpmnProcessId(), element.elementId(), unserved(element)));
      }
    }
    if (!hasWebhooks) return warnings;
    for (var item :
        webhooks.apply(deployed.processes().stream().map(DeployedProcess::key).toList()))
      if (item.state() != Webhooks.State.LISTENING)
        warnings.add(new Warning(item.bpmnProcessId(), item.elementId(), item.problem()));
    return warnings;
  }

  private List<ProcessModel> modelsOf(List<Resource> files) {
    var models = new ArrayList<ProcessModel>();
    for (Resource file : files)
      if (reader.read(file.name(), file.content()) instanceof ProcessReader.Readable readable)
        models.addAll(readable.processes());
    return models;
  }

  private static boolean isBuiltIn(ConnectorElement element) {
    String type = element.type();
    return (BUILT_IN.contains(type) || OptionalConnector.of(type) != null)
        && element.isInbound() == ConnectorSettings.WEBHOOK_TYPES.contains(type);
  }

  private boolean isServed(ConnectorElement element) {
    return settings != null && isBuiltIn(element) && settings.serves(element.type());
  }

  private String unserved(ConnectorElement element) {
    String type = element.type();
    if (isBuiltIn(element))
      return howToEnable(type) + ", unless another gateway or a connector runtime serves it.";
    return element.isInbound()
        ? "Skep has no connector of type '%s'. Run a connector runtime that provides it, or publish the message through the API."
            .formatted(type)
        : "No worker has requested jobs of type '%s'. Run a connector runtime that provides it, or your own job worker."
            .formatted(type);
  }

  private String howToEnable(String type) {
    OptionalConnector optional = OptionalConnector.of(type);
    if (settings == null)
      return "Connectors are disabled. Set skep.connectors.enabled=true%s to run '%s'"
          .formatted(optional == null ? "" : " and " + optional.key() + "=true", type);
    String disabled = "The connector '%s' is disabled. ".formatted(type);
    if (optional != null && !settings.enabled().contains(optional))
      return disabled + "Set " + optional.key() + "=true";
    return disabled + "Remove it from skep.connectors.disabledTypes";
  }

  private static List<Warning> logged(List<Warning> all) {
    List<Warning> told = all.subList(0, Math.min(all.size(), MOST_WARNINGS));
    for (Warning warning : told) {
      // A property may have line breaks.
      String message = warning.message().replaceAll("\\p{Cc}", " ");
      LOG.warn(
          "Element '{}' of the deployed process '{}': {}",
          warning.elementId(),
          warning.bpmnProcessId(),
          message);
    }
    return told;
  }
}
