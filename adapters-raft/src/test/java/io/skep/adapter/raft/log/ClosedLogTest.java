package io.skep.adapter.raft.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.ratis.RatisServer;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.disk.Disk;
import io.skep.domain.cluster.layout.Recovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClosedLogTest {
  private static final UUID GROUP = new UUID(1, 2);
  private static final Recovery.Fork FORK = new Recovery.Fork(0, 3, 4, 1_003, List.of(0, 2));
  private static final RaftConfigurationProto MEMBERS =
      RatisServer.configuration("c", FORK.members());

  private final InternalApiSettings settings = new Cluster(Path.of("unused"), 3, 1).settings(0);

  @TempDir Path partition;

  /// Leaves the log as a killed process does.
  private void write(int entries) throws IOException {
    Path log = Files.createDirectories(partition.resolve("current"));
    Files.writeString(log.resolve("raft-meta"), "term=5\nvotedFor=\n");
    try (var writer =
        LogWriter.open(log, Disk.REAL, new LogReader.Found(List.of(), 0, 0), 0, 1 << 16)) {
      for (int i = 0; i < entries; i++) writer.append(3, new byte[] {(byte) i});
      writer.sync();
    }
  }

  private LogEnd recover() throws IOException {
    try (var log = new ClosedLog(1, partition, GROUP, settings)) {
      log.continueFrom(FORK, MEMBERS);
    }
    return LogEnd.read(partition, GROUP);
  }

  @ParameterizedTest
  @CsvSource({"5, 1003", "3, 1002"})
  void shouldNameTheMembersOnceAndGiveOnlyTheLongestLogTheNewTerm(int entries, long term)
      throws IOException {
    // given
    write(entries);
    assertEquals(5, LogEnd.read(partition, GROUP).currentTerm());

    // when
    recover();
    LogEnd end = recover();

    // then
    assertEquals(
        List.of(term, (long) entries, FORK.term()),
        List.of(end.term(), end.index(), end.currentTerm()));
    assertArrayEquals(new byte[] {(byte) (entries - 1)}, end.lastCommands());
  }

  @Test
  void shouldContinueAfterACrashThatLeftAnEmptyFile() throws IOException {
    // given
    write(5);
    Path log = partition.resolve("current");
    LogWriter.open(log, Disk.REAL, LogReader.read(log, 5, 5, (_, _, _) -> true), 5, 1 << 16)
        .close();

    // when
    LogEnd end = recover();

    // then
    assertEquals(List.of(FORK.term(), 5L), List.of(end.term(), end.index()));
  }
}
