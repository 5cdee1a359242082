package io.skep.adapter.connector.http;

import static io.skep.adapter.connector.http.MockServer.response;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.http.HttpSettings.Proxy;
import io.skep.domain.cluster.Address;
import java.net.Authenticator;
import java.net.InetAddress;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.message.BasicHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Every name that has an address leads to the two servers of the test.
class GuardedHttpTest {
  /// Java cannot resolve them, but a proxy may take them for its own machine.
  private static final List<String> DISGUISED =
      List.of("0x7f000001", "0177.0.0.1", "127.0x1", "a.localhost");

  private static final Resolver TO_LOOPBACK =
      new Resolver() {
        @Override
        public List<InetAddress> resolve(String host) throws UnknownHostException {
          if (host.endsWith(".outside.test") || DISGUISED.contains(host))
            throw new UnknownHostException(host);
          return List.of(InetAddress.ofLiteral("127.0.0.1"));
        }

        @Override
        public boolean isThisMachine(InetAddress address) {
          return true;
        }
      };

  @AutoClose private final MockServer first = new MockServer();
  @AutoClose private final MockServer second = new MockServer();

  private final List<GuardedHttp> clients = new ArrayList<>();
  private Duration maxDuration = Duration.ofMinutes(1);
  private Proxy proxy;
  private Supplier<List<Address>> brokers = List::of;

  @AfterEach
  void closeClients() {
    clients.forEach(GuardedHttp::close);
  }

  private GuardedHttp allowing(String... hosts) {
    var settings =
        new HttpSettings(
            Stream.of(hosts).map(AllowedHost::parse).toList(),
            1_000,
            maxDuration,
            proxy,
            proxy,
            List.of("*.near.test"));
    clients.add(new GuardedHttp(settings, new MemberPorts(Set::of, 0, brokers), TO_LOOPBACK));
    return clients.getLast();
  }

  private static int post(GuardedHttp http, String url) {
    var call =
        new Call(
            "POST",
            URI.create(url),
            List.of(
                new BasicHeader("Authorization", "Bearer t"),
                new BasicHeader("X-Key", "k"),
                new BasicHeader("Accept", "text/csv")),
            new StringEntity("order"),
            Duration.ZERO,
            Duration.ZERO,
            true,
            null);
    return http.send(call, HttpResponse::getCode);
  }

  private static String summary(MockServer.Request request) {
    return String.join(
        "|",
        request.line(),
        request.header("Authorization"),
        request.header("X-Key"),
        request.header("Accept"),
        request.body());
  }

  private static String codeOf(Runnable call) {
    return assertThrows(ConnectorException.class, call::run).code();
  }

  @Test
  void shouldConnectToTheAddressThatWasChecked() {
    post(allowing("127.0.0.1"), "http://my_shop.test:" + first.port() + "/a");

    assertEquals("my_shop.test:" + first.port(), first.requests().getFirst().header("Host"));
  }

  @Test
  void shouldCheckAgainWhenItConnects() {
    var checks = new AtomicInteger();
    brokers =
        () ->
            checks.getAndIncrement() == 0
                ? List.of()
                : List.of(new Address("broker", first.port()));

    assertEquals(HostGuard.REFUSED, codeOf(() -> post(allowing("127.0.0.1"), first.url("/a"))));
    assertEquals(List.of(), first.requests());
  }

  @Test
  void shouldFollowARedirectWithinTheOriginWithAllThatItHas() {
    first.answer(response(307, "", "Location: /b"), response(303, "", "Location: c?d"));

    assertEquals(200, post(allowing("127.0.0.1"), first.url("/a")));

    assertEquals(
        List.of(
            "POST /a|Bearer t|k|text/csv|order",
            "POST /b|Bearer t|k|text/csv|order",
            "GET /c?d|Bearer t|k|text/csv|"),
        first.requests().stream().map(GuardedHttpTest::summary).toList());
  }

  @Test
  void shouldNotAnswerAChallengeWithTheCredentialsOfTheJvm() {
    // given
    first.answer(response(401, "", "WWW-Authenticate: Basic realm=\"shop\""));
    Authenticator former = Authenticator.getDefault();
    Authenticator.setDefault(
        new Authenticator() {
          @Override
          protected PasswordAuthentication getPasswordAuthentication() {
            return new PasswordAuthentication("broker", "secret".toCharArray());
          }
        });
    var call =
        new Call(
            "GET",
            URI.create(first.url("/a")),
            List.of(),
            null,
            Duration.ZERO,
            Duration.ZERO,
            true,
            null);

    // when, then
    try {
      int status = allowing("127.0.0.1").send(call, HttpResponse::getCode);
      assertEquals(401, status);
      assertEquals(1, first.requests().size());
    } finally {
      Authenticator.setDefault(former);
    }
  }

  @Test
  void shouldTakeNoCredentialsToAnotherOrigin() {
    // given
    String location = "Location: " + second.url("/b");
    first.answer(response(302, "", location, "Set-Cookie: s=1"), response(307, "", location));
    GuardedHttp http = allowing("127.0.0.1");

    // when, then
    assertEquals(200, post(http, first.url("/a")));
    assertEquals(307, post(http, first.url("/a")));
    assertEquals(
        List.of("GET /b|||text/csv|"),
        second.requests().stream().map(GuardedHttpTest::summary).toList());
    assertEquals("", first.requests().getLast().header("Cookie"));
  }

  @Test
  void shouldFollowNoRedirectToAHostThatTheListLacks() {
    first.answer(response(302, "", "Location: " + second.url("/b")));

    assertEquals(
        HostGuard.REFUSED,
        codeOf(() -> post(allowing("127.0.0.1:" + first.port()), first.url("/a"))));
    assertEquals(List.of(), second.requests());
  }

  @Test
  void shouldGiveUpRedirectsThatGoRound() {
    for (int i = 0; i <= Redirects.MOST; i++) first.answer(response(302, "", "Location: /a"));

    assertEquals(Redirects.FAILED, codeOf(() -> post(allowing("127.0.0.1"), first.url("/a"))));
  }

  @Test
  void shouldEndACallWhoseBodyNeverEnds() {
    // given
    maxDuration = Duration.ofMillis(200);
    first.answer(
        out -> out.write("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nabc".getBytes(UTF_8)));

    // when
    var failure =
        assertThrows(
            ConnectorException.class,
            () -> allowing("127.0.0.1").get(URI.create(first.url("/a")), 100));

    // then
    assertTrue(failure.getMessage().contains(HttpSettings.MAX_DURATION_KEY), failure.getMessage());
  }

  @Test
  void shouldNotReadTheRestOfABodyThatIsTooLarge() {
    first.answer(
        out -> out.write("HTTP/1.1 200 OK\r\nContent-Length: 999\r\n\r\nabcde".getBytes(UTF_8)));

    assertEquals(
        GuardedHttp.TOO_LARGE,
        codeOf(() -> allowing("127.0.0.1").get(URI.create(first.url("/a")), 4)));
  }

  @Test
  void shouldGoThroughTheProxyToHostsOfTheListOnly() {
    // given
    proxy = new Proxy("http", "proxy.test", second.port(), "ann", "pw");
    second.answer(
        response(407, "", "Proxy-Authenticate: Basic realm=\"r\""),
        response(200, ""),
        response(403, ""));
    GuardedHttp http = allowing("shop.outside.test", "127.0.0.1:" + first.port());

    // when, then
    assertEquals(200, post(http, "http://shop.outside.test/a"));
    assertEquals(
        "POST http://shop.outside.test/a|Bearer t|k|text/csv|order",
        summary(second.requests().getLast()));
    assertEquals("Basic YW5uOnB3", second.requests().getLast().header("Proxy-Authorization"));

    var refusal =
        assertThrows(NoResponseException.class, () -> post(http, "https://shop.outside.test/a"));
    assertEquals(NoResponseException.Stage.NOT_SENT, refusal.stage());
    assertEquals(
        "Expected the proxy %s to connect to 'shop.outside.test:443', but the proxy refused with status 403. Allow the host and its port in the proxy"
            .formatted(proxy),
        refusal.getMessage());
    assertEquals("CONNECT shop.outside.test:443||||", summary(second.requests().getLast()));

    assertEquals(200, post(http, "http://a.near.test:" + first.port() + "/a"));
    assertEquals(HostGuard.REFUSED, codeOf(() -> post(http, "http://other.outside.test/a")));
    assertEquals(
        HostGuard.REFUSED, codeOf(() -> post(http, "http://proxy.test:" + second.port() + "/a")));
    assertEquals(3, second.requests().size());
  }

  @Test
  void shouldNotLeaveDisguisedAddressesToTheProxy() {
    proxy = new Proxy("http", "proxy.test", second.port(), "", "");
    GuardedHttp http = allowing("*");

    for (String host : DISGUISED)
      assertEquals(HostGuard.REFUSED, codeOf(() -> post(http, "http://" + host + "/a")), host);
    assertEquals(0, second.requests().size());
    assertEquals(200, post(http, "http://shop.outside.test/a"));
  }
}
