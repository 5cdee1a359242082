package io.skep.cli.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.FakeApi;
import io.skep.cli.FakeApi.Result;
import io.skep.cli.Terminal;
import io.skep.cli.argument.TimeSpans;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `skep durations`, `skep throughput` and `skep cluster`.
class AnalysisTest {
  private static final String STATISTICS = "POST /v2/process-definitions/statistics/";

  private final FakeApi api = new FakeApi();

  AnalysisTest() throws IOException {}

  @AfterEach
  void stop() {
    api.close();
  }

  @Test
  void shouldShowTheSlowestElementFirstAndWhatIsMissing() throws IOException {
    // given
    api.answers(
        "POST /v2/process-definitions/search", "{\"items\": [{\"processDefinitionKey\": \"7\"}]}");
    api.answers(
        STATISTICS + "durations",
        """
        {"versions": [{"version": 2, "completed": 9, "medianMs": 60000, "p95Ms": 9000000}],
         "elements": [{"elementId": "a", "active": 1, "medianMs": null},
                      {"elementId": "b", "medianMs": 0}, {"elementId": "c", "medianMs": 1250}],
         "isIncomplete": true, "oldestEndDate": "2026-03-01T12:00:00.000Z"}
        """);

    // when
    Result result = api.type("durations", "order", "--version=2", "--last=2d", "--to=2026-03-02");

    // then
    assertEquals(
        """
        From 2026-02-28 00:00:00 to 2026-03-02 00:00:00 UTC
        The history has a gap in this period: what ended in it is not counted
        The history has no instance that ended before 2026-03-01 12:00:00

        VERSION  COMPLETED  CANCELED  ACTIVE  INCIDENTS  MEDIAN  P95     MAX
        2        9                                       1m      2h 30m

        ELEMENT  COMPLETED  CANCELED  ACTIVE  INCIDENTS  MEDIAN  P95  MAX
        c                                                1.25s
        b                                                0ms
        a                             1
        """,
        result.out());
    assertEquals("7", api.requests.getLast().json().at("/filter/processDefinitionKey").asText());
  }

  @Test
  void shouldBeginRowsAtRoundTimesAndSumThem() throws IOException {
    // given
    api.answers(
        STATISTICS + "throughput",
        "{\"buckets\": [{\"started\": 2, \"incidents\": 1}, {\"started\": 3, \"completed\": 4}]}");

    // when
    Result result = api.type("throughput", "--last=1d", "--to=2026-03-02T10:20+01:00");

    // then
    JsonNode asked = api.requests.getLast().json();
    assertEquals("2026-03-01T09:00:00Z", asked.at("/filter/from").asText());
    assertEquals(3_600_000, asked.get("bucketMs").asLong());
    assertTrue(result.out().replaceAll(" +", " ").endsWith("all 5 4 0 1\n"), result::out);
  }

  @ParameterizedTest
  @CsvSource({
    "--last=week, Expected --last such as",
    "--every=0s, Expected --every such as",
    "--from=monday, Expected --from such as",
    "--version=1, Expected a process beside --version",
    "--from=2026-01-01 --last=1d, Expected either"
  })
  void shouldRefuseOptionsThatMakeNoSense(String options, String said) {
    Result result = api.type(("throughput " + options).split(" "));

    assertEquals(Terminal.MISUSED, result.code());
    assertTrue(result.err().startsWith(said), result::err);
  }

  @Test
  void shouldReadTheSpansThatItWrites() {
    var random = new Random(1);
    for (int i = 0; i < 1_000; i++) {
      long seconds = 60 + random.nextLong(1L << random.nextInt(1, 30));
      long read = 0;
      for (String part : TimeSpans.text(seconds * 1_000).split(" ", -1))
        read += TimeSpans.parse("", part) / 1_000;
      assertTrue(read <= seconds && read > seconds * 0.95, seconds + " s as " + read);
    }
  }

  @Test
  void shouldShowWhatIsWrongWithTheClusterAndFailIfAsked() {
    // given
    api.answers(
        "GET /v2/cluster",
        """
        {"isHealthy": false,
         "brokers": [{"nodeId": 0, "health": "HEALTHY", "address": "a:1", "version": "1"},
                     {"nodeId": 1, "health": "AWAY", "address": null, "problems": ["silent"]}],
         "partitions": [{"partitionId": 1, "health": "DEGRADED", "leader": 0, "replicas": [
           {"nodeId": 0, "role": "LEADER", "isHealthy": true,
            "history": {"state": "READY", "gaps": [{"from": null, "to": "2026-03-01T12:00:00Z"}]}},
           {"nodeId": 1, "role": "AWAY", "history": null}]}],
         "exporters": [{"exporterId": "lines", "partitionId": 1, "state": "EXPORTING",
                        "position": "7", "lag": 3, "problem": "disk full"}],
         "backups": {"hasStore": true, "totalItems": 21, "items": [
           {"backupId": "21", "state": "FAILED", "sizeInBytes": 5, "problem": "no room"}]}}
        """);

    // when
    Result result = api.type("cluster");

    // then
    assertEquals(
        """
        The cluster is not healthy

        BROKER  HEALTH   ADDRESS  VERSION
        0       HEALTHY  a:1      1
        1       AWAY

        PARTITION  HEALTH    LEADER  REPLICAS          HISTORY
        1          DEGRADED  0       0 leader, 1 away  READY

        EXPORTER  PARTITION  STATE                POSITION  LAG
        lines     1          EXPORTING (failing)  7         3

        BACKUP  STATE   TAKEN  BYTES
        21      FAILED         5
        1 of 21; skep backups shows all

        Broker 1: silent
        History of partition 1: a gap from the beginning to 2026-03-01 12:00:00
        Exporter lines on partition 1: disk full
        Backup 21: no room
        """,
        result.out());
    assertEquals(0, result.code());
    assertEquals(Terminal.FAILED, api.type("cluster", "--check").code());
  }
}
