package io.skep.cli.support;

import java.util.List;
import java.util.function.UnaryOperator;

/// A page that the bundle collects. [#OF_CLUSTER] and [#OF_NODE] list all of them.
///
/// @param file its name in the bundle
/// @param path the route, read with GET
/// @param redaction applied to its text
record BundlePage(String file, String path, UnaryOperator<String> redaction) {
  static final BundlePage TOPOLOGY = json("topology.json", "/v2/topology");
  static final BundlePage INFO = json("version.json", "/actuator/info");

  /// Read once, from the REST API.
  static final List<BundlePage> OF_CLUSTER =
      List.of(
          TOPOLOGY,
          json("cluster.json", "/v2/cluster"),
          json("process-usage.json", "/v2/process-usage"));

  /// Read from each Monitoring API, in this order. One thread serves that port, so the pages that
  /// depend on nothing come first.
  static final List<BundlePage> OF_NODE =
      List.of(
          INFO,
          new BundlePage("threads.txt", "/actuator/threaddump", UnaryOperator.identity()),
          new BundlePage("log.txt", "/actuator/logfile", Redaction::lines),
          new BundlePage("configuration.json", "/actuator/configprops", Redaction::configuration),
          json("health.json", "/actuator/health"),
          json("partitions.json", "/actuator/partitions"),
          new BundlePage("metrics.txt", "/actuator/prometheus", UnaryOperator.identity()));

  private static BundlePage json(String file, String path) {
    return new BundlePage(file, path, Redaction::json);
  }

  /// Whether a response has the page. An unhealthy node reports its health with status 503.
  boolean isIn(int status) {
    return status == 200 || (status == 503 && file.equals("health.json"));
  }
}
