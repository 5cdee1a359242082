package io.skep.bootstrap;

import io.skep.adapter.access.AccessSettings;
import io.skep.adapter.grpc.GatewayApiSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/// Tells of a gateway that others can reach and where nobody has to say who they are.
final class OpenDoor {
  private OpenDoor() {}

  static Optional<String> warning(AccessSettings access, GatewayApiSettings gateway) {
    if (!access.isOpen() || isLoopback(gateway.host())) return Optional.empty();
    return Optional.of(
        "Whoever reaches %s:%d may do everything: set skep.access.users or skep.access.oidc.issuer, or have only this machine reach it by zeebe.broker.network.host=127.0.0.1 (zeebe.gateway.network.host for a gateway)"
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
