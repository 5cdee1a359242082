package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.addresses;
import static io.skep.adapter.config.value.ValueType.bool;
import static io.skep.adapter.config.value.ValueType.duration;
import static io.skep.adapter.config.value.ValueType.name;
import static io.skep.adapter.config.value.ValueType.number;
import static io.skep.adapter.config.value.ValueType.port;
import static io.skep.adapter.config.value.ValueType.size;

import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import io.skep.domain.cluster.Address;
import java.time.Duration;
import java.util.List;

/// How a gateway serves clients: the same keys under `zeebe.gateway` for a gateway of its own, and
/// under `zeebe.broker.gateway` for the one in a broker, which takes the others as well.
public final class GatewayKeys {
  public static final String OWN = "zeebe.gateway.";
  public static final String IN_BROKER = "zeebe.broker.gateway.";

  private static final Duration POSITIVE = Duration.ofMillis(1);
  private static final String SLIP =
      "the name is an error in Zeebe's documentation; it is read as zeebe.gateway.network.port";

  public static final GatewayKeys STANDALONE = new GatewayKeys(OWN);
  public static final GatewayKeys EMBEDDED = new GatewayKeys(IN_BROKER);

  public static final Key<List<Address>> CONTACT_POINTS =
      Key.of(
              OWN + "cluster.initialContactPoints",
              addresses(),
              "127.0.0.1:26502",
              "Internal API addresses of brokers through which this gateway discovers the cluster")
          .alias(
              OWN + "cluster.contactPoint",
              "the name is deprecated; use zeebe.gateway.cluster.initialContactPoints, which accepts several addresses")
          .alias("camunda.cluster.initial-contact-points", "");
  public static final Key<String> CLUSTER_NAME =
      Key.of(
              OWN + "cluster.clusterName",
              name(),
              "zeebe-cluster",
              "Name of the cluster. Must be the same on all nodes")
          .alias("camunda.cluster.name", "");
  public static final Key<String> MEMBER_ID =
      Key.of(OWN + "cluster.memberId", name(), "gateway", "Unique ID of this gateway")
          .alias("camunda.cluster.gateway-id", "");
  public static final Key<Duration> ELECTION_TIMEOUT =
      Key.of(
              "skep.gateway.cluster.electionTimeout",
              duration(Duration.ofMillis(50)),
              "300ms",
              "The election timeout of the brokers. The gateway derives its timeouts for"
                  + " [failure detection](cluster-behavior.md#failure-detection) from it")
          .alias("zeebe.broker.cluster.electionTimeout", "")
          .alias("camunda.cluster.raft.election-timeout", "");
  public static final Key<String> MONITORING_HOST =
      Key.optional(
              OWN + "monitoring.host",
              name(),
              "`zeebe.gateway.network.host`",
              "Bind address of the Monitoring API")
          .alias("management.server.address", "");
  public static final Key<Integer> MONITORING_PORT =
      Key.of(OWN + "monitoring.port", port(), "9600", "Port of the Monitoring API")
          .alias("management.server.port", "");

  /// Not a key of Zeebe's, and the same for both roles.
  public static final Key<Integer> MAX_CALLS =
      Key.optional(
          "skep.gateway.maxCalls",
          number(1, 10_000_000),
          "an eighth of the heap divided by 4 kB, and at least 1,000",
          "Maximum number of open client requests, including those that wait for jobs or"
              + " results. Further requests are rejected with RESOURCE_EXHAUSTED. Waiting requests"
              + " can use half of the limit; requests that complete or fail jobs, cancel instances"
              + " or get the topology can use all of it; other requests can use three quarters");

  public static final Key<Duration> IDEMPOTENCY_RETENTION =
      Key.of(
          "skep.gateway.idempotency.retention",
          duration(Duration.ofSeconds(1)),
          "1d",
          "How long an [idempotency key](idempotency.md) and its response are kept after the first"
              + " request. A change applies to new keys. Should be the same on all gateways");

  public static final Key<Boolean> REJECT_IF_RUNNING =
      Key.of(
          "skep.gateway.deletion.rejectIfRunning",
          bool(),
          "false",
          "Whether running instances prevent [deleting their process"
              + " version](rest.md#deleting-a-version), unless the request says otherwise. `true`"
              + " needs the history. Should be the same on all gateways");

  public final Key<String> host;
  public final Key<Integer> port;
  public final Key<Duration> minKeepAliveInterval;
  public final Key<Integer> maxMessageSize;
  public final Key<Duration> requestTimeout;
  public final Key<Boolean> longPollingEnabled;
  public final Key<Duration> longPollingTimeout;
  public final Key<Duration> longPollingProbeTimeout;
  public final Key<Integer> minEmptyResponses;
  public final Key<Boolean> multiTenancy;

  private final String prefix;

  private GatewayKeys(String prefix) {
    this.prefix = prefix;
    host =
        prefix.equals(OWN)
            ? key("network.host", name(), "0.0.0.0", "Bind address of the Gateway API")
            : shared(
                Key.optional(
                    prefix + "network.host",
                    name(),
                    "`zeebe.broker.network.host`",
                    "Bind address of the Gateway API"));
    port =
        key("network.port", port(), "26500", "Port of the Gateway API")
            .alias(OWN + "cluster.network.port", SLIP);
    minKeepAliveInterval =
        key(
            "network.minKeepAliveInterval",
            duration(POSITIVE),
            "30s",
            "Minimum interval between a client's keep-alive pings");
    maxMessageSize =
        key(
            "network.maxMessageSize",
            size(16 << 10, 256 << 20),
            "4MB",
            "Maximum size of a message to or from a client");
    requestTimeout =
        key(
            "cluster.requestTimeout",
            duration(POSITIVE),
            "15s",
            "Timeout of a command, unless the client sets its own");
    longPollingEnabled =
        key(
            "longPolling.enabled",
            bool(),
            "true",
            "Whether job activation requests wait until jobs are available (long polling)");
    longPollingTimeout =
        key(
            "longPolling.timeout",
            duration(POSITIVE),
            "10s",
            "Long polling timeout for job activation requests that do not set their own");
    longPollingProbeTimeout =
        key(
            "longPolling.probeTimeout",
            duration(POSITIVE),
            "10s",
            "How often the gateway polls for jobs when it has not been notified of any");
    minEmptyResponses =
        key(
            "longPolling.minEmptyResponses",
            number(1, 1_000_000),
            "3",
            "Number of empty responses after which new activation requests wait without polling the brokers");
    multiTenancy =
        key(
                "multiTenancy.enabled",
                bool(),
                "false",
                "Whether [multi-tenancy](../secure/tenants.md#multi-tenancy) is enabled. If the cluster has it, a gateway without it [is refused](guards.md)")
            .alias("camunda.security.multi-tenancy.checks-enabled", "");
  }

  private <T> Key<T> key(String name, ValueType<T> type, String defaultText, String description) {
    return shared(Key.of(prefix + name, type, defaultText, description));
  }

  private <T> Key<T> shared(Key<T> key) {
    if (prefix.equals(OWN)) return key;
    return key.alias(OWN + key.name().substring(prefix.length()), "");
  }

  public List<Key<?>> common() {
    return List.of(
        host,
        port,
        minKeepAliveInterval,
        maxMessageSize,
        requestTimeout,
        longPollingEnabled,
        longPollingTimeout,
        longPollingProbeTimeout,
        minEmptyResponses,
        multiTenancy,
        MAX_CALLS,
        IDEMPOTENCY_RETENTION,
        REJECT_IF_RUNNING,
        RateLimitKeys.PER_SECOND,
        RateLimitKeys.OVERRIDES,
        RateLimitKeys.BURST);
  }

  /// What only a gateway of its own has.
  public static List<Key<?>> standaloneOnly() {
    return List.of(
        CONTACT_POINTS,
        CLUSTER_NAME,
        MEMBER_ID,
        ELECTION_TIMEOUT,
        MONITORING_HOST,
        MONITORING_PORT);
  }
}
