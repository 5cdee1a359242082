package io.skep.bootstrap;

import io.skep.adapter.config.BrokerConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;

/// The parts of a broker that run in another program's JVM. Starting the servers takes most of a
/// broker's startup time, and many tests need none, so each starts when its port is first
/// requested.
final class EmbeddedProcess {
  private final BrokerComponent broker;
  private final Steps steps;

  /// The stop actions of the running servers, in start order.
  private final Map<Object, Runnable> listening = new LinkedHashMap<>();

  private final List<Integer> ports = new CopyOnWriteArrayList<>();

  EmbeddedProcess(BrokerComponent broker) {
    this.broker = broker;
    // As in [Process], which says why in this order.
    steps =
        new Steps(broker.progress())
            .then("scheduler", () -> {}, broker.scheduler()::stop)
            .then("eventLoops", () -> {}, broker.eventLoops()::stop)
            .then("history", () -> {}, () -> broker.history().stop())
            .then("recordLog", broker.records()::start, broker.records()::stop)
            .then("internalApi", broker.internalApi()::start, broker.internalApi()::stop)
            .then("commandApiClient", () -> {}, broker.commandApiClient()::stop)
            .then("partitions", broker.node()::start, broker.node()::stop)
            .then("exporters", () -> {}, broker.records()::stopExporters)
            .then("directory", () -> broker.directory().start(), () -> broker.directory().stop())
            .then(
                "restoredErasures",
                () -> broker.restoredErasures().start(),
                () -> broker.restoredErasures().stop())
            .then("listeners", () -> {}, this::stopListening);
  }

  /// Before the start.
  void withConnectors(BrokerConfig config) {
    if (config.connectors() != null) ConnectorSteps.add(steps, config, broker, () -> ports);
  }

  void start() {
    steps.start();
  }

  void stop() {
    steps.stop();
  }

  int gatewayPort() {
    var api = broker.gatewayApi().get();
    listen(api, api::start, api::stop, api::port);
    return api.port();
  }

  int restPort() {
    var api = broker.rest().get();
    listen(api, api::start, api::stop, api::port);
    return api.port();
  }

  int monitoringPort() {
    var api = broker.monitoring();
    listen(api, api::start, api::stop, api::port);
    return api.port();
  }

  private synchronized void listen(Object api, Runnable start, Runnable stop, IntSupplier port) {
    if (listening.containsKey(api)) return;
    start.run();
    listening.put(api, stop);
    ports.add(port.getAsInt());
  }

  private synchronized void stopListening() {
    for (Runnable stop : List.copyOf(listening.values()).reversed()) stop.run();
    listening.clear();
  }
}
