package io.skep.adapter.connector.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.domain.Seeds;
import io.skep.domain.cluster.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Connects to nothing and looks nothing up: names and this machine's addresses are made up.
class HostGuardTest {
  private static final InetAddress HERE = InetAddress.ofLiteral("10.0.0.1");
  private static final Map<String, String> NAMES =
      Map.of(
          "shop.example", "203.0.113.5",
          "api.shop.example", "203.0.113.6",
          "myshop.example", "203.0.113.7",
          "inner.shop.example", "10.1.2.3",
          "loop.shop.example", "127.0.0.1",
          "link.shop.example", "169.254.1.1",
          "mixed.shop.example", "10.1.2.3 203.0.113.5",
          "localhost", "127.0.0.1",
          "broker-1", "10.0.0.2");

  private final List<String> lookedUp = new ArrayList<>();
  private List<Address> brokers =
      List.of(new Address("broker-1", 26_501), new Address("gone", 26_501));

  private final Resolver resolver =
      new Resolver() {
        @Override
        public List<InetAddress> resolve(String host) throws UnknownHostException {
          lookedUp.add(host);
          try {
            return Stream.of(NAMES.getOrDefault(host, host).split(" "))
                .map(InetAddress::ofLiteral)
                .toList();
          } catch (IllegalArgumentException _) {
            throw new UnknownHostException(host);
          }
        }

        @Override
        public boolean isThisMachine(InetAddress address) {
          return address.isLoopbackAddress() || address.equals(HERE);
        }
      };

  private HostGuard guard(String list) {
    return new HostGuard(
        Stream.of(list.split(" ")).map(AllowedHost::parse).toList(),
        new MemberPorts(() -> Set.of(8088, 9600, 26_500, 26_501, 26_502), 26_501, () -> brokers),
        resolver);
  }

  private String verdict(String list, String host, int port) throws UnknownHostException {
    try {
      return String.join(
          " ",
          guard(list).addresses(host, port).stream().map(InetAddress::getHostAddress).toList());
    } catch (ConnectorException e) {
      assertEquals(HostGuard.REFUSED, e.code());
      return e.getMessage();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "shop.example, shop.example, 443, 203.0.113.5",
    "SHOP.example:443, shop.example, 443, 203.0.113.5",
    "*.shop.example, api.shop.example, 443, 203.0.113.6",
    "*, myshop.example, 80, 203.0.113.7",
    "*, mixed.shop.example, 80, 203.0.113.5",
    "inner.shop.example, inner.shop.example, 80, 10.1.2.3",
    "10.0.0.0/15, inner.shop.example, 80, 10.1.2.3",
    "localhost, localhost, 8080, 127.0.0.1",
    "127.0.0.0/8, loop.shop.example, 80, 127.0.0.1",
    "169.254.1.1, 169.254.1.1, 80, 169.254.1.1",
    "[fd12::]/16, fd12::1, 80, fd12:0:0:0:0:0:0:1",
    "broker-1:7000, broker-1, 7000, 10.0.0.2",
  })
  void shouldAllow(String list, String host, int port, String addresses) throws Exception {
    assertEquals(addresses, verdict(list, host, port));
  }

  @ParameterizedTest
  @CsvSource({
    "shop.example, api.shop.example, 443, does not have it",
    "shop.example:443, shop.example, 80, does not have it",
    "*.shop.example, myshop.example, 443, does not have it",
    "*.shop.example, shop.example, 443, does not have it",
    "10.0.0.0/16, inner.shop.example, 80, does not have it",
    "10.0.0.0/8, unknown.example, 80, does not have it",
    "*.shop.example, inner.shop.example, 80, not public",
    "loop.shop.example, loop.shop.example, 80, not public",
    "link.shop.example, link.shop.example, 80, not public",
    "0.0.0.0/0, 127.0.0.1, 80, does not have it",
    "0.0.0.0/0, 169.254.1.1, 80, does not have it",
    "100.64.0.0/10, 100.100.100.200, 80, does not have it",
    "0.0.0.0, 0.0.0.0, 80, does not have it",
    "localhost:8088, localhost, 8088, port of this cluster",
    "127.0.0.0/8, 127.1.2.3, 9600, port of this cluster",
    "10.0.0.1, 10.0.0.1, 26502, port of this cluster",
    "broker-1:9600, broker-1, 9600, port of this cluster",
    "10.0.0.2:8080, 10.0.0.2, 8080, port of this cluster",
    "10.0.0.2:8088, 10.0.0.2, 8088, port of this cluster",
    "10.0.0.0/8, 10.0.0.2, 7000, with its port",
  })
  void shouldRefuse(String list, String host, int port, String reason) throws Exception {
    String verdict = verdict(list, host, port);

    assertTrue(verdict.contains(reason), verdict);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1",
        "2130706433",
        "127.1",
        "0.0.0.0",
        "::",
        "::1",
        "::ffff:127.0.0.1",
        "::127.0.0.1",
        "64:ff9b::a00:5",
        "2002:a00:5::",
        "10.0.0.5",
        "172.16.0.1",
        "192.168.0.1",
        "100.64.0.1",
        "169.254.1.1",
        "fe80::1",
        "fd12::1",
        "224.0.0.1",
        "255.255.255.255"
      })
  void shouldOpenOnlyPublicAddressesByAStar(String host) throws Exception {
    assertTrue(verdict("*", host, 80).contains("not public"));
  }

  @Test
  void shouldKnowThePortsOfABrokerOnThisMachineByItsOffset() throws Exception {
    brokers = List.of(new Address("10.0.0.1", 26_511));

    for (int port : new int[] {8090, 8098, 9610, 26_510, 26_511, 26_512})
      assertTrue(verdict("localhost:" + port, "localhost", port).contains("port of this cluster"));
  }

  @Test
  void shouldLookUpNoNameThatTheListCannotAllow() throws Exception {
    verdict("shop.example", "data.elsewhere.example", 443);

    assertEquals(List.of(), lookedUp);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "http://shop",
        "shop/a",
        "a*.shop",
        "shop:0",
        "shop:70000",
        "10.0.0.0/33",
        "300.1.1.1",
        "10.1",
        "::1",
        "a b"
      })
  void shouldRefuseAnEntryThatIsNone(String entry) {
    assertThrows(IllegalArgumentException.class, () -> AllowedHost.parse(entry));
  }

  @Test
  void shouldHoldInANetworkJustTheAddressesThatShareItsPrefix() {
    Seeds.of(
        1_000,
        random -> {
          int network = random.nextInt();
          int bits = random.nextInt(33);
          int flipped = random.nextInt(32);

          AllowedHost entry = AllowedHost.parse(text(network) + "/" + bits);

          assertEquals(
              flipped >= bits,
              entry.contains(InetAddress.ofLiteral(text(network ^ (1 << (31 - flipped))))));
        });
  }

  private static String text(int address) {
    return (address >>> 24)
        + "."
        + ((address >> 16) & 255)
        + "."
        + ((address >> 8) & 255)
        + "."
        + (address & 255);
  }
}
