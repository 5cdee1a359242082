package io.skep.adapter.raft.log;

import static io.skep.adapter.raft.log.LogWriter.MIN_TOP_UP_BYTES;
import static io.skep.adapter.raft.log.LogWriter.PREALLOCATED_BYTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How a log keeps zeros ahead of its entries.
class LogPreallocationTest {
  private static final int SEGMENT_BYTES = 16 << 20;
  private static final int ENTRY_BYTES = 900;

  @TempDir private Path directory;
  private final GrowingDisk disk = new GrowingDisk();
  private LogWriter writer;
  private int synced;

  /// Measures how the file grows, and does not wait for syncs.
  private static final class GrowingDisk implements Disk {
    long size;
    long syncedSize;
    long largestGrowth;

    /// Why the file cannot grow, `null` if it can.
    String refusal;

    @Override
    public void write(FileChannel file, ByteBuffer bytes, long at) throws IOException {
      long end = at + bytes.remaining();
      if (end > size && refusal != null) throw new IOException(refusal);
      Disk.super.write(file, bytes, at);
      size = Math.max(size, end);
    }

    @Override
    public void syncContent(FileChannel file) {
      largestGrowth = Math.max(largestGrowth, size - syncedSize);
      syncedSize = size;
    }
  }

  @BeforeEach
  void open() throws IOException {
    writer = LogWriter.open(directory, disk, read(), 0, SEGMENT_BYTES);
    disk.syncedSize = disk.size;
  }

  @AfterEach
  void close() throws IOException {
    writer.close();
  }

  @Test
  void shouldTopUpTheZerosInSmallSteps() throws IOException {
    // when
    write(2 * PREALLOCATED_BYTES);

    // then
    assertEquals(MIN_TOP_UP_BYTES, disk.largestGrowth);
    assertTrue(disk.size >= 3L * PREALLOCATED_BYTES - MIN_TOP_UP_BYTES, disk.size + " bytes");
    assertEquals(synced, read().next());
  }

  @Test
  void shouldUseUpItsZerosOnAFullDiskBeforeItFails() throws IOException {
    // given
    write(PREALLOCATED_BYTES - MIN_TOP_UP_BYTES);
    disk.refusal = "No space left on device";

    // when
    write(PREALLOCATED_BYTES - 2 * MIN_TOP_UP_BYTES);

    // then
    assertThrows(IOException.class, () -> write(3 * MIN_TOP_UP_BYTES));
    assertEquals(synced, read().next());
  }

  @Test
  void shouldFailIfATopUpFailsForAnotherReason() {
    // given
    disk.refusal = "Input/output error";

    // when, then
    assertThrows(IOException.class, () -> write(2 * MIN_TOP_UP_BYTES));
    assertThrows(IOException.class, writer::sync);
  }

  /// Entries with about so many bytes in all, each with a sync of its own.
  private void write(int bytes) throws IOException {
    var content = new byte[ENTRY_BYTES];
    Arrays.fill(content, (byte) 'x');
    for (int written = 0; written < bytes; written += ENTRY_BYTES) {
      writer.append(1, content);
      writer.sync();
      synced++;
    }
  }

  private LogReader.Found read() throws IOException {
    try (var mark = SyncedMark.open(directory)) {
      var tail = LogTail.read(directory, mark, 2 * ENTRY_BYTES, "");
      tail.checkEnd(-1);
      tail.mend();
      return LogReader.read(directory, 0, tail.next(), (_, _, _) -> true);
    }
  }
}
