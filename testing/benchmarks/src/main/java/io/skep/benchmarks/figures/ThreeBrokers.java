package io.skep.benchmarks.figures;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/// A cluster of three brokers with three fully replicated partitions.
final class ThreeBrokers implements AutoCloseable {
  static final int PARTITIONS = 3;
  private static final String CLUSTER = "zeebe.broker.cluster.";

  final List<Broker> members;

  /// @param settings of every broker, each as `key=value`
  ThreeBrokers(Plan plan, String... settings) {
    members =
        IntStream.range(0, 3)
            .mapToObj(nodeId -> new Broker(plan, settings).with(CLUSTER + "nodeId=" + nodeId))
            .toList();
    for (Broker member : members) {
      member.with(
          CLUSTER + "clusterSize=3",
          CLUSTER + "replicationFactor=3",
          CLUSTER + "partitionsCount=" + PARTITIONS,
          CLUSTER + "initialContactPoints=" + first().address(26502));
    }
  }

  Broker first() {
    return members.getFirst();
  }

  void start() throws IOException, InterruptedException {
    for (Broker member : members) member.launch();
    for (Broker member : members) member.awaitReady();
  }

  @Override
  public void close() {
    members.parallelStream().forEach(Broker::kill);
  }
}
