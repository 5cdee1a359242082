package io.skep.adapter.config.keys;

import io.skep.adapter.config.Key;
import io.skep.adapter.config.Paths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What Camunda calls Zeebe's keys since 8.8, beside the aliases that a key declares itself.
public final class CamundaNames {
  private static final String BROKER = "zeebe.broker.";
  private static final Map<String, List<Key.Alias>> BY_KEY = new HashMap<>();

  static {
    for (String gateway : List.of("zeebe.gateway.", BROKER + "gateway.")) {
      add(gateway + "network.host", "camunda.api.grpc.address");
      same(gateway + "network.", "camunda.api.grpc.", "port", "min-keep-alive-interval");
      same(gateway + "network.", "camunda.api.grpc.", "max-message-size");
      same(gateway + "longPolling.", "camunda.api.long-polling.", "enabled", "timeout");
      same(gateway + "longPolling.", "camunda.api.long-polling.", "probe-timeout");
      same(gateway + "longPolling.", "camunda.api.long-polling.", "min-empty-responses");
      tls(gateway + "security.", "camunda.api.grpc.ssl.", "certificate", "certificate-private-key");
    }
    for (String members : List.of(BROKER + "network.", "zeebe.gateway.cluster.")) {
      tls(
          members + "security.",
          "camunda.security.transport-layer-security.cluster.",
          "certificate-chain-path",
          "certificate-private-key-path");
    }
    String network = "camunda.cluster.network.";
    same(BROKER + "network.", network, "advertised-host", "port-offset", "max-message-size");
    add("zeebe.gateway.network.maxMessageSize", network + "max-message-size");
    for (String api : List.of("command-api.", "internal-api.")) {
      same(BROKER + "network." + api, network + api, "host", "port");
      same(BROKER + "network." + api, network + api, "advertised-host", "advertised-port");
    }
    same(BROKER + "experimental.partitioning.", "camunda.cluster.partitioning.", "scheme", "fixed");
    add(BROKER + "exporters", "camunda.data.exporters");
    same(BROKER + "exporting.", "camunda.data.export.", "distribution-interval");
    add("zeebe.clock.controlled", "camunda.system.clock-controlled");
    // 8.9 moved these below primary-storage, which are the names that the keys declare.
    same(BROKER + "data.backup.", "camunda.data.backup.", "store", "filesystem.base-path");
    same(
        BROKER + "data.backup.s3.",
        "camunda.data.backup.s3.",
        "bucket-name",
        "base-path",
        "endpoint",
        "region",
        "access-key",
        "secret-key",
        "api-call-timeout",
        "force-path-style-access");
  }

  private CamundaNames() {}

  /// Empty if the key has no further name.
  public static List<Key.Alias> of(String key) {
    return BY_KEY.getOrDefault(Paths.ofName(key), List.of());
  }

  private static void tls(String prefix, String newPrefix, String chain, String privateKey) {
    same(prefix, newPrefix, "enabled", "key-store.file-path", "key-store.password");
    add(prefix + "certificateChainPath", newPrefix + chain);
    add(prefix + "privateKeyPath", newPrefix + privateKey);
  }

  private static void same(String prefix, String newPrefix, String... names) {
    for (String name : names) add(prefix + name, newPrefix + name);
  }

  private static void add(String key, String newName) {
    BY_KEY
        .computeIfAbsent(Paths.ofName(key), _ -> new ArrayList<>())
        .add(new Key.Alias(newName, ""));
  }
}
