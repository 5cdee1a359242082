package io.skep.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.grpc.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LastingScenarioTest {
  private static final String APPROVED = "skep-bench-lasting-approved";
  private static final String DELIVERED = "skep-bench-lasting-delivered";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final WaitingOrders orders = new WaitingOrders(1);
  private final Queue<String> searches = new ConcurrentLinkedQueue<>();
  private Duration restWithin = Duration.ofMinutes(1);
  private FakeGateway gateway;
  private HttpServer rest;
  private volatile LoadGenerator generator;

  @TempDir Path directory;

  @BeforeEach
  void start() throws IOException {
    gateway = new FakeGateway();
  }

  @AfterEach
  void stop() {
    gateway.close();
    if (rest != null) rest.stop(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"poll", "stream"})
  void shouldKeepOrdersWaitingAndMeasureOnlyTheStepsAfterTheFilling(String jobs)
      throws IOException {
    // when
    int code = runUntil(200, "--waiting 100 --in-flight 8 --jobs " + jobs);

    // then
    assertEquals(LoadGenerator.OK, code, output());
    assertTrue(output().contains("Filling: 100 of 100 orders wait"), output());
    // The filling takes one step for half of the orders, and two for the others.
    assertEquals(gateway.completed - 150, (long) number("measured"));
    assertEquals(number("endedPerSecond") / 3, number("ordersPerSecond"), 0.001);
    int active = gateway.orders.size();
    assertTrue(active >= 100 && active <= 108, "active: " + active);
    assertTrue(output().contains(active + " orders remain active"), output());
    assertTrue(gateway.orders.values().containsAll(List.of(APPROVED, DELIVERED)));
    assertEquals(
        active,
        Collections.frequency(gateway.orders.values(), APPROVED)
            + Collections.frequency(gateway.orders.values(), DELIVERED));
  }

  @Test
  void shouldContinueEachOrderAtOnceIfNoneIsToWait() throws IOException {
    // when
    int code = runUntil(50, "--waiting 0 --in-flight 4");

    // then
    assertEquals(LoadGenerator.OK, code, output());
    assertFalse(output().contains("Filling"), output());
    assertEquals(gateway.completed, (long) number("measured"));
    assertTrue(gateway.orders.size() <= 4, gateway.orders::toString);
  }

  @Test
  void shouldContinueTheOrdersOfAnEarlierRun() throws IOException {
    // given
    runUntil(110, "--waiting 100 --in-flight 4");
    long earlierSteps = gateway.completed;
    output.reset();

    // when
    int code = runUntil(gateway.created + 20, "--waiting 100 --in-flight 4");

    // then
    assertEquals(LoadGenerator.OK, code, output());
    assertFalse(output().contains("Filling"), output());
    assertEquals(gateway.completed - earlierSteps, (long) number("measured"));
    assertEquals(gateway.orders.size(), orders.size());
  }

  @Test
  void shouldCompleteJobsOfEarlierRunsWithoutCountingThem() throws IOException {
    // given
    for (int i = 0; i < 20; i++) gateway.leaveJob("skep-bench-lasting");

    // when
    int code = runUntil(20, "--waiting 0 --in-flight 2");

    // then
    assertEquals(LoadGenerator.OK, code, output());
    assertEquals(gateway.completed - 20, (long) number("measured"));
  }

  @Test
  void shouldStartStepsAtTheRate() throws IOException {
    // when
    int code = run("--waiting 10 --rate 60 --duration 1");

    // then
    assertEquals(LoadGenerator.OK, code, output());
    assertEquals(60, number("measured"));
  }

  @Test
  void shouldRetryRejectionsWhileFilling() {
    // given
    gateway.refusals = 20;

    // when
    int code = runUntil(60, "--waiting 30 --in-flight 2");

    // then
    assertEquals(LoadGenerator.OK, code, output());
    assertTrue(gateway.orders.size() >= 30, gateway.orders::toString);
  }

  @Test
  void shouldFailIfTheFillingFails() {
    // given
    gateway.failure = Status.INTERNAL.withDescription("broken");

    // when
    int code = run("--waiting 1000");

    // then
    assertEquals(LoadGenerator.FAILED, code);
    assertTrue(
        output()
            .contains(
                "Expected to create 1000 waiting orders, but CreateProcessInstance failed with INTERNAL: broken"),
        output());
  }

  @Test
  @Tag("slow")
  void shouldFailIfTheFillingStalls() {
    // given
    gateway.silent = true;
    restWithin = Duration.ofMillis(125);

    // when
    int code = run("--waiting 10");

    // then
    assertEquals(LoadGenerator.FAILED, code);
    assertTrue(output().contains("Filling: 0 of 10 orders wait"), output());
    assertTrue(output().contains("but none was added for 1 s"), output());
  }

  @Test
  @Tag("slow")
  void shouldStopWhileFilling() {
    // when
    int code = runUntil(10, "--waiting 10000000");

    // then
    assertEquals(LoadGenerator.FAILED, code);
    assertTrue(output().contains("but the run was stopped"), output());
  }

  @Test
  void shouldFailIfMessagesCannotBePublished() throws IOException {
    // given
    gateway.messageFailure = Status.UNAVAILABLE.withDescription("no leader");

    // when
    int code = runUntil(6, "--waiting 0 --in-flight 2");

    // then
    assertEquals(LoadGenerator.FAILED, code);
    assertTrue(output().contains("PublishMessage UNAVAILABLE"), output());
    assertEquals(0, number("notEnded"));
  }

  @ParameterizedTest
  @CsvSource({
    "200, 0, true, Failed: 0;",
    "504, 0, true, Search team-inbox DEADLINE_EXCEEDED",
    "403, 1, false, Search team-inbox PERMISSION_DENIED"
  })
  void shouldReportSearches(int status, int exitCode, boolean hasLatencies, String line)
      throws IOException {
    // given
    String address = startRestApi(status, 40);

    // when
    int code =
        run("--waiting 10 --rate 30 --duration 120 --searchers 100 --rest-address " + address);

    // then
    assertEquals(exitCode, code, output());
    assertTrue(output().contains(line), output());
    for (Search search : Search.values()) {
      assertEquals(hasLatencies, output().contains("searches for " + search.text()), output());
      assertEquals(hasLatencies, json().contains("\"search\": \"" + search.text()), json());
    }
    var byOrder =
        Pattern.compile("/v2/user-tasks/search .*\"orderId\",\"value\":\"\\\\\"\\d{18}.*");
    assertTrue(searches.stream().anyMatch(byOrder.asMatchPredicate()), searches::toString);
  }

  /// Starts a REST API that responds to searches with a status, and stops the run after `count`.
  private String startRestApi(int status, int count) throws IOException {
    rest = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    rest.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String path = exchange.getRequestURI().getPath();
            boolean isSearch = path.endsWith("/search");
            if (isSearch)
              searches.add(
                  path + " " + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.sendResponseHeaders(isSearch ? status : 200, 2);
            exchange.getResponseBody().write("{}".getBytes(UTF_8));
          }
          if (searches.size() == count) generator.requestStop();
        });
    rest.start();
    return "127.0.0.1:" + rest.getAddress().getPort();
  }

  /// Runs until the gateway has received this many requests for creations.
  private int runUntil(long requests, String options) {
    gateway.onRequest =
        count -> {
          if (count == requests) generator.requestStop();
        };
    return run(options + " --duration 120");
  }

  private int run(String options) {
    var print = new PrintStream(output, true, UTF_8);
    generator = new LoadGenerator(print, print, restWithin);
    String all =
        "--scenario lasting --warm-up 0 --address %s --json %s %s"
            .formatted(gateway.address(), directory.resolve("a.json"), options);
    return generator.run(List.of(all.split(" ", -1)), orders);
  }

  private String json() throws IOException {
    return Files.readString(directory.resolve("a.json"));
  }

  private double number(String name) throws IOException {
    return Double.parseDouble(RestBodies.field(json(), name));
  }

  private String output() {
    return output.toString(UTF_8);
  }
}
