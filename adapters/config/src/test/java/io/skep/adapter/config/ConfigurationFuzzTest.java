package io.skep.adapter.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.domain.FuzzTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A configuration file, or variables of the environment, one on each line.
final class ConfigurationFuzzTest extends FuzzTarget {
  private static final Path HOME = Path.of("target/configuration-fuzz").toAbsolutePath();

  @Override
  protected List<byte[]> seeds() {
    return texts(
        """
        zeebe:
          broker:
            network: {host: 127.0.0.1, maxMessageSize: 4MB, portOffset: 1}
            data: {snapshotPeriod: 1h 5m, directory: "${DATA:data}"}
            cluster:
              initialContactPoints: ["127.0.0.1:26502", "[::1]:26512"]
              clusterSize: 3
            exporters:
              lines: {className: a.B, args: {sizes: [1, 2], nested: &a {on: true}, again: *a}}
        ---
        spring.config.activate.on-profile: other
        camunda.cluster.partition-count: 2
        """,
        """
        zeebe.broker.experimental.partitioning:
          scheme: FIXED
          fixed:
            - partitionId: 1
              nodes: [{nodeId: 0, priority: 2}]
        """,
        "ZEEBE_BROKER_DATA_SNAPSHOTPERIOD=PT1M\nZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING=1.5GiB",
        "ZEEBE_BROKER_EXPORTERS_A_CLASSNAME=a.B\nZEEBE_BROKER_EXPORTERS_A_ARGS_LIST_0_NAME=${X:${Y:1}}",
        "CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTEDAPI=true\nSERVER_SERVLET_CONTEXTPATH=/a\nSERVER_PORT=1",
        "SPRING_APPLICATION_JSON={\"zeebe\":{\"broker\":{\"cluster\":{\"nodeId\":0}}}}");
  }

  @Override
  protected void check(byte[] input) throws IOException {
    var variables = new TreeMap<String, String>();
    for (String line : new String(input, UTF_8).lines().toList()) {
      int equals = line.indexOf('=');
      if (equals > 0) variables.put(line.substring(0, equals), line.substring(equals + 1));
    }
    if (!variables.isEmpty()) load(variables, null);
    else load(Map.of(), Files.write(Files.createDirectories(HOME).resolve("fuzzed.yaml"), input));
  }

  private static void load(Map<String, String> variables, Path file) {
    try {
      var inputs = new Inputs(List.of(), Map.of(), variables, file, HOME, HOME);
      assertFalse(Configuration.load(Role.BROKER, inputs).lines().isEmpty());
    } catch (ConfigurationException e) {
      assertFalse(e.getMessage().isBlank());
    }
  }
}
