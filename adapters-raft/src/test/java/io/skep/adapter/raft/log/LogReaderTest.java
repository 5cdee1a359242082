package io.skep.adapter.raft.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.disk.Disk;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogReaderTest {
  /// Far more than other threads allocate while the test measures.
  private static final int ENTRY_BYTES = 32 << 20;

  @TempDir Path log;

  private void writeLargeEntry() throws IOException {
    try (var writer =
        LogWriter.open(log, Disk.REAL, new LogReader.Found(List.of(), 0, 0), 0, 2 * ENTRY_BYTES)) {
      writer.append(1, new byte[ENTRY_BYTES]);
      writer.sync();
    }
  }

  private static long liveBytes() {
    var memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    return memory.getHeapMemoryUsage().getUsed();
  }

  /// A broker with the smallest heap needs the rest of it to apply the entry. `LimitsIT` has such a
  /// log.
  @Test
  void shouldHoldOneCopyOfALargeEntryWhileItIsApplied() throws IOException {
    // given
    writeLargeEntry();
    long before = liveBytes();
    var held = new AtomicLong(-1);

    // when
    LogReader.read(
        log,
        0,
        1,
        (_, _, content) -> {
          held.set(liveBytes() - before);
          assertEquals(ENTRY_BYTES, content.length);
          return true;
        });

    // then
    assertEquals(
        1, Math.round((double) held.get() / ENTRY_BYTES), () -> "copies in " + held + " bytes");
  }
}
