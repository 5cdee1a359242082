package io.skep.adapter.config;

import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.access.SignInSettings;
import io.skep.adapter.config.keys.AuditKeys;
import io.skep.adapter.config.keys.ConnectorKeys;
import io.skep.adapter.config.keys.DocumentKeys;
import io.skep.adapter.config.keys.ExposureKeys;
import io.skep.adapter.config.keys.GatewayKeys;
import io.skep.adapter.config.keys.HttpTlsKeys;
import io.skep.adapter.config.keys.MemberKeys;
import io.skep.adapter.config.keys.ProcessTestKeys;
import io.skep.adapter.config.keys.RateLimitKeys;
import io.skep.adapter.config.keys.RequirementKeys;
import io.skep.adapter.config.keys.RestKeys;
import io.skep.adapter.config.keys.SecretKeys;
import io.skep.adapter.config.keys.SecurityKeys;
import io.skep.adapter.config.keys.TracingKeys;
import io.skep.adapter.config.keys.access.AccessKeys;
import io.skep.adapter.config.keys.access.SignInKeys;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.adapter.grpc.CallLimits;
import io.skep.adapter.grpc.GatewayApiSettings;
import io.skep.adapter.http.MonitoringSettings;
import io.skep.adapter.http.MonitoringSettings.Property;
import io.skep.adapter.raft.GatewayMemberSettings;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.sbe.CommandApiSettings;
import io.skep.adapter.tracing.TracingSettings;
import io.skep.crypto.member.MemberSecrets;
import io.skep.crypto.tls.Credentials;
import io.skep.domain.requirement.RequirementSettings;
import io.skep.port.in.CommandSizeLimit;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.GatewaySettings.LongPolling;
import io.skep.port.in.admin.ProcessTestSettings;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.in.secret.SecretSettings;
import java.time.Duration;
import java.util.LinkedHashMap;

/// The settings of every part of a gateway without a broker.
///
/// @param connectors `null` if they are off
/// @param tracing `null` unless both tracing and connectors are on: only connectors create spans
public record GatewayConfig(
    GatewaySettings gateway,
    GatewayApiSettings gatewayApi,
    RestSettings rest,
    DocumentSettings documents,
    SecretSettings secrets,
    ConnectorSettings connectors,
    TracingSettings tracing,
    AccessSettings access,
    RequirementSettings guards,
    SignInSettings signIn,
    CommandApiSettings commandApi,
    GatewayMemberSettings member,
    ProcessTestSettings processTests,
    MonitoringSettings monitoring) {

  static final int DEFAULT_MESSAGE_BYTES = 4 << 20;

  private static final Duration STOP_GRACE = Duration.ofSeconds(5);

  public static GatewayConfig of(Configuration configuration) {
    GatewayKeys keys = GatewayKeys.STANDALONE;
    String host = configuration.of(keys.host);
    Credentials ofMembers = SecurityKeys.GATEWAY_CLUSTER.credentials(configuration);
    Credentials ofClients = SecurityKeys.GATEWAY.credentials(configuration);
    GatewayApiSettings gatewayApi =
        gatewayApi(configuration, keys, host, port(configuration, keys.port), ofClients);
    AccessSettings access = AccessKeys.settings(configuration, keys);
    MemberSecrets secrets =
        MemberKeys.secrets(configuration, ofMembers == null && !access.isOpen());
    RestSettings rest = RestKeys.settings(configuration, gatewayApi, FreePorts::any, 0);
    ConnectorSettings connectors =
        ConnectorKeys.settings(configuration, gatewayApi.maxMessageBytes());
    return new GatewayConfig(
        gateway(configuration, keys),
        gatewayApi,
        rest,
        DocumentKeys.settings(configuration, null, configuration.of(keys.maxMessageSize)),
        SecretKeys.settings(configuration),
        connectors,
        connectors == null ? null : TracingKeys.gatewaySettings(configuration),
        access,
        RequirementKeys.settings(configuration, access, true),
        SignInKeys.settings(configuration),
        // It only calls: where it would listen does not matter.
        CommandApiSettings.of(
                configuration.of(GatewayKeys.CLUSTER_NAME),
                configuration.of(GatewayKeys.MEMBER_ID),
                CommandApiSettings.NO_BROKER,
                host,
                0,
                configuration.of(keys.maxMessageSize))
            .with(ofMembers, secrets),
        new GatewayMemberSettings(
            configuration.of(GatewayKeys.CLUSTER_NAME),
            configuration.of(GatewayKeys.MEMBER_ID),
            configuration.of(GatewayKeys.CONTACT_POINTS),
            Version.text(),
            ofMembers,
            secrets,
            configuration.of(GatewayKeys.ELECTION_TIMEOUT)),
        ProcessTestKeys.settings(configuration),
        monitoring(
            configuration,
            configuration.of(GatewayKeys.MONITORING_HOST, host),
            port(configuration, GatewayKeys.MONITORING_PORT),
            GatewayKeys.MONITORING_PORT,
            ofClients,
            rest.credentials(),
            ofMembers));
  }

  static GatewaySettings gateway(Configuration configuration, GatewayKeys keys) {
    return new GatewaySettings(
        configuration.of(keys.requestTimeout),
        new LongPolling(
            configuration.of(keys.longPollingEnabled),
            configuration.of(keys.longPollingTimeout),
            configuration.of(keys.longPollingProbeTimeout),
            configuration.of(keys.minEmptyResponses)),
        Runtime.getRuntime().maxMemory(),
        CommandSizeLimit.NONE,
        AuditKeys.settings(configuration),
        configuration.of(TracingKeys.ENABLED),
        configuration.of(GatewayKeys.IDEMPOTENCY_RETENTION),
        RateLimitKeys.settings(configuration),
        configuration.of(GatewayKeys.REJECT_IF_RUNNING));
  }

  static GatewayApiSettings gatewayApi(
      Configuration configuration,
      GatewayKeys keys,
      String host,
      int port,
      Credentials credentials) {
    long heapBytes = Runtime.getRuntime().maxMemory();
    int maxMessageBytes = configuration.of(keys.maxMessageSize);
    int calls = configuration.of(GatewayKeys.MAX_CALLS, CallLimits.callsOfHeap(heapBytes));
    return new GatewayApiSettings(
        host,
        port,
        maxMessageBytes,
        configuration.of(keys.minKeepAliveInterval),
        STOP_GRACE,
        Version.PROTOCOL,
        CallLimits.of(calls, heapBytes, maxMessageBytes),
        credentials);
  }

  static MonitoringSettings monitoring(
      Configuration configuration,
      String host,
      int port,
      Key<Integer> portKey,
      Credentials ofClients,
      Credentials ofRest,
      Credentials ofMembers) {
    var certificates = new LinkedHashMap<String, Credentials>();
    if (ofClients != null) certificates.put(MonitoringSettings.GATEWAY, ofClients);
    if (ofMembers != null) certificates.put(MonitoringSettings.MEMBERS, ofMembers);
    Credentials own = HttpTlsKeys.MONITORING.credentials(configuration, ofRest, false);
    // Each is renewed once, however many ports show it.
    if (ofRest != null && !certificates.containsValue(ofRest)) certificates.put("rest", ofRest);
    if (own != null && !certificates.containsValue(own)) certificates.put("monitoring", own);
    return new MonitoringSettings(
        host,
        port,
        portKey.name(),
        Version.text(),
        configuration.lines().stream()
            .map(line -> new Property(line.key(), line.value(), line.source()))
            .toList(),
        certificates,
        AccessKeys.readRole(configuration),
        configuration.of(AccessKeys.TRUST_LOOPBACK),
        RestKeys.monitoringPath(configuration),
        own,
        ExposureKeys.exposure(configuration));
  }

  private static int port(Configuration configuration, Key<Integer> key) {
    int port = configuration.of(key);
    return port == 0 ? FreePorts.any() : port;
  }
}
