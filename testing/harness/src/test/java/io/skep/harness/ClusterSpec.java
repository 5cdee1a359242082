package io.skep.harness;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The size and configuration of a [Cluster]. The default is one broker with three partitions.
///
/// @param directory holds the data of the brokers
/// @param brokers 1 or more; unless configured otherwise, each has a replica of every partition
/// @param settings of every broker, by configuration key; they override what the harness sets
public record ClusterSpec(Path directory, int brokers, Map<String, String> settings) {
  public static final int DEFAULT_PARTITIONS = 3;

  private static final String CLUSTER = "zeebe.broker.cluster.";

  public static ClusterSpec in(Path directory) {
    return new ClusterSpec(directory, 1, Map.of()).partitions(DEFAULT_PARTITIONS);
  }

  public ClusterSpec brokers(int count) {
    return new ClusterSpec(directory, count, settings);
  }

  public ClusterSpec partitions(int count) {
    return with(CLUSTER + "partitionsCount=" + count);
  }

  /// Keeps the data in memory, which is faster. For a single broker that is not restarted.
  public ClusterSpec inMemory() {
    return with("skep.broker.data.inMemory=true");
  }

  /// Adds or replaces settings, each given as `key=value`.
  public ClusterSpec with(String... more) {
    var all = new LinkedHashMap<String, String>();
    for (String setting : more) {
      String[] keyAndValue = setting.split("=", 2);
      all.put(keyAndValue[0], keyAndValue[1]);
    }
    return with(all);
  }

  /// Adds or replaces settings.
  public ClusterSpec with(Map<String, String> more) {
    var all = new LinkedHashMap<>(settings);
    all.putAll(more);
    return new ClusterSpec(directory, brokers, all);
  }

  /// Returns the working directory of a broker. A single broker has the whole directory.
  public Path directoryOf(int nodeId) {
    return brokers == 1 ? directory : directory.resolve("broker-" + nodeId);
  }

  /// Returns the settings of a broker, including those that make it a member of the cluster.
  ///
  /// @param internalPorts the ports of the internal APIs of all brokers; unused for a single one
  public Map<String, String> settingsOf(int nodeId, List<Integer> internalPorts) {
    var all = new LinkedHashMap<String, String>();
    if (brokers > 1) {
      all.put(CLUSTER + "nodeId", Integer.toString(nodeId));
      all.put(CLUSTER + "clusterSize", Integer.toString(brokers));
      all.put(CLUSTER + "replicationFactor", Integer.toString(brokers));
      all.put(
          CLUSTER + "initialContactPoints",
          internalPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
    }
    all.putAll(settings);
    return all;
  }
}
