package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.skep.http.BodyLimit;
import io.skep.http.BrowserGuard;
import io.skep.http.Client;
import io.skep.http.HttpServer;
import io.skep.http.Response;
import io.skep.http.ResponseStream;
import io.skep.http.ServerLimits;
import io.skep.policy.heap.CommandRoom;
import io.skep.port.in.Access;
import io.skep.port.in.access.Operation;
import io.skep.port.in.session.NoSessions;
import io.skep.port.out.history.Cancellation;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpServerTest {
  private static final int LIMIT = 1_000;

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final BlockingQueue<Client> held = new LinkedBlockingQueue<>();
  private final BlockingQueue<Cancellation> searches = new LinkedBlockingQueue<>();
  private final RouteTable table = routes();

  private RouteTable routes() {
    var routes = new RouteTable();
    routes
        .requiring(Operation.OPEN)
        .post("/echo", Handler.now(request -> new Response(200, "text/plain", request.bytes())))
        .get("/hold", (_, client) -> held.add(client))
        .get(
            "/fail",
            (_, _) -> {
              throw new IllegalStateException("a \"fault\"");
            });
    routes
        .requiring(Operation.SEARCH_INSTANCES)
        .get("/search", (request, _) -> searches.add(request.tenants().cancellation()));
    routes
        .requiring(Operation.TRY_DRAFT)
        .get("/draft", (request, _) -> searches.add(request.tenants().cancellation()));
    return routes;
  }

  private final HttpServer server =
      new HttpServer(
          loop,
          new AdaptiveRecvByteBufAllocator(),
          new Dispatcher(
              () -> table,
              Access.OPEN,
              NoSessions::new,
              new BrowserGuard(List.of(), ""),
              new CommandRoom(1L << 30),
              new IdempotentRequests((_, _, _, _) -> {}, Problems::ofFailure),
              List.of()),
          new ServerLimits(
              4,
              4096,
              4096,
              new BodyLimit(LIMIT, "some.key", 400),
              3 * LIMIT,
              Duration.ofMinutes(2),
              Duration.ofMinutes(1)),
          "",
          null);
  private Socket socket;

  @BeforeEach
  void connect() throws IOException {
    server.start("127.0.0.1", 0);
    socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
    socket.setSoTimeout(60_000);
  }

  @AfterEach
  void stop() throws IOException {
    socket.close();
    server.refuseMore();
    server.stop();
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  private void send(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
  }

  private static String post(String body) {
    return "POST /echo HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n%s"
        .formatted(body.getBytes(UTF_8).length, body);
  }

  /// Status and body, which must have a length.
  private String answer() throws IOException {
    String status = line().split(" ", -1)[1];
    int length = 0;
    for (String header = line(); !header.isEmpty(); header = line())
      if (header.startsWith("content-length: ")) length = Integer.parseInt(header.substring(16));
    return status + " " + new String(socket.getInputStream().readNBytes(length), UTF_8);
  }

  private String line() throws IOException {
    InputStream in = socket.getInputStream();
    var line = new StringBuilder();
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0) throw new IOException("Expected more, but got only '%s'".formatted(line));
      if (c != '\r') line.append((char) c);
    }
    return line.toString();
  }

  @Test
  void shouldAnswerRequestsThatCameTogetherInTheirOrder() throws Exception {
    // given
    send("GET /hold HTTP/1.1\r\nHost: x\r\n\r\n" + post("one") + post("two"));
    Client first = held.take();

    // when
    first.answer(new Response(200, "text/plain", "held".getBytes(UTF_8)));

    // then
    assertEquals("200 held", answer());
    assertEquals("200 one", answer());
    assertEquals("200 two", answer());
  }

  @Test
  void shouldTakeABodyInPieces() throws Exception {
    // when
    send("POST /echo HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n");
    send("2\r\nde\r\n0\r\n\r\n");

    // then
    assertEquals("200 abcde", answer());
  }

  @Test
  void shouldNameTheLimitOfABodyAndServeOn() throws Exception {
    // when
    send(post("x".repeat(LIMIT + 1)));
    send(post("short"));

    // then
    String refusal = answer();
    assertTrue(refusal.startsWith("400 "), refusal);
    assertTrue(refusal.contains("at most 1000 bytes (some.key)"), refusal);
    assertEquals("200 short", answer());
  }

  @Test
  void shouldSayBeforeItComesThatABodyIsTooLarge() throws Exception {
    // when
    send("POST /echo HTTP/1.1\r\nHost: x\r\nContent-Length: 9999\r\nExpect: 100-continue\r\n\r\n");

    // then
    assertTrue(answer().startsWith("400 "));
    assertEquals(-1, socket.getInputStream().read());
  }

  @Test
  void shouldAskForABodyThatWaits() throws Exception {
    // when
    send("POST /echo HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\nExpect: 100-continue\r\n\r\n");

    // then
    assertEquals("100 ", answer());
    send("hi");
    assertEquals("200 hi", answer());
  }

  @Test
  void shouldSayWhenAClientGoes() throws Exception {
    // given
    var gone = new CountDownLatch(1);
    send("GET /hold HTTP/1.1\r\nHost: x\r\n\r\n");
    held.take().onGone(gone::countDown);

    // when
    socket.close();

    // then
    assertTrue(gone.await(60, TimeUnit.SECONDS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/search", "/draft"})
  void shouldCancelTheSearchesOfAClientThatGoes(String path) throws Exception {
    // given
    var cancelled = new CountDownLatch(1);
    send("GET " + path + " HTTP/1.1\r\nHost: x\r\n\r\n");
    searches.take().onCancel(cancelled::countDown);
    assertEquals(1, cancelled.getCount());

    // when
    socket.close();

    // then
    assertTrue(cancelled.await(30, TimeUnit.SECONDS));
  }

  @Test
  void shouldNotifyWaitingRequestsThatTheServerStops() throws Exception {
    // given
    send("GET /hold HTTP/1.1\r\nHost: x\r\n\r\n");
    Client client = held.take();
    client.onStop(() -> client.answer(Response.done()));
    assertTrue(server.isBusy());

    // when
    server.refuseMore();

    // then
    assertEquals("204 ", answer());
  }

  @Test
  void shouldSendACodeExceptToZeebesJavaClient() throws Exception {
    send("GET /fail HTTP/1.1\r\nHost: x\r\n\r\n");
    String coded = answer();
    send("GET /fail HTTP/1.1\r\nHost: x\r\nUser-Agent: zeebe-client-java/8.6.0\r\n\r\n");

    String code = "\"code\":\"INTERNAL\",";
    assertTrue(coded.contains(code), coded);
    assertEquals(coded.replace(code, ""), answer());
  }

  @Test
  void shouldAnswerAFaultWithAProblem() throws Exception {
    // when
    send("GET /fail HTTP/1.1\r\nHost: x\r\n\r\n");

    // then
    String answer = answer();
    assertTrue(answer.startsWith("500 {\"type\":\"about:blank\",\"title\":\"INTERNAL\""), answer);
    assertTrue(answer.contains("a \\\"fault\\\""), answer);
  }

  @Test
  void shouldRefuseWhatIsNoHttp() throws Exception {
    // when
    send("GET\r\n\r\n");

    // then
    assertTrue(answer().startsWith("400 "));
    assertEquals(-1, socket.getInputStream().read());
  }

  @Test
  void shouldRefusePagesOfOtherSites() throws Exception {
    // when
    send(post("").replace("Host: x", "Host: x\r\nOrigin: http://elsewhere"));
    send(post("").replace("Host: x", "Host: x\r\nOrigin: http://x"));

    // then
    assertTrue(answer().startsWith("403 "));
    assertEquals("200 ", answer());
  }

  @Test
  void shouldSendAnAnswerInPieces() throws Exception {
    // given
    send("GET /hold HTTP/1.1\r\nHost: x\r\n\r\n");

    // when
    ResponseStream stream = held.take().stream("text/event-stream");
    stream.write("data: 1\n\n".getBytes(UTF_8));
    stream.end();

    // then
    assertEquals("200 ", answer());
    assertEquals("9", line());
    assertEquals("data: 1", line());
    assertFalse(socket.isClosed());
  }
}
