package io.skep.bootstrap;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.GatewayConfig;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.harness.Await;
import io.skep.harness.Cluster;
import io.skep.harness.ClusterSpec;
import io.skep.harness.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A [Cluster] in the test's JVM. A single broker is an [EmbeddedBroker], which starts faster and
/// opens a port only when asked for it.
public final class InJvmCluster implements Cluster {
  // Starts Skep itself: other tests start it through this class.

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final ClusterSpec spec;
  private final List<Ports> memberPorts;
  private final Map<Integer, Node> running = new ConcurrentHashMap<>();
  private final List<Steps> gateways = new ArrayList<>();
  private volatile EmbeddedBroker embedded;

  private record Node(
      BrokerComponent component,
      IntSupplier grpcPort,
      IntSupplier restPort,
      IntSupplier monitoringPort,
      Runnable stop) {}

  /// Starts nothing yet.
  public InJvmCluster(ClusterSpec spec) {
    this.spec = spec;
    memberPorts = Stream.generate(Ports::free).limit(isSingle() ? 0 : spec.brokers()).toList();
  }

  private boolean isSingle() {
    return spec.brokers() == 1;
  }

  @Override
  public InJvmCluster start() {
    try {
      if (isSingle()) {
        startEmbedded();
      } else {
        // In parallel, because the brokers wait for each other.
        CompletableFuture.allOf(
                IntStream.range(0, spec.brokers())
                    .mapToObj(
                        nodeId ->
                            CompletableFuture.runAsync(
                                () -> startMember(nodeId), Thread::startVirtualThread))
                    .toArray(CompletableFuture<?>[]::new))
            .join();
      }
      running.keySet().forEach(this::awaitReady);
      return this;
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
  }

  @Override
  public void start(int nodeId) {
    if (isSingle()) startEmbedded();
    else startMember(nodeId);
    awaitReady(nodeId);
  }

  private void startEmbedded() {
    var broker = EmbeddedBroker.start(spec.directoryOf(0), settings(0, new Ports(0, 0, 0, 0, 0)));
    embedded = broker;
    running.put(
        0,
        new Node(
            broker.component(),
            broker::gatewayPort,
            broker::restPort,
            broker::monitoringPort,
            broker::close));
  }

  private static Inputs inputs(Map<String, String> settings, Path directory) {
    var arguments = new ArrayList<String>();
    settings.forEach((key, value) -> arguments.add(key + "=" + value));
    return new Inputs(arguments, Map.of(), Map.of(), null, directory, directory);
  }

  /// Starts a standalone gateway for a cluster of several brokers, and stops it in [#close]. It has
  /// none of the spec's settings, and need not be ready on return.
  Ports startGateway(String name, Map<String, String> settings) {
    Ports ports = Ports.free();
    var all = new LinkedHashMap<>(settings);
    all.put("zeebe.gateway.cluster.memberId", name);
    all.put(
        "zeebe.gateway.cluster.initialContactPoints",
        "127.0.0.1:" + memberPorts.getFirst().internal());
    all.put("zeebe.gateway.cluster.requestTimeout", TIMEOUT.toSeconds() + "s");
    all.put("zeebe.gateway.network.host", "127.0.0.1");
    all.put("zeebe.gateway.network.port", Integer.toString(ports.gateway()));
    all.put("zeebe.gateway.monitoring.port", Integer.toString(ports.monitoring()));
    all.put("server.port", Integer.toString(ports.rest()));
    var config = GatewayConfig.of(Configuration.load(Role.GATEWAY, inputs(all, spec.directory())));
    Steps steps = Process.of(config, DaggerGatewayComponent.factory().create(config)).steps();
    gateways.add(steps);
    steps.start();
    return ports;
  }

  /// Starts a single broker with all its ports. It need not be ready on return.
  InJvmCluster startUnready() {
    Ports ports = Ports.free();
    start(
        0,
        ports,
        BrokerConfig.of(
            Configuration.load(Role.BROKER, inputs(settings(0, ports), spec.directory()))));
    return this;
  }

  private void startMember(int nodeId) {
    startMember(nodeId, Map.of());
  }

  /// Starts one of several brokers with changed settings. It need not be ready on return.
  void startMember(int nodeId, Map<String, String> changed) {
    start(nodeId, memberPorts.get(nodeId), configOf(nodeId, changed));
  }

  private void start(int nodeId, Ports ports, BrokerConfig config) {
    BrokerComponent component = DaggerBrokerComponent.factory().create(config);
    Steps steps = Process.of(config, component).steps();
    running.put(
        nodeId, new Node(component, ports::gateway, ports::rest, ports::monitoring, steps::stop));
    steps.start();
  }

  /// The configuration of one of several brokers, with changed settings.
  BrokerConfig configOf(int nodeId, Map<String, String> changed) {
    return BrokerConfig.of(configurationOf(nodeId, changed));
  }

  Configuration configurationOf(int nodeId, Map<String, String> changed) {
    Map<String, String> settings = settings(nodeId, memberPorts.get(nodeId));
    settings.putAll(changed);
    return Configuration.load(Role.BROKER, inputs(settings, spec.directoryOf(nodeId)));
  }

  private Map<String, String> settings(int nodeId, Ports ports) {
    var all = new LinkedHashMap<String, String>();
    all.put("zeebe.broker.network.host", "127.0.0.1");
    all.put("zeebe.broker.gateway.network.port", Integer.toString(ports.gateway()));
    all.put("zeebe.broker.network.commandApi.port", Integer.toString(ports.command()));
    all.put("zeebe.broker.network.internalApi.port", Integer.toString(ports.internal()));
    all.put("zeebe.broker.network.monitoringApi.port", Integer.toString(ports.monitoring()));
    all.put("server.port", Integer.toString(ports.rest()));
    // A busy machine must not fail a test.
    all.put("zeebe.broker.gateway.cluster.requestTimeout", TIMEOUT.toSeconds() + "s");
    all.putAll(spec.settingsOf(nodeId, memberPorts.stream().map(Ports::internal).toList()));
    return all;
  }

  private void awaitReady(int nodeId) {
    var status = component(nodeId).status();
    Await.within(TIMEOUT)
        .every(5)
        .until(
            () -> status.readiness().isUp(),
            () -> "Expected broker %d to be ready, but: %s".formatted(nodeId, status.readiness()));
  }

  /// Returns the broker of a cluster that has only one and was started.
  public EmbeddedBroker embedded() {
    if (embedded == null) throw new IllegalStateException("Expected a single, started broker");
    return embedded;
  }

  /// The node IDs of the brokers that were started and not stopped.
  Set<Integer> runningIds() {
    return Set.copyOf(running.keySet());
  }

  BrokerComponent component(int nodeId) {
    return node(nodeId).component();
  }

  private Node node(int nodeId) {
    Node node = running.get(nodeId);
    if (node == null) throw new IllegalStateException("Expected broker " + nodeId + " to run");
    return node;
  }

  @Override
  public void stop(int nodeId) {
    node(nodeId).stop().run();
    running.remove(nodeId);
  }

  @Override
  public int grpcPort(int nodeId) {
    return node(nodeId).grpcPort().getAsInt();
  }

  @Override
  public int restPort(int nodeId) {
    return node(nodeId).restPort().getAsInt();
  }

  @Override
  public int monitoringPort(int nodeId) {
    return node(nodeId).monitoringPort().getAsInt();
  }

  @Override
  public void close() {
    gateways.forEach(Steps::stop);
    List.copyOf(running.keySet()).forEach(this::stop);
  }
}
