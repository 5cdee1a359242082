package io.skep.adapter.connector.http;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/// From how far an address can be reached, by IANA's registries of special addresses.
enum Reach {
  PUBLIC,
  /// Within an organisation.
  PRIVATE,
  LOOPBACK,
  /// Link-local addresses and the others at which clouds hand out a machine's credentials.
  LINK,
  /// No single host's: unspecified, multicast, broadcast.
  NONE;

  private static final List<AllowedHost> OF_NOBODY = networks("0.0.0.0/8", "255.255.255.255");
  private static final List<AllowedHost> OF_CLOUDS =
      networks(
          "100.100.100.200", "168.63.129.16", "192.0.0.192", "[fd00:ec2::]/32", "[fd20:ce::254]");
  private static final List<AllowedHost> NOT_PUBLIC =
      networks(
          "100.64.0.0/10",
          "192.0.0.0/24",
          "198.18.0.0/15",
          "240.0.0.0/4",
          "[fc00::]/7",
          "[64:ff9b:1::]/48",
          "[2001::]/32");

  /// IPv6 addresses that end in the IPv4 address that they lead to.
  private static final List<AllowedHost> TRANSLATED =
      networks("[::]/96", "[64:ff9b::]/96", "[::ffff:0:0:0]/96");

  private static final List<AllowedHost> SIX_TO_FOUR = networks("[2002::]/16");

  static Reach of(InetAddress address) {
    if (address.isAnyLocalAddress() || address.isMulticastAddress() || in(OF_NOBODY, address))
      return NONE;
    if (address.isLoopbackAddress()) return LOOPBACK;
    if (address.isLinkLocalAddress() || in(OF_CLOUDS, address)) return LINK;
    if (address.isSiteLocalAddress() || in(NOT_PUBLIC, address)) return PRIVATE;
    if (in(TRANSLATED, address)) return of(embedded(address, 12));
    return in(SIX_TO_FOUR, address) ? of(embedded(address, 2)) : PUBLIC;
  }

  private static InetAddress embedded(InetAddress address, int at) {
    byte[] b = address.getAddress();
    return InetAddress.ofLiteral(
        (b[at] & 255)
            + "."
            + (b[at + 1] & 255)
            + "."
            + (b[at + 2] & 255)
            + "."
            + (b[at + 3] & 255));
  }

  private static boolean in(List<AllowedHost> networks, InetAddress address) {
    return networks.stream().anyMatch(network -> network.contains(address));
  }

  private static List<AllowedHost> networks(String... texts) {
    return Stream.of(texts).map(AllowedHost::parse).toList();
  }
}
