package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Makes the brokers of a [ProxiedCluster] take snapshots and drop their logs.
final class LogCompaction {
  private static final String PADDING =
      "{\"variables\":{\"padding\":\"%s\"}}".formatted("x".repeat(200_000));

  private LogCompaction() {}

  /// Call it before the broker starts.
  static void configure(SkepProcess broker) {
    broker
        .with("SKEP_BROKER_DATA_LOGBETWEENSNAPSHOTS", "1MB")
        .with("SKEP_BROKER_DATA_LOGENTRIESKEPT", 10)
        .with("ZEEBE_BROKER_DATA_LOGSEGMENTSIZE", "1MB")
        .with("ZEEBE_BROKER_NETWORK_MAXMESSAGESIZE", "512KB");
  }

  /// Writes until every replica has dropped its current log. Afterwards, only snapshots have the
  /// state that exists now.
  static void dropCurrentLogs(ProxiedCluster cluster, RestApi api) {
    var current = new ArrayList<Segment>();
    for (SkepProcess broker : cluster.brokers) current.addAll(segments(broker));
    assertEquals(
        ProxiedCluster.BROKERS * ProxiedCluster.PARTITIONS,
        current.stream().map(Segment::log).distinct().count(),
        "the number of logs");
    Await.within(Duration.ofMinutes(2))
        .every(100)
        .until(
            () -> {
              for (long partition = 1; partition <= ProxiedCluster.PARTITIONS; partition++)
                pad(api, partition);
              return cluster.brokers.stream()
                  .flatMap(broker -> segments(broker).stream())
                  .noneMatch(current::contains);
            },
            () -> "Expected all brokers to drop their logs\n" + cluster.logs());
  }

  /// The command is logged, although its job does not exist.
  private static void pad(RestApi api, long partition) {
    String path = "/v2/jobs/%d/completion".formatted((partition << 51) + 1_000_000_000);
    var response = patiently(() -> api.send("POST", path, PADDING));
    assertEquals(404, response.status(), response::toString);
  }

  /// A segment keeps its first index when it is closed and renamed.
  private record Segment(Path log, String firstIndex) {
    static Segment of(Path file) {
      String name = file.getFileName().toString();
      return new Segment(file.getParent(), name.replaceFirst("log_\\D*(\\d+).*", "$1"));
    }
  }

  private static List<Segment> segments(SkepProcess broker) {
    // The walk fails if the broker deletes a file meanwhile.
    return Await.within(Duration.ofSeconds(30))
        .retry(() -> listSegments(broker), e -> e instanceof UncheckedIOException);
  }

  private static List<Segment> listSegments(SkepProcess broker) {
    try (Stream<Path> files = Files.walk(broker.directory.resolve("data/raft"))) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("log_"))
          .map(Segment::of)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
