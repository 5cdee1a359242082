package io.skep.bootstrap.security;

import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.GatewayConfig;
import io.skep.adapter.grpc.GatewayApiSettings;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.crypto.member.MemberSecrets;
import io.skep.domain.cluster.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Warns about ports that other machines can reach without authentication.
public final class OpenPortWarnings {
  private static final String REMEDY =
      "Set the same skep.cluster.secret (or skep.cluster.secretFile) on all brokers and gateways (in a running cluster, first with skep.cluster.authentication=optional), or enable mutual TLS with zeebe.broker.network.security.enabled";

  private static final String SECRETS = ", and can read password hashes and session keys. ";

  private OpenPortWarnings() {}

  public static List<String> warnings(BrokerConfig config) {
    var warnings = new ArrayList<String>();
    if (config.gatewayEnabled())
      warning(config.access(), config.gatewayApi(), config.rest()).ifPresent(warnings::add);
    MemberSecrets secrets = config.commandApi().secrets();
    boolean hasTls = config.commandApi().credentials() != null;
    List<String> ports = reachableMemberPorts(config);
    if (!ports.isEmpty() && !hasTls && !secrets.isRequired()) {
      String open =
          "Anyone who can reach %s can join the cluster with full access"
              .formatted(String.join(" or ", ports));
      if (secrets.isSet())
        warnings.add(
            open
                + ": remove skep.cluster.authentication=optional once all brokers and gateways have the secret");
      else if (secrets.isMissing())
        warnings.add(open + ", without authentication" + SECRETS + REMEDY);
    }
    // Users are easily set on gateways alone. Where members prove themselves, this port is what is
    // left.
    var monitoring = config.monitoring();
    if (config.access().isOpen()
        && (hasTls || secrets.isSet() || !config.gatewayEnabled())
        && !isLoopback(monitoring.host()))
      warnings.add(
          "Anyone who can reach %s:%d (Monitoring API) can change the cluster and delete backups: set skep.access.users or skep.access.oidc.issuer on brokers, too"
              .formatted(monitoring.host(), monitoring.port()));
    return warnings;
  }

  public static List<String> warnings(GatewayConfig config) {
    var warnings = new ArrayList<String>();
    warning(config.access(), config.gatewayApi(), config.rest()).ifPresent(warnings::add);
    // Brokers without users of their own cannot know that clients are identified.
    List<Address> brokers = config.member().contactPoints();
    if (config.member().secrets().isMissing()
        && !brokers.stream().map(Address::host).allMatch(OpenPortWarnings::isNamedLoopback))
      warnings.add(
          "Anyone who can reach the brokers' Command API or Internal API (26501 and 26502 by default) can join the cluster with full access, without authentication"
              + SECRETS
              + REMEDY);
    return warnings;
  }

  private static List<String> reachableMemberPorts(BrokerConfig config) {
    var ports = new ArrayList<String>();
    var command = config.commandApi();
    var internal = config.internalApi();
    if (!isLoopback(command.host()))
      ports.add("%s:%d (Command API)".formatted(command.host(), command.port()));
    if (!isLoopback(internal.host()))
      ports.add("%s:%d (Internal API)".formatted(internal.host(), internal.port()));
    return ports;
  }

  /// Asks no name server: brokers' names may not resolve yet, and the start must not wait for that.
  private static boolean isNamedLoopback(String host) {
    return host.matches("localhost|127(\\.\\d+){3}|\\[?::1]?");
  }

  private static Optional<String> warning(
      AccessSettings access, GatewayApiSettings gateway, RestSettings rest) {
    if (!access.isOpen()) return Optional.empty();
    if (isLoopback(gateway.host())) {
      if (!rest.enabled() || isLoopback(rest.host())) return Optional.empty();
      return Optional.of(
          "Anyone who can reach %s:%d has full access: set skep.access.users or skep.access.oidc.issuer, or allow only local connections with server.address=127.0.0.1"
              .formatted(rest.host(), rest.port()));
    }
    return Optional.of(
        "Anyone who can reach %s:%d has full access: set skep.access.users or skep.access.oidc.issuer, or allow only local connections with zeebe.broker.network.host=127.0.0.1 (zeebe.gateway.network.host for a gateway)"
            .formatted(gateway.host(), gateway.port()));
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException _) {
      return false;
    }
  }
}
