package io.skep.adapter.raft;

import static io.skep.adapter.raft.RecordingReplica.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A running broker finds damage in its log, and gets rid of it.
@Isolated
class LogScanTest {
  private static final String STEP = "skep.test.logScanStepMs";

  @TempDir Path directory;

  @BeforeEach
  void hurry() {
    System.setProperty(STEP, "1");
  }

  @AfterEach
  void reset() {
    System.clearProperty(STEP);
  }

  @ParameterizedTest
  @EnumSource(Cluster.Kind.class)
  void shouldDropADamagedFileSoThatTheBrokerCanRestart(Cluster.Kind kind) throws IOException {
    try (var cluster = new Cluster(directory, 1, 1)) {
      // given
      cluster.kind = kind;
      cluster.entriesKept = 10_000;
      cluster.entriesBetweenSnapshots = 8;
      Cluster.Broker broker = cluster.start(0);
      cluster.commit("valuable");
      for (int piece = 0; piece < 8; piece++) cluster.commit(piece + "-".repeat(250_000));
      await("a snapshot", () -> broker.log().progress().snapshotIndex() > 0);
      Path first;
      try (var files = Files.walk(directory)) {
        first =
            files
                .filter(file -> file.getFileName().toString().startsWith("log_0-"))
                .findAny()
                .orElseThrow();
      }

      // when
      try (var file = new RandomAccessFile(first.toFile(), "rw")) {
        file.seek(Files.readString(first, ISO_8859_1).indexOf("valuable"));
        file.write('w');
      }

      // then
      await("the file to go", () -> !Files.exists(first));
      broker.stop();
      Cluster.Broker restarted = cluster.start(0);
      await("all entries", () -> restarted.replica().state.containsAll(cluster.committed));
    }
  }
}
