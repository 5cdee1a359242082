package io.skep.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// A [Cluster] of processes that run the built jar. They can also be killed or suspended.
public final class ProcessCluster implements Cluster {
  // Without ClusterSpec: this class turns a ClusterSpec into processes.

  private final List<SkepProcess> brokers;

  /// Prepares the processes without starting them, so that each can still be configured.
  public ProcessCluster(ClusterSpec spec) {
    brokers =
        IntStream.range(0, spec.brokers())
            .mapToObj(nodeId -> SkepProcess.broker(spec.directoryOf(nodeId)))
            .toList();
    List<Integer> internalPorts = brokers.stream().map(each -> each.ports.internal()).toList();
    for (int nodeId = 0; nodeId < brokers.size(); nodeId++) {
      SkepProcess broker = broker(nodeId);
      spec.settingsOf(nodeId, internalPorts)
          .forEach((key, value) -> broker.with(variableOf(key), value));
    }
  }

  private static String variableOf(String key) {
    return key.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT);
  }

  /// Returns the brokers in the order of their node ids.
  public List<SkepProcess> brokers() {
    return brokers;
  }

  public SkepProcess broker(int nodeId) {
    return brokers.get(nodeId);
  }

  @Override
  public ProcessCluster start() {
    try {
      brokers.forEach(SkepProcess::launch);
      brokers.forEach(SkepProcess::awaitReady);
      return this;
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
  }

  @Override
  public void start(int nodeId) {
    broker(nodeId).start();
  }

  @Override
  public void stop(int nodeId) {
    assertEquals(0, broker(nodeId).terminate(), broker(nodeId)::log);
  }

  @Override
  public int grpcPort(int nodeId) {
    return broker(nodeId).ports.gateway();
  }

  @Override
  public int restPort(int nodeId) {
    return broker(nodeId).ports.rest();
  }

  @Override
  public int monitoringPort(int nodeId) {
    return broker(nodeId).ports.monitoring();
  }

  @Override
  public void close() {
    brokers.forEach(SkepProcess::close);
  }
}
