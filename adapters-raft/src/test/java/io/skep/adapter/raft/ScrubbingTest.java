package io.skep.adapter.raft;

import static io.skep.adapter.raft.RecordingReplica.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What an erasure leaves of the log of three replicas. The state's files, and one replica, are in
/// bootstrap's ErasureTest.
@Tag("slow")
class ScrubbingTest {
  @TempDir Path directory;

  @Test
  void shouldDropTheLogBeforeAnErasureAlsoOnAReplicaThatWasAway() {
    try (var cluster = new Cluster(directory, 3, 1)) {
      // given
      cluster.entriesKept = 10_000;
      List<Cluster.Broker> brokers =
          new ArrayList<>(List.of(cluster.start(0), cluster.start(1), cluster.start(2)));
      cluster.commit("personal");
      for (var broker : brokers)
        await("the entry", () -> broker.replica().state.contains("personal"));
      brokers.removeLast().stop();
      assertEquals(3, logsWith("personal"));

      // when
      cluster.commit(RecordingReplica.ERASURE);
      for (int piece = 0; piece < 5; piece++) cluster.commit(piece + "-".repeat(250_000));

      // then
      for (var broker : brokers) awaitScrub(broker);
      assertEquals(1, logsWith("personal"));

      // when
      brokers.add(cluster.start(2));
      Cluster.Broker back = brokers.getLast();
      await("a snapshot", () -> back.replica().state.contains(RecordingReplica.ERASURE));
      await("its former log to go", () -> logsWith("personal") == 0);

      // then
      cluster.commit("last");
      for (var broker : brokers) {
        await("the last entry", () -> broker.replica().state.contains("last"));
        assertTrue(broker.replica().state.containsAll(cluster.committed));
      }
    }
  }

  private static void awaitScrub(Cluster.Broker broker) {
    await("the erasure", () -> broker.replica().erasedIndex() >= 0);
    await("its files to go", () -> !broker.log().keepsErased());
  }

  private long logsWith(String text) {
    try {
      return countLogsWith(text);
    } catch (IOException | UncheckedIOException _) {
      // A file went meanwhile.
      return logsWith(text);
    }
  }

  private long countLogsWith(String text) throws IOException {
    long count = 0;
    try (var files = Files.walk(directory)) {
      for (Path file :
          files.filter(each -> each.getFileName().toString().startsWith("log_")).toList())
        if (Files.readString(file, ISO_8859_1).contains(text)) count++;
    }
    return count;
  }
}
