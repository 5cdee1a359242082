package io.skep.adapter.config;

import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.access.SignInSettings;
import io.skep.adapter.backup.BackupSettings;
import io.skep.adapter.config.keys.BackupKeys;
import io.skep.adapter.config.keys.BrokerKeys;
import io.skep.adapter.config.keys.ConnectorKeys;
import io.skep.adapter.config.keys.DocumentKeys;
import io.skep.adapter.config.keys.GatewayKeys;
import io.skep.adapter.config.keys.HistoryKeys;
import io.skep.adapter.config.keys.ListenerKeys;
import io.skep.adapter.config.keys.MemberKeys;
import io.skep.adapter.config.keys.NetworkKeys;
import io.skep.adapter.config.keys.NetworkKeys.Api;
import io.skep.adapter.config.keys.NotificationKeys;
import io.skep.adapter.config.keys.PartitioningKeys;
import io.skep.adapter.config.keys.ProcessTestKeys;
import io.skep.adapter.config.keys.RecordKeys;
import io.skep.adapter.config.keys.RequirementKeys;
import io.skep.adapter.config.keys.RestKeys;
import io.skep.adapter.config.keys.SecretKeys;
import io.skep.adapter.config.keys.SecurityKeys;
import io.skep.adapter.config.keys.TracingKeys;
import io.skep.adapter.config.keys.ZoneKeys;
import io.skep.adapter.config.keys.access.AccessKeys;
import io.skep.adapter.config.keys.access.SignInKeys;
import io.skep.adapter.config.value.Hosts;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.adapter.export.ExportSettings;
import io.skep.adapter.grpc.GatewayApiSettings;
import io.skep.adapter.history.HistorySettings;
import io.skep.adapter.http.MonitoringSettings;
import io.skep.adapter.raft.DataPlace;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.sbe.CommandApiSettings;
import io.skep.adapter.tracing.TracingSettings;
import io.skep.crypto.tls.Credentials;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.layout.StepLimits;
import io.skep.domain.requirement.RequirementSettings;
import io.skep.port.in.DiskSettings;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.LimitSettings;
import io.skep.port.in.PartitionSettings;
import io.skep.port.in.TransferLimit;
import io.skep.port.in.admin.ProcessTestSettings;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.in.notification.NotificationSettings;
import io.skep.port.in.secret.SecretSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.IntSupplier;

/// The settings of every part of a broker.
///
/// @param gatewayEnabled whether the broker serves clients itself; if not, `gateway`, `gatewayApi`
///   and `rest` are there and not used
/// @param connectors `null` if they are off
/// @param tracing `null` if it is off
public record BrokerConfig(
    boolean gatewayEnabled,
    GatewaySettings gateway,
    GatewayApiSettings gatewayApi,
    RestSettings rest,
    DocumentSettings documents,
    SecretSettings secrets,
    ConnectorSettings connectors,
    AccessSettings access,
    RequirementSettings guards,
    SignInSettings signIn,
    CommandApiSettings commandApi,
    InternalApiSettings internalApi,
    DataPlace dataPlace,
    MonitoringSettings monitoring,
    PartitionSettings partitions,
    DiskSettings disk,
    ProcessTestSettings processTests,
    ExportSettings records,
    TracingSettings tracing,
    HistorySettings history,
    NotificationSettings notifications,
    BackupSettings backups,
    BackupPlan backupPlan) {

  /// More than any log could hold under way.
  private static final int NO_LIMIT = 1_000_000;

  private static final Duration DRAIN = Duration.ofSeconds(5);

  /// Room in a log entry for what is added to a message on its way.
  private static final int ENTRY_ROOM_BYTES =
      InternalApiSettings.MAX_ENTRY_BYTES - GatewayConfig.DEFAULT_MESSAGE_BYTES;

  public static BrokerConfig of(Configuration configuration) {
    return new Mapping(configuration, FreePorts::any).brokerConfig();
  }

  /// As [#of], but where any port will do it is 0, for the listener to find one that is free. Until
  /// it begins, which may be much later, others may take what is free now.
  public static BrokerConfig ofEmbedded(Configuration configuration) {
    return new Mapping(configuration, () -> 0).brokerConfig();
  }

  /// From keys to settings.
  ///
  /// @param anyPort that nobody uses
  private record Mapping(
      Configuration configuration, IntSupplier anyPort, String host, int offset) {

    Mapping(Configuration configuration, IntSupplier anyPort) {
      this(
          configuration,
          anyPort,
          configuration.of(NetworkKeys.HOST),
          configuration.of(NetworkKeys.PORT_OFFSET));
    }

    BrokerConfig brokerConfig() {
      var access = AccessKeys.settings(configuration, GatewayKeys.EMBEDDED);
      var commandApi = commandApi(access);
      var gatewayApi = gatewayApi();
      var rest = RestKeys.settings(configuration, gatewayApi, anyPort, 10 * offset);
      return new BrokerConfig(
          configuration.of(BrokerKeys.GATEWAY_ENABLE),
          GatewayConfig.gateway(configuration, GatewayKeys.EMBEDDED).embedded(partitions()),
          gatewayApi,
          rest,
          DocumentKeys.settings(
              configuration,
              configuration.of(BrokerKeys.IN_MEMORY) ? null : configuration.dataDirectory(),
              configuration.of(NetworkKeys.MAX_MESSAGE_SIZE)),
          SecretKeys.settings(configuration),
          ConnectorKeys.settings(configuration, gatewayApi.maxMessageBytes()),
          access,
          RequirementKeys.settings(
              configuration, access, configuration.of(BrokerKeys.GATEWAY_ENABLE)),
          SignInKeys.settings(configuration),
          commandApi,
          internalApi(commandApi),
          configuration.of(BrokerKeys.IN_MEMORY) ? DataPlace.MEMORY : DataPlace.DIRECTORY,
          monitoring(gatewayApi.credentials(), rest.credentials(), commandApi.credentials()),
          partitions(),
          disk(),
          ProcessTestKeys.settings(configuration),
          RecordKeys.settings(configuration),
          TracingKeys.settings(configuration),
          HistoryKeys.settings(configuration),
          NotificationKeys.settings(configuration),
          BackupKeys.settings(configuration),
          BackupKeys.plan(configuration));
    }

    private GatewayApiSettings gatewayApi() {
      GatewayKeys keys = GatewayKeys.EMBEDDED;
      return GatewayConfig.gatewayApi(
          configuration,
          keys,
          configuration.of(keys.host, host),
          port(keys.port),
          SecurityKeys.EMBEDDED_GATEWAY.credentials(configuration));
    }

    private CommandApiSettings commandApi(AccessSettings access) {
      Credentials tls = SecurityKeys.BROKER_NETWORK.credentials(configuration);
      int nodeId = ZoneKeys.nodeId(configuration);
      return CommandApiSettings.of(
              configuration.of(BrokerKeys.CLUSTER_NAME),
              "broker-" + nodeId,
              nodeId,
              configuration.of(NetworkKeys.COMMAND_API.host(), host),
              port(NetworkKeys.COMMAND_API.port()),
              configuration.of(NetworkKeys.MAX_MESSAGE_SIZE))
          .with(tls, MemberKeys.secrets(configuration, tls == null && !access.isOpen()));
    }

    private InternalApiSettings internalApi(CommandApiSettings commandApi) {
      Api api = NetworkKeys.INTERNAL_API;
      int port = port(api.port());
      Duration electionTimeout = configuration.of(BrokerKeys.ELECTION_TIMEOUT);
      return new InternalApiSettings(
          ZoneKeys.nodeId(configuration),
          configuration.of(BrokerKeys.CLUSTER_SIZE),
          configuration.of(BrokerKeys.PARTITIONS_COUNT),
          configuration.of(BrokerKeys.REPLICATION_FACTOR),
          PartitioningKeys.describe(configuration),
          configuration.of(BrokerKeys.CLUSTER_NAME),
          configuration.of(api.host(), host),
          port,
          advertised(api, port),
          advertised(NetworkKeys.COMMAND_API, commandApi.port()),
          Version.text(),
          configuration.dataDirectory(),
          configuration.of(BrokerKeys.READMIT),
          configuration.of(BrokerKeys.INITIAL_CONTACT_POINTS),
          electionTimeout,
          electionTimeout.multipliedBy(2),
          configuration.of(BrokerKeys.SNAPSHOT_PERIOD),
          InternalApiSettings.ENTRIES_BETWEEN_SNAPSHOTS,
          configuration.of(BrokerKeys.LOG_BETWEEN_SNAPSHOTS),
          configuration.of(BrokerKeys.LOG_SEGMENT_SIZE),
          configuration.of(NetworkKeys.MAX_MESSAGE_SIZE) + ENTRY_ROOM_BYTES,
          configuration.of(BrokerKeys.LOG_ENTRIES_KEPT),
          configuration.of(BrokerKeys.PRIORITY_ELECTION),
          // Both are for members.
          commandApi.credentials(),
          commandApi.secrets());
    }

    private Address advertised(Api api, int boundPort) {
      String bound = configuration.of(api.host(), host);
      String advertised =
          configuration.of(api.advertisedHost(), configuration.of(NetworkKeys.ADVERTISED_HOST));
      return new Address(
          advertised == null ? Hosts.reachable(bound) : advertised,
          configuration.of(api.advertisedPort(), boundPort));
    }

    private MonitoringSettings monitoring(
        Credentials ofClients, Credentials ofRest, Credentials ofMembers) {
      return GatewayConfig.monitoring(
          configuration,
          configuration.of(NetworkKeys.MONITORING_HOST, host),
          port(NetworkKeys.MONITORING_PORT),
          NetworkKeys.MONITORING_PORT,
          ofClients,
          ofRest,
          ofMembers);
    }

    private PartitionSettings partitions() {
      return new PartitionSettings(
          ZoneKeys.nodeId(configuration),
          configuration.of(BrokerKeys.CLUSTER_SIZE),
          configuration.of(BrokerKeys.PARTITIONS_COUNT),
          configuration.of(BrokerKeys.REPLICATION_FACTOR),
          PartitioningKeys.distribution(configuration),
          limit(),
          configuration.of(BrokerKeys.RESIDENT_INSTANCES),
          configuration.of(BrokerKeys.ACCEPT_CHANGED_OUTCOMES),
          configuration.of(BrokerKeys.SKIP_COMMANDS, List.of()),
          DRAIN,
          configuration.of(ListenerKeys.USER_TASK, List.of()),
          configuration.of(BrokerKeys.UNIQUE_BUSINESS_IDS),
          configuration.of(BrokerKeys.CANDIDATE_GROUP_NAMES),
          configuration.of(BrokerKeys.TRANSFER_LIMIT, TransferLimit.NONE),
          new StepLimits(
              configuration.of(BrokerKeys.SCALING_STEPS),
              configuration.of(BrokerKeys.SCALING_STEPS_PER_BROKER)),
          configuration.of(BrokerKeys.SAFE_MODE));
    }

    private DiskSettings disk() {
      return new DiskSettings(
          configuration.of(BrokerKeys.DISK_WATCHED),
          configuration.of(BrokerKeys.DISK_INTERVAL),
          configuration.of(BrokerKeys.DISK_PROCESSING),
          configuration.of(BrokerKeys.DISK_REPLICATION));
    }

    private LimitSettings limit() {
      if (!configuration.of(BrokerKeys.BACKPRESSURE_ENABLED)) return LimitSettings.fixed(NO_LIMIT);
      if (configuration.of(BrokerKeys.BACKPRESSURE_ALGORITHM).equals("fixed")) {
        return LimitSettings.fixed(configuration.of(BrokerKeys.BACKPRESSURE_FIXED_LIMIT));
      }
      // Whoever sets one of them need not set the others.
      int max = configuration.of(BrokerKeys.AIMD_MAX_LIMIT);
      int min = Math.min(configuration.of(BrokerKeys.AIMD_MIN_LIMIT), max);
      return new LimitSettings(
          Math.clamp(configuration.of(BrokerKeys.AIMD_INITIAL_LIMIT), min, max),
          min,
          max,
          configuration.of(BrokerKeys.AIMD_LATENCY),
          configuration.of(BrokerKeys.AIMD_BACKOFF_RATIO));
    }

    private int port(Key<Integer> key) {
      int port = configuration.of(key);
      return port == 0 ? anyPort.getAsInt() : port + 10 * offset;
    }
  }
}
