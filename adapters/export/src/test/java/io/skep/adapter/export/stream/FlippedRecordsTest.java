package io.skep.adapter.export.stream;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.skep.harness.BitFlips;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Flips the bits of a record file that has blocks, single records and marks.
class FlippedRecordsTest {
  private static final int LAST = 12;

  @TempDir Path directory;
  @TempDir Path copy;
  private RecordFiles files;
  private Path file;

  @BeforeEach
  void write() throws IOException {
    var frames = new Frames();
    for (int position = 2; position <= LAST; position += 2) {
      StoredRecord record = RecordFilesTest.record(position, "v" + position);
      if (position % 4 == 0) frames.appendToBlock(record);
      else frames.append(record);
      if (position == 6) frames.appendMark(7);
    }
    file = directory.resolve(Segment.name(2));
    try (var channel = FileChannel.open(file, CREATE_NEW, WRITE)) {
      channel.write(new ByteBuffer[] {Segment.header(0), frames.written()});
    }
    files = RecordFiles.open(directory, 1 << 20);
  }

  @AfterEach
  void close() {
    files.close();
  }

  private void readAll() throws IOException {
    try (var reader = new RecordReader(files, 0)) {
      for (int position = 2; position <= LAST; position += 2) {
        StoredRecord record = reader.next();
        assertNotNull(record, "the record " + position);
        assertEquals(position, record.position());
        assertArrayEquals(RecordFilesTest.record(position, "v" + position).value(), record.value());
      }
    }
  }

  @Test
  void shouldReportEveryFlippedBitInsteadOfSkippingRecords() throws IOException {
    for (long at = Segment.HEADER_BYTES; at < Files.size(file); at++) {
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        BitFlips.at(file, at, bit);
        assertThrows(IOException.class, this::readAll, "bit %d of byte %d".formatted(bit, at));
        BitFlips.at(file, at, bit);
      }
    }
    readAll();
  }

  @Test
  void shouldNotCopyADamagedFileAsAShorterOne() throws IOException {
    BitFlips.at(file, Files.size(file) / 2, 0);

    assertThrows(IOException.class, () -> files.copy(LAST, copy));
  }

  @Test
  void shouldNotTakeALargeFirstRecordForDamage() throws IOException {
    // given
    files.leaveGap(LAST + 1);
    files.append(RecordFilesTest.record(LAST + 1, "x".repeat(3 << 20)));
    files.write();

    // when
    files.copy(LAST + 1, copy);

    // then
    try (var copied = RecordFiles.open(copy, 1 << 20)) {
      assertEquals(LAST + 1, copied.lastRecord());
    }
  }

  @Test
  void shouldNotAllocateADamagedLength() throws IOException {
    // given: the last frame claims 256 MB
    long lastFrame = Files.size(file);
    files.mark(LAST + 1);
    files.write();
    files.close();
    BitFlips.at(file, lastFrame, 4);
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    // when
    files = RecordFiles.open(directory, 1 << 20);

    // then
    assertTrue(threads.getCurrentThreadAllocatedBytes() - before < 64 << 20);
  }
}
