package io.skep.adapter.raft.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.port.out.backup.DroppedEntryException;
import io.skep.port.out.backup.LogEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFollowerTest {
  @TempDir Path partition;

  @Test
  void shouldReadEachEntryOnceWhileFilesAreFilledAndPurged() throws IOException {
    // given: about three entries fill a file
    Path log = Files.createDirectory(partition.resolve("current"));
    var follower = new LogFollower(partition);
    var nothing = new LogReader.Found(List.of(), 0, 0);
    try (var writer = LogWriter.open(log, LogCopy.WITHOUT_SYNCS, nothing, 0, 500)) {
      for (int index = 0; index < 10; index++) {
        var content = new byte[100 + index];
        writer.append(7, content);
        writer.sync();

        // when, then
        List<LogEntry> read = follower.read(index, index, 1_000);
        assertEquals(List.of((long) index), read.stream().map(LogEntry::index).toList());
        assertEquals(7, read.getFirst().term());
        assertArrayEquals(content, read.getFirst().content());
      }

      // An upload has failed, and the same entries are read again.
      assertEquals(2, follower.read(0, 1, 1_000).size());
      assertEquals(1, follower.read(0, 1, 1).size());

      writer.purge(5);
      assertThrows(DroppedEntryException.class, () -> follower.read(0, 9, 1_000));
      assertEquals(6, follower.read(6, 9, 1_000).getFirst().index());
    }
  }
}
