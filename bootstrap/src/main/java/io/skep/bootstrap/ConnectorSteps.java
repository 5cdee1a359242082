package io.skep.bootstrap;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.GatewayConfig;
import io.skep.adapter.connector.OutboundConnectors;
import io.skep.adapter.connector.core.Cluster;
import io.skep.adapter.connector.core.Documents;
import io.skep.adapter.connector.core.JsonFeel;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.http.MemberPorts;
import io.skep.adapter.connector.http.Resolver;
import io.skep.adapter.connector.identity.PodIdentities;
import io.skep.adapter.connector.job.ConnectorWorker;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.adapter.connector.webhook.WebhookConnector;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.Broker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// Puts the connectors together, and among the steps of a start. Loaded only if they are on.
final class ConnectorSteps {
  private static final Duration STOP_GRACE = Duration.ofSeconds(5);

  private ConnectorSteps() {}

  /// @param listening the ports that the configuration does not tell: that of REST may be taken by
  ///   another program, and a broker in a test's JVM chooses its own when they are wanted
  static void add(
      Steps steps, BrokerConfig config, ConnectorPorts ports, Supplier<List<Integer>> listening) {
    int commandPort = config.commandApi().port();
    var configured =
        List.of(
            config.gatewayApi().port(),
            config.monitoring().port(),
            config.internalApi().port(),
            commandPort);
    int nodeId = config.commandApi().localNodeId();
    var members =
        new MemberPorts(
            () -> both(configured, listening), commandPort, () -> brokersBut(nodeId, ports));
    add(steps, config.connectors(), members, ports);
  }

  static void add(
      Steps steps, GatewayConfig config, ConnectorPorts ports, Supplier<List<Integer>> listening) {
    var configured = List.of(config.gatewayApi().port(), config.monitoring().port());
    var members =
        new MemberPorts(() -> both(configured, listening), 0, () -> brokersBut(-1, ports));
    add(steps, config.connectors(), members, ports);
  }

  private static Set<Integer> both(List<Integer> configured, Supplier<List<Integer>> listening) {
    var ports = new HashSet<>(configured);
    ports.addAll(listening.get());
    return ports;
  }

  private static List<Address> brokersBut(int nodeId, ConnectorPorts ports) {
    return ports.topology().topology().brokers().stream()
        .filter(broker -> broker.nodeId() != nodeId)
        .map(Broker::commandApi)
        .toList();
  }

  private static void add(
      Steps steps, ConnectorSettings settings, MemberPorts members, ConnectorPorts ports) {
    var cluster = new Cluster(ports.gateway(), ports.access());
    var http = new GuardedHttp(settings.http(), members, Resolver.SYSTEM);
    var core =
        new ConnectorCore(
            settings,
            cluster,
            new JsonFeel(ports.reader(), InstantSource.system()),
            http,
            new Documents(ports.documents(), cluster),
            ports.secretStore());
    var identities =
        PodIdentities.of(settings.identities(), System.getenv(), http, InstantSource.system());
    boolean servesWebhooks = ConnectorSettings.WEBHOOK_TYPES.stream().anyMatch(settings::serves);
    ports.inbound().use(settings, servesWebhooks ? webhooks(core, ports) : null);
    steps.then("connectorCalls", () -> {}, core.http()::close);
    var worker =
        new ConnectorWorker(
            OutboundConnectors.of(core, identities, InstantSource.system()),
            core,
            ports.jobs(),
            ports.topology(),
            ports.scheduler(),
            ports.connectorMetrics(),
            ports.spans(),
            ports.membership()::providerPauses);
    steps.then("connectorJobs", worker::start, () -> worker.stop(STOP_GRACE));
  }

  private static WebhookConnector webhooks(ConnectorCore core, ConnectorPorts ports) {
    return new WebhookConnector(
        core,
        ports.gateway(),
        ports.topology(),
        ports.membership()::guards,
        ports.webhookMetrics(),
        ports.scheduler(),
        ports.time());
  }
}
