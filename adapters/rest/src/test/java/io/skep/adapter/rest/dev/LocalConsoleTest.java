package io.skep.adapter.rest.dev;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.http.Problem;
import io.skep.http.RequestHead;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalConsoleTest {
  private static final String SECRET = "x-skep-folder-secret";

  @ParameterizedTest
  @CsvSource({
    "host, 127.0.0.1:8080",
    "host, [::1]:8080",
    "host, LOCALHOST",
    "origin, http://localhost:8080",
    "sec-fetch-site, same-origin"
  })
  void shouldAdmitTheConsoleOnThisMachine(String header, String value) {
    assertDoesNotThrow(() -> new LocalConsole(null).check(head("127.0.0.1", header, value)));
  }

  @ParameterizedTest
  @CsvSource({
    "host, rebound.example:8080",
    "host, localhost.example:8080",
    "host, 127.0.0.1.example",
    "host, laptop:8080",
    "host,",
    "origin, http://localhost:3000",
    "origin, https://localhost:8080",
    "origin, null",
    "sec-fetch-site, same-site",
    "sec-fetch-site, cross-site",
    "sec-fetch-site, none",
    "x-requested-with,",
    "x-forwarded-for, 192.0.2.1",
    "x-forwarded-proto, http",
    "via, 1.1 proxy"
  })
  void shouldRefuseOtherOriginsAndProxies(String header, String value) {
    assertRefused(head("127.0.0.1", header, value));
  }

  @Test
  void shouldRefuseAnotherMachineWhateverItsHeadersSay() {
    assertRefused(head("192.0.2.1", "sec-fetch-site", "same-origin"));
    assertRefused(head("127.0.0.6", "sec-fetch-site", "same-origin"));
  }

  @ParameterizedTest
  @CsvSource({"192.0.2.1", "127.0.0.1"})
  void shouldRequireTheSecretFromEveryAddress(String client) {
    var console = new LocalConsole("right");

    assertDoesNotThrow(() -> console.check(head(client, SECRET, "right")));
    for (String other : new String[] {null, "", "righ", "right ", "wrong"})
      assertThrows(Problem.class, () -> console.check(head(client, SECRET, other)), other);
  }

  @ParameterizedTest
  @CsvSource({
    "host, rebound.example:8080",
    "origin, http://localhost:3000",
    "sec-fetch-site, cross-site"
  })
  void shouldRefuseOtherOriginsEvenWithTheSecret(String header, String value) {
    RequestHead head = head("192.0.2.1", header, value, Map.of(SECRET, "right"));

    Problem refusal = assertThrows(Problem.class, () -> new LocalConsole("right").check(head));
    assertTrue(refusal.getMessage().contains(value), refusal.getMessage());
  }

  private static void assertRefused(RequestHead head) {
    assertEquals(
        403, assertThrows(Problem.class, () -> new LocalConsole(null).check(head)).status());
  }

  /// A request of the console with one other header, which `null` removes.
  private static RequestHead head(String client, String header, String value) {
    return head(client, header, value, Map.of());
  }

  private static RequestHead head(
      String client, String header, String value, Map<String, String> more) {
    var headers =
        new HashMap<>(Map.of("host", "localhost:8080", "x-requested-with", "skep-console"));
    headers.putAll(more);
    headers.compute(header, (_, _) -> value);
    var peers = new RequestHead.Peers(address(client), address("127.0.0.1"), false);
    RequestHead plain = RequestHead.of("GET", FolderRoutes.FILES, headers::get);
    return new RequestHead("GET", plain.target(), plain.headers(), false, peers);
  }

  private static InetSocketAddress address(String literal) {
    return new InetSocketAddress(InetAddress.ofLiteral(literal), 8080);
  }
}
