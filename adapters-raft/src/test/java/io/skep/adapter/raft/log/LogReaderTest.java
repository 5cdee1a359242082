package io.skep.adapter.raft.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.raft.ChildJvm;
import io.skep.disk.Disk;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogReaderTest {
  /// Far more than the classes that the reader loads.
  private static final int ENTRY_BYTES = 32 << 20;

  @TempDir Path log;
  @TempDir Path output;

  /// Reads the log in the first argument, and writes into the file in the second how many bytes the
  /// heap has grown while the entry is visited. It needs its own JVM, because in a shared one the
  /// objects of earlier tests can become unreachable between the two measurements.
  static final class Measurement {
    private Measurement() {}

    public static void main(String[] arguments) throws IOException {
      long before = liveBytes();
      LogReader.read(
          Path.of(arguments[0]),
          0,
          1,
          (_, _, content) -> {
            Files.writeString(Path.of(arguments[1]), Long.toString(liveBytes() - before));
            assertEquals(ENTRY_BYTES, content.length);
            return true;
          });
    }

    private static long liveBytes() {
      var memory = ManagementFactory.getMemoryMXBean();
      memory.gc();
      return memory.getHeapMemoryUsage().getUsed();
    }
  }

  private void writeLargeEntry() throws IOException {
    try (var writer =
        LogWriter.open(log, Disk.REAL, new LogReader.Found(List.of(), 0, 0), 0, 2 * ENTRY_BYTES)) {
      writer.append(1, new byte[ENTRY_BYTES]);
      writer.sync();
    }
  }

  private long measureHeldBytes() throws IOException, InterruptedException {
    Path result = output.resolve("result");
    Path printed = output.resolve("printed");
    // By default, this collector leaves some garbage in place and counts it as used.
    var options = List.of("-XX:+UseSerialGC", "-XX:MarkSweepDeadRatio=0");
    Process process =
        ChildJvm.command(options, Measurement.class, log.toString(), result.toString())
            .redirectErrorStream(true)
            .redirectOutput(printed.toFile())
            .start();
    try {
      assertTrue(process.waitFor(Duration.ofMinutes(1)), "the measurement has not ended");
      assertEquals(0, process.exitValue(), Files.readString(printed));
      return Long.parseLong(Files.readString(result));
    } finally {
      process.destroyForcibly();
    }
  }

  /// A broker with the smallest heap needs the rest of it to apply the entry. `LimitsIT` has such a
  /// log.
  @Test
  void shouldHoldOneCopyOfALargeEntryWhileItIsApplied() throws IOException, InterruptedException {
    // given
    writeLargeEntry();

    // when
    long held = measureHeldBytes();

    // then
    assertEquals(1, Math.round((double) held / ENTRY_BYTES), () -> "copies in " + held + " bytes");
  }
}
