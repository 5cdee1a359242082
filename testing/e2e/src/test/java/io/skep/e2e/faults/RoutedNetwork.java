package io.skep.e2e.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A network namespace for each broker. This JVM's namespace is the router between them, and has
/// the clients. The router has a routing table for the packets of each broker: a blackhole route
/// drops them, and a route to the [DelayLine] delays them. Neither affects the clients.
final class RoutedNetwork {
  static final Duration ROUND_TRIP = Duration.ofMillis(80);

  /// The prerequisites of this class, to be tried in new namespaces.
  static final String PROBE =
      """
      mount -n -t tmpfs tmpfs /run
      ip netns add probe
      ip link add name probe type veth peer name eth0 netns probe
      nsenter --net=/run/netns/probe ip link set eth0 up
      ip tuntap add dev delay mode tun
      ip rule add iif probe lookup 100
      echo 1 > /proc/sys/net/ipv4/ip_forward
      """;

  /// From the addresses that RFC 5737 reserves for examples.
  private static final String ROUTER = "192.0.2.1";

  private static final int TIMED_OUT = 124;

  private final List<String> blackholes = new ArrayList<>();
  private boolean hasLatency;

  /// @throws IllegalStateException unless this JVM is the first process of new namespaces
  RoutedNetwork() {
    if (ProcessHandle.current().pid() != 1 || hasActiveInterface())
      throw new IllegalStateException("Expected namespaces of its own: run FaultsIT instead");
    // Names of namespaces and libfaketime's shared memory end with these private mounts.
    Shell.run(
        """
        mount -n -t tmpfs tmpfs /run
        mount -n -t tmpfs tmpfs /dev/shm
        ip link set lo up
        echo 1 > /proc/sys/net/ipv4/ip_forward
        echo 0 > /proc/sys/net/ipv4/conf/all/rp_filter
        echo 0 > /proc/sys/net/ipv4/conf/default/rp_filter
        """);
    var _ = new DelayLine("delay", ROUND_TRIP.dividedBy(2));
    Shell.run("ip link set delay txqueuelen 10000 up");
    ZonedCluster.ALL.forEach(this::add);
    checkFaults();
  }

  private static boolean hasActiveInterface() {
    return !Shell.attempt(List.of(), "ip -oneline link show up").equals(new Shell.Result(0, ""));
  }

  private void add(int broker) {
    Shell.run(
        """
        ip netns add %1$s
        ip link add name %1$s type veth peer name eth0 netns %1$s
        ip address add %2$s/32 dev %1$s
        ip link set %1$s up
        ip route add %3$s dev %1$s
        ip rule add iif %1$s lookup %4$d
        """
            .formatted(name(broker), ROUTER, address(broker), table(broker)));
    Shell.run(
        launcher(broker),
        """
        ip link set lo up
        ip address add %s/32 dev eth0
        ip link set eth0 up
        """
            .formatted(address(broker)));
    plugIn(broker);
  }

  /// A suite whose faults have no effect would always pass.
  private void checkFaults() {
    drop(1, 0);
    if (connect(0, 1, Duration.ofMillis(500)) != TIMED_OUT)
      throw new IllegalStateException("Expected a blackhole route to drop packets silently");
    heal();
    setLatency(true);
    long start = System.nanoTime();
    if (connect(0, 1, ZonedCluster.PATIENCE) == TIMED_OUT
        || System.nanoTime() - start < ROUND_TRIP.toNanos())
      throw new IllegalStateException("Expected a round trip of at least " + ROUND_TRIP);
    setLatency(false);
  }

  /// Connects to a closed port, which takes one round trip, and returns the exit code.
  private int connect(int from, int to, Duration timeout) {
    String script =
        "timeout %s bash -c ': < /dev/tcp/%s/1'".formatted(timeout.toMillis() / 1e3, address(to));
    return Shell.attempt(launcher(from), script).exitCode();
  }

  private static String name(int broker) {
    return "broker" + broker;
  }

  private static int table(int broker) {
    return 100 + broker;
  }

  String address(int broker) {
    return "192.0.2." + (10 + broker);
  }

  /// The command that runs another command in a broker's namespace.
  List<String> launcher(int broker) {
    return List.of("nsenter", "--net=/run/netns/" + name(broker));
  }

  /// Drops the packets from one broker to another until [#heal].
  void drop(int from, int to) {
    String route = "blackhole %s table %d".formatted(address(to), table(from));
    Shell.run("ip route add " + route);
    blackholes.add(route);
  }

  void dropBothWays(int one, int other) {
    drop(one, other);
    drop(other, one);
  }

  void heal() {
    blackholes.forEach(route -> Shell.run("ip route delete " + route));
    blackholes.clear();
  }

  /// Sets whether a round trip between any two brokers takes [#ROUND_TRIP].
  void setLatency(boolean isWanted) {
    if (isWanted == hasLatency) return;
    hasLatency = isWanted;
    for (int broker : ZonedCluster.ALL) {
      Shell.run(
          "ip route %s default dev delay table %d"
              .formatted(isWanted ? "add" : "delete", table(broker)));
    }
  }

  /// Lets no packet leave a broker's namespace, not even for clients or to reset a connection.
  void unplug(int broker) {
    Shell.run(launcher(broker), "ip route replace blackhole default");
  }

  void plugIn(int broker) {
    Shell.run(
        launcher(broker), "ip route replace default via %s dev eth0 onlink".formatted(ROUTER));
  }
}
