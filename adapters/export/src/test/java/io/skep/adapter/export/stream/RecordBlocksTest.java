package io.skep.adapter.export.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Record files in which many records share a frame.
class RecordBlocksTest {
  private static final long SEGMENT_BYTES = 50_000;
  private static final long[] NUMBERS = {-1, 0, 1, 64, 1L << 51, Long.MAX_VALUE, Long.MIN_VALUE};

  private final long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  private final SplittableRandom random = new SplittableRandom(seed);
  private final String hint = "repeat with -Dseed=" + seed;

  @TempDir Path directory;

  @Test
  void shouldReadEveryFieldFromAnyPosition() throws Exception {
    // given
    List<StoredRecord> records = randomRecords(1_500);
    write(records, directory);

    try (var files = RecordFiles.open(directory, SEGMENT_BYTES);
        var reader = new RecordReader(files, 0)) {
      assertEquals(describe(records), describe(readAll(reader)), hint);
      for (int round = 0; round < 50; round++) {
        // when
        int at = random.nextInt(records.size() - 1);
        reader.seek(records.get(at).position());

        // then
        assertEquals(describe(records.get(at + 1)), describe(reader.next()), hint);
      }
    }
  }

  @Test
  void shouldCopyExactlyTheRecordsUpToAPosition() throws Exception {
    // given
    List<StoredRecord> records = randomRecords(300);
    Path original = directory.resolve("original");
    write(records, original);

    try (var files = RecordFiles.open(original, SEGMENT_BYTES)) {
      for (int count : List.of(1, 2, random.nextInt(3, 150), random.nextInt(150, 300), 300)) {
        // when
        long upTo = records.get(count - 1).position();
        Path copy = Files.createDirectory(directory.resolve("copy-" + count));
        files.copy(upTo, copy);

        // then
        try (var copied = RecordFiles.open(copy, SEGMENT_BYTES);
            var reader = new RecordReader(copied, 0)) {
          assertEquals(upTo, copied.last(), hint);
          assertEquals(describe(records.subList(0, count)), describe(readAll(reader)), hint);
        }
      }
    }
  }

  @Test
  void shouldReportThatTheRestOfABlockIsUnread() throws Exception {
    // given
    write(sample(), directory);

    try (var files = RecordFiles.open(directory, SEGMENT_BYTES);
        var reader = new RecordReader(files, 0)) {
      // when
      reader.next();

      // then
      assertTrue(reader.hasNext());
      readAll(reader);
      assertFalse(reader.hasNext());
    }
  }

  @Test
  void shouldReturnNoRecordOfADamagedBlock() throws Exception {
    // given
    write(sample(), directory);
    Path file = directory.resolve(Segment.name(1));

    try (var files = RecordFiles.open(directory, SEGMENT_BYTES);
        var reader = new RecordReader(files, 0)) {
      // when
      byte[] bytes = Files.readAllBytes(file);
      bytes[bytes.length - 1] ^= 1;
      Files.write(file, bytes);

      // then
      assertThrows(IOException.class, reader::next);
    }
    try (var files = RecordFiles.open(directory, SEGMENT_BYTES)) {
      assertEquals(0, files.last(), "a replay of the log writes the block again");
    }
  }

  @Test
  void shouldStoreASimilarRecordWithTheSameValueInAFewBytes() {
    // given
    byte[] value = value("x".repeat(1_000));
    var frames = new Frames();
    frames.appendToBlock(event(1_000_000, 1L << 51, value));
    int first = frames.bytes();

    // when
    frames.appendToBlock(event(1_000_001, (1L << 51) + 1, value));

    // then
    assertEquals(5, frames.bytes() - first);
  }

  /// The sample is written by -Drecords.write=DIRECTORY. Later releases must open it.
  @Test
  void shouldReadTheSampleFileWithBlocks() throws Exception {
    // given
    String target = System.getProperty("records.write");
    if (target != null) {
      write(sample(), Path.of(target));
      Files.move(Path.of(target, Segment.name(1)), Path.of(target, "sample"));
    }
    try (var sample = getClass().getResourceAsStream("/io/skep/adapter/export/records-3/sample")) {
      Files.write(directory.resolve(Segment.name(1)), sample.readAllBytes());
    }

    // when
    try (var files = RecordFiles.open(directory, SEGMENT_BYTES);
        var reader = new RecordReader(files, 0)) {
      // then
      assertEquals(describe(sample()), describe(readAll(reader)));
    }
  }

  /// Has every flag, and repeats a value of each age.
  private static List<StoredRecord> sample() {
    byte[] a = value("a");
    byte[] b = value("b");
    byte[] c = value("ö".repeat(100));
    RecordKind rejected = RecordKind.COMMAND_REJECTION;
    return List.of(
        event(1, 1L << 51, a),
        event(2, 5, b),
        new StoredRecord(
            4, -1, -1, 9, rejected, "NO_WORD", "FAIL", "NOT_FOUND", "Tür", 3, c, 17, "Löwe", 18),
        event(5, 5, a),
        event(6, 6, b),
        event(7, 7, c));
  }

  private static StoredRecord event(long position, long key, byte[] value) {
    return new StoredRecord(
        position,
        position - 1,
        key,
        8,
        RecordKind.EVENT,
        "JOB",
        "CREATED",
        "",
        "",
        1,
        value,
        0,
        "",
        0);
  }

  private static byte[] value(String text) {
    return ("{\"name\":\"" + text + "\"}").getBytes(UTF_8);
  }

  private List<StoredRecord> randomRecords(int count) {
    var records = new ArrayList<StoredRecord>();
    long position = 0;
    for (int i = 0; i < count; i++) {
      position += random.nextInt(1, 4);
      RecordKind kind = RecordKind.of(random.nextInt(3));
      boolean isRejection = kind == RecordKind.COMMAND_REJECTION;
      byte[] value =
          i > 5 && random.nextBoolean()
              ? records.get(i - random.nextInt(1, 6)).value()
              : value(i + "x".repeat(random.nextInt(random.nextInt(200) == 0 ? 300_000 : 200)));
      records.add(
          new StoredRecord(
              position,
              number(),
              number(),
              number(),
              kind,
              oneOf("JOB", "NO_WORD"),
              oneOf("CREATED", "NO_WORD"),
              isRejection ? oneOf("NOT_FOUND", "INVALID_STATE") : "",
              isRejection ? oneOf("", "Tür") : "",
              number(),
              value,
              random.nextInt(2),
              oneOf("", "Löwe"),
              random.nextInt(2)));
    }
    return records;
  }

  private long number() {
    return NUMBERS[random.nextInt(NUMBERS.length)];
  }

  private String oneOf(String one, String other) {
    return random.nextBoolean() ? one : other;
  }

  /// Ends a block after every 100 records, unless its size has ended it before.
  private static void write(List<StoredRecord> records, Path to) throws IOException {
    try (var files = RecordFiles.open(to, SEGMENT_BYTES)) {
      for (int i = 0; i < records.size(); i++) {
        files.append(records.get(i));
        if (i % 100 == 99) files.write();
      }
      files.write();
    }
  }

  private static List<StoredRecord> readAll(RecordReader reader) throws IOException {
    var records = new ArrayList<StoredRecord>();
    for (StoredRecord next; (next = reader.next()) != null; ) records.add(next);
    assertNull(reader.next());
    return records;
  }

  private static List<String> describe(List<StoredRecord> records) {
    return records.stream().map(RecordBlocksTest::describe).toList();
  }

  private static String describe(StoredRecord record) {
    return record.toString().replaceFirst(" value=[^,]*", "") + new String(record.value(), UTF_8);
  }
}
