package io.skep.bootstrap;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.GatewayConfig;
import io.skep.adapter.grpc.GatewayApiServer;
import io.skep.adapter.http.MonitoringSettings;
import io.skep.adapter.raft.StartGate;
import io.skep.adapter.rest.RestServer;
import io.skep.adapter.rest.console.ConsoleRoutes;
import io.skep.bootstrap.command.RestoreAtStart;
import io.skep.bootstrap.security.CertificateWatch;
import io.skep.bootstrap.system.LoggedOperatorLog;
import io.skep.bootstrap.training.WarmUp;
import io.skep.port.in.NodeStatus;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A broker or a gateway that can be started and stopped once.
///
/// @param banner what to tell whoever starts it
/// @param afterwards what may be done once everything is started; must not wait
record Process(Steps steps, NodeStatus status, Supplier<Banner> banner, Runnable afterwards) {

  /// A broker that may wait for a restore. Its start then ends with [RestoreAtStart.Restored].
  static Process ofBroker(
      Configuration configuration, BrokerConfig config, Map<String, String> variables) {
    BrokerComponent broker = DaggerBrokerComponent.factory().create(config);
    StartGate gate = RestoreAtStart.of(configuration, config, broker.progress(), variables);
    if (gate != null) broker.internalApi().startThrough(gate);
    return of(config, broker);
  }

  /// The steps of every broker, up to the servers for clients. Monitoring comes first, so that
  /// probes are told what is still missing, and clients come last. The stop goes backwards:
  /// listeners, then what they have taken on, then the logs.
  ///
  /// @param opensPorts whether the monitoring and command APIs start, see [EmbeddedProcess]
  static Steps brokerSteps(BrokerConfig config, BrokerComponent broker, boolean opensPorts) {
    CertificateWatch certificates = certificates(config.monitoring());
    var steps =
        new Steps(broker.progress())
            .then("scheduler", () -> {}, broker.scheduler()::stop)
            .then("certificates", certificates::start, certificates::stop)
            .then("eventLoops", () -> {}, broker.eventLoops()::stop);
    if (opensPorts)
      steps.then(
          "monitoringApi", () -> broker.monitoring().start(), () -> broker.monitoring().stop());
    steps
        .then("tracing", () -> {}, broker.spans()::stop)
        .then("upgradeCheck", () -> broker.internalApi().refuseOlderPeers(), () -> {})
        .then("history", () -> broker.history().start(), () -> broker.history().stop())
        .then("recordLog", () -> broker.records().start(), () -> broker.records().stop())
        .then("internalApi", () -> broker.internalApi().start(), () -> broker.internalApi().stop())
        .abandoning(() -> broker.internalApi().abandonStart())
        .then("commandApiClient", () -> {}, () -> broker.commandApiClient().stop())
        .then("partitions", () -> broker.node().start(), () -> broker.node().stop())
        // They tell the partitions how far they are.
        .then("exporters", () -> {}, () -> broker.records().stopExporters())
        .then(
            "scheduledBackups",
            () -> broker.scheduledBackups().start(),
            () -> broker.scheduledBackups().stop());
    if (opensPorts)
      steps.then("commandApi", () -> broker.commandApi().start(), () -> broker.commandApi().stop());
    steps.then("directory", () -> broker.directory().start(), () -> broker.directory().stop());
    steps.then(
        "restoredErasures",
        () -> broker.restoredErasures().start(),
        () -> broker.restoredErasures().stop());
    steps.then(
        "documentImport",
        () -> broker.documentImport().start(),
        () -> broker.documentImport().stop());
    if (config.notifications().isOn())
      steps.then("notifications", () -> broker.notifier().start(), () -> broker.notifier().stop());
    return steps;
  }

  static Process of(BrokerConfig config, BrokerComponent broker) {
    Steps steps = brokerSteps(config, broker, true);
    if (config.gatewayEnabled()) {
      steps.then("restApi", () -> broker.rest().get().start(), () -> broker.rest().get().stop());
      steps.then(
          "gatewayApi",
          () -> broker.gatewayApi().get().start(),
          () -> broker.gatewayApi().get().stop());
      if (config.connectors() != null)
        ConnectorSteps.add(steps, config, broker, () -> portsOf(broker.rest().get()));
    }
    return new Process(
        steps,
        broker.status(),
        () ->
            Banner.of(
                config,
                config.gatewayEnabled() ? portOf(broker.rest().get()) : null,
                ConsoleRoutes.isBundled()),
        new WarmUp(broker.reader(), isAlone(config))::start);
  }

  private static boolean isAlone(BrokerConfig config) {
    return config.partitions().replicationFactor() == 1;
  }

  static Process of(GatewayConfig config, GatewayComponent gateway) {
    GatewayApiServer gatewayApi = gateway.gatewayApi();
    CertificateWatch certificates = certificates(config.monitoring());
    var steps =
        new Steps(gateway.progress())
            .then("scheduler", () -> {}, gateway.scheduler()::stop)
            .then("certificates", certificates::start, certificates::stop)
            .then("eventLoops", () -> {}, gateway.eventLoops()::stop)
            .then(
                "monitoringApi",
                () -> gateway.monitoring().start(),
                () -> gateway.monitoring().stop())
            .then("tracing", () -> {}, gateway.spans()::stop)
            .then("upgradeCheck", gateway.internalApi()::refuseOlderPeers, () -> {})
            .then(
                "internalApi",
                () -> gateway.internalApi().start(),
                () -> gateway.internalApi().stop())
            .then("commandApiClient", () -> {}, () -> gateway.commandApiClient().stop())
            .then("directory", gateway.directory()::start, gateway.directory()::stop)
            .then("documentImport", gateway.documentImport()::start, gateway.documentImport()::stop)
            .then("restApi", gateway.rest()::start, gateway.rest()::stop)
            .then("gatewayApi", gatewayApi::start, gatewayApi::stop);
    if (config.connectors() != null)
      ConnectorSteps.add(steps, config, gateway, () -> portsOf(gateway.rest()));
    return new Process(
        steps,
        gateway.status(),
        () -> Banner.of(config, portOf(gateway.rest()), ConsoleRoutes.isBundled()),
        () -> {});
  }

  private static @Nullable Integer portOf(RestServer rest) {
    return rest.isRunning() ? rest.port() : null;
  }

  private static List<Integer> portsOf(RestServer rest) {
    return rest.isRunning() ? List.of(rest.port()) : List.of();
  }

  private static CertificateWatch certificates(MonitoringSettings monitoring) {
    return new CertificateWatch(
        monitoring.certificates(), new LoggedOperatorLog(), InstantSource.system());
  }
}
