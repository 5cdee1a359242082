package io.skep.adapter.connector.http;

import io.skep.domain.cluster.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// Where this process and the other brokers of its cluster listen.
///
/// Brokers share only the address of their Command API. Their other ports are assumed to have the
/// same offsets from it as in this broker, or the default offsets.
///
/// @param own the ports of this process, as they are at the time
/// @param ownCommandPort 0 in a gateway without a broker
/// @param otherBrokers their Command APIs, as they are known at the time
public record MemberPorts(
    Supplier<Set<Integer>> own, int ownCommandPort, Supplier<List<Address>> otherBrokers) {
  private static final int DEFAULT_COMMAND_PORT = 26_501;
  private static final List<Integer> DEFAULTS =
      List.of(8080, 9600, 26_500, DEFAULT_COMMAND_PORT, 26_502);

  /// What an address and a port are to the cluster.
  enum Finding {
    ELSEWHERE,
    /// Another broker runs on that machine, and may have any port there.
    BESIDE_A_BROKER,
    OF_A_MEMBER
  }

  Finding find(InetAddress address, int port, Resolver resolver) {
    boolean isHere = resolver.isThisMachine(address);
    if (isHere && own.get().contains(port)) return Finding.OF_A_MEMBER;
    Finding finding = Finding.ELSEWHERE;
    for (Address broker : otherBrokers.get()) {
      if (!runsAt(broker, address, isHere, resolver)) continue;
      if (portsOf(broker).contains(port)) return Finding.OF_A_MEMBER;
      finding = Finding.BESIDE_A_BROKER;
    }
    return finding;
  }

  private static boolean runsAt(
      Address broker, InetAddress address, boolean isHere, Resolver resolver) {
    try {
      return resolver.resolve(broker.host()).stream()
          .anyMatch(its -> its.equals(address) || (isHere && resolver.isThisMachine(its)));
    } catch (UnknownHostException _) {
      // Names of brokers go with their containers.
      return false;
    }
  }

  private Set<Integer> portsOf(Address broker) {
    var ports = new HashSet<Integer>();
    for (int port : DEFAULTS) ports.add(port + broker.port() - DEFAULT_COMMAND_PORT);
    int offset = broker.port() - (ownCommandPort == 0 ? DEFAULT_COMMAND_PORT : ownCommandPort);
    for (int port : own.get()) ports.add(port + offset);
    return ports;
  }
}
