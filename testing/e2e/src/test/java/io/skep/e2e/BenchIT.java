package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import io.skep.harness.Speed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `bin/skep bench` and a broker, each a process of its own.
@Tag("slow")
@Tag("timing")
class BenchIT {
  // Without ClusterSpec: it runs a broker with its defaults, as the manual does.

  @TempDir static Path brokerDirectory;
  private static SkepProcess skep;

  @TempDir Path directory;

  @BeforeAll
  static void start() {
    skep = SkepProcess.broker(brokerDirectory).start();
  }

  @AfterAll
  static void stop() {
    skep.close();
  }

  @ParameterizedTest
  @CsvSource({
    "create, --in-flight=4",
    "task, --rate=50",
    "task, --jobs=stream",
    "result, --variables-bytes=2000"
  })
  void shouldMeasure(String scenario, String option) throws Exception {
    // given
    var bench = bench("--scenario=" + scenario, option, "--warm-up=1", "--duration=2");

    // when
    int exitCode = bench.launch().exitCode();

    // then
    assertEquals(0, exitCode, bench.log());
    JsonNode figures = figures();
    assertEquals(scenario, figures.get("scenario").asText());
    assertEquals(3, figures.get("seconds").size());
    assertEquals(0, figures.get("failed").asInt() + figures.get("notEnded").asInt());
    double endedPerSecond = figures.get("endedPerSecond").asDouble();
    assertTrue(endedPerSecond > 0, bench.log());
    Speed.assertFastEnough(endedPerSecond > 10, bench::log);
    double p50 = figures.at("/latencyMs/p50").asDouble();
    assertTrue(p50 > 0 && p50 <= figures.at("/latencyMs/p99").asDouble(), bench.log());
    assertTrue(Files.readString(directory.resolve("a.svg")).endsWith("</svg>\n"));
    if (option.equals("--rate=50")) assertEquals(100, figures.get("measured").asInt());
  }

  @ParameterizedTest
  @CsvSource({"realistic, grpc, 6", "realistic, rest, 6", "ten-tasks, rest, 10"})
  void shouldTakeEachInstanceToItsEnd(String scenario, String protocol, int jobsEach)
      throws Exception {
    // given
    String rest = "127.0.0.1:" + skep.ports.rest();
    var bench =
        protocol.equals("grpc")
            ? bench("--rest-address=" + rest)
            : SkepProcess.of(directory, "bench", "--protocol=rest", "--address=" + rest);
    for (String option :
        List.of(
            "--scenario=" + scenario,
            "--process=" + protocol,
            "--rate=2",
            "--warm-up=0",
            "--duration=1")) {
      bench.withArgument(option);
    }

    // when
    int exitCode = bench.launch().exitCode();

    // then
    assertEquals(0, exitCode, bench.log());
    assertTrue(bench.log().contains("tasks per second"), bench.log());
    String process = protocol + "-" + scenario;
    assertEquals(2, completed("process-instances", "processDefinitionId", process));
    assertEquals(2 * jobsEach, completed("jobs", "type", process));
  }

  @ParameterizedTest
  @CsvSource({"grpc", "rest"})
  void shouldLeaveLastingOrdersWaiting(String protocol) throws Exception {
    // given
    String rest = "127.0.0.1:" + skep.ports.rest();
    var bench =
        protocol.equals("grpc")
            ? bench("--rest-address=" + rest)
            : SkepProcess.of(
                directory, "bench", "--protocol=rest", "--address=" + rest, "--json=a.json");
    for (String option :
        List.of(
            "--scenario=lasting",
            "--process=" + protocol,
            "--waiting=10",
            "--searchers=20",
            "--rate=15",
            "--warm-up=0",
            "--duration=2")) {
      bench.withArgument(option);
    }

    // when
    int exitCode = bench.launch().exitCode();

    // then
    assertEquals(0, exitCode, bench.log());
    assertEquals(4, figures().get("searches").size(), bench.log());
    String process = protocol + "-lasting";
    int active = count("process-instances", "ACTIVE", "processDefinitionId", process);
    assertTrue(active >= 10 && bench.log().contains(active + " orders remain active"), bench.log());
    // The filling takes 15 steps, and the measurement 30.
    assertEquals(45, completed("jobs", "type", process));
  }

  private static int completed(String things, String property, String value) {
    return count(things, "COMPLETED", property, value);
  }

  private static int count(String things, String state, String property, String value) {
    String search =
        "{\"filter\":{\"state\":\"%s\",\"%s\":\"%s\"}}".formatted(state, property, value);
    return new RestApi(skep.ports.rest())
        .post("/v2/" + things + "/search", search)
        .get("items")
        .size();
  }

  @Test
  void shouldTellWhatItHasWhenItIsToldToEnd() throws Exception {
    // given
    var bench =
        bench("--scenario=create", "--in-flight=2", "--warm-up=0", "--duration=60").launch();
    Await.within(Duration.ofSeconds(30)).every(50).isMet(() -> bench.log().lines().count() >= 5);

    // when
    bench.terminate();

    // then
    assertTrue(bench.log().contains("Latency of the "), bench.log());
    double seconds = figures().get("measuredSeconds").asDouble();
    assertTrue(seconds >= 1 && seconds < 40, bench.log());
  }

  private SkepProcess bench(String... options) {
    var bench = SkepProcess.of(directory, "bench", "--address=127.0.0.1:" + skep.ports.gateway());
    for (String option : options) bench.withArgument(option);
    return bench.withArgument("--json=a.json").withArgument("--plot=a.svg");
  }

  private JsonNode figures() throws IOException {
    return new ObjectMapper().readTree(directory.resolve("a.json").toFile());
  }
}
