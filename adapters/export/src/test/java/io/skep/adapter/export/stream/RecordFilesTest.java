package io.skep.adapter.export.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordFilesTest {
  private static final long SMALL = 1_000;

  @TempDir Path directory;

  @Test
  void shouldReadWhatWasWrittenWhileMoreIsWritten() throws Exception {
    // given
    try (var files = RecordFiles.open(directory, SMALL);
        var reader = new RecordReader(files, 0)) {
      for (int i = 1; i <= 100; i++) {
        // when
        files.append(record(i, "x".repeat(i)));
        assertNull(reader.next());
        files.write();

        // then
        StoredRecord read = reader.next();
        assertEquals(i, read.position());
        assertArrayEquals(record(i, "x".repeat(i)).value(), read.value());
        assertNull(reader.next());
      }
    }
  }

  /// `.ci/portability` also runs this where a directory cannot be synced.
  @Test
  void shouldKeepWhatWasSynced() throws Exception {
    // when
    try (var files = RecordFiles.open(directory, SMALL)) {
      files.append(record(1, "x"));
      files.write();
      files.sync();
    }

    // then
    try (var files = RecordFiles.open(directory, SMALL);
        var reader = new RecordReader(files, 0)) {
      assertEquals(1, reader.next().position());
    }
  }

  @Test
  void shouldKeepAllOfARejection() throws Exception {
    // given
    StoredRecord rejection = rejection();

    // when
    try (var files = RecordFiles.open(directory, SMALL)) {
      files.append(rejection);
      files.write();
    }

    // then
    try (var files = RecordFiles.open(directory, SMALL);
        var reader = new RecordReader(files, 0)) {
      StoredRecord read = reader.next();
      assertEquals(
          rejection.toString().split("value=", 2)[0], read.toString().split("value=", 2)[0]);
    }
  }

  @Test
  void shouldKeepWhatAClientHasSaidOfACommand() throws Exception {
    // given
    var said = List.of(said(1, 0, ""), said(2, 17, ""), said(3, 0, "Löwe"), said(4, 17, "Löwe"));

    // when
    try (var files = RecordFiles.open(directory, SMALL)) {
      for (StoredRecord record : said) files.append(record);
      files.write();
    }

    // then
    try (var files = RecordFiles.open(directory, SMALL);
        var reader = new RecordReader(files, 0)) {
      for (StoredRecord record : said) {
        StoredRecord read = reader.next();
        assertEquals(record.operationReference(), read.operationReference());
        assertEquals(record.username(), read.username());
        assertEquals("JOB", read.valueType());
        assertEquals(RecordKind.COMMAND, read.kind());
      }
    }
  }

  private static StoredRecord said(long position, long reference, String username) {
    byte[] value = "{}".getBytes(UTF_8);
    return new StoredRecord(
        position,
        -1,
        5,
        4,
        RecordKind.COMMAND,
        "JOB",
        "FAIL",
        "",
        "",
        3,
        value,
        reference,
        username,
        0);
  }

  @Test
  void shouldBeginBehindAPosition() throws Exception {
    // given
    try (var files = RecordFiles.open(directory, SMALL)) {
      fill(files, 1, 100);

      // when
      try (var reader = new RecordReader(files, 57)) {
        // then
        assertEquals(58, reader.next().position());
      }
    }
  }

  /// Wherever a crash tears the files, what is left is a beginning of what was written, and can be
  /// gone on with.
  @Test
  void shouldCutATornEnd() throws Exception {
    long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
    var random = new SplittableRandom(seed);
    for (int round = 0; round < 40; round++) {
      // given
      Path here = directory.resolve("round-" + round);
      int count = random.nextInt(1, 60);
      try (var files = RecordFiles.open(here, SMALL)) {
        fill(files, 1, count);
      }

      // when
      tear(here, random);

      // then
      String hint = "round " + round + ", repeat with -Dseed=" + seed;
      try (var files = RecordFiles.open(here, SMALL);
          var reader = new RecordReader(files, 0)) {
        long last = files.last();
        assertTrue(last <= count, hint);
        fill(files, (int) last + 1, count + 5);
        for (int i = 1; i <= count + 5; i++) assertEquals(i, reader.next().position(), hint);
        assertNull(reader.next(), hint);
      }
    }
  }

  private static void tear(Path directory, SplittableRandom random) throws IOException {
    List<Path> all = files(directory);
    Path file = all.get(random.nextInt(all.size()));
    long length = Files.size(file);
    switch (random.nextInt(3)) {
      case 0 -> {
        // The first file stays, or all would begin later, as when exporters have read it.
        if (!file.equals(all.getFirst())) Files.delete(file);
      }
      case 1 -> {
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
          channel.truncate(random.nextLong(length));
        }
      }
      default -> {
        // A page that was not written before the power went.
        byte[] bytes = Files.readAllBytes(file);
        int from = random.nextInt(bytes.length);
        for (int i = from; i < Math.min(bytes.length, from + 64); i++) bytes[i] = 0;
        Files.write(file, bytes);
      }
    }
  }

  private static List<Path> files(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      return new ArrayList<>(files.sorted().toList());
    }
  }

  @Test
  void shouldDeleteFilesUpToAPosition() throws Exception {
    // given
    try (var files = RecordFiles.open(directory, SMALL)) {
      fill(files, 1, 100);
      int before = files(directory).size();

      // when
      files.deleteUpTo(50);

      // then
      assertTrue(files(directory).size() < before);
      try (var reader = new RecordReader(files, 50)) {
        assertEquals(51, reader.next().position());
        assertEquals(0, reader.takeLost());
      }
    }
  }

  @Test
  void shouldCloseDeletedFilesWithoutWaitingForASync() throws Exception {
    // given
    try (var files = RecordFiles.open(directory, SMALL)) {
      fill(files, 1, 100);

      // when
      files.deleteUpTo(50);
      fill(files, 101, 130);

      // then
      assertEquals(files(directory).size(), files.openCount());
    }
  }

  /// A copy may begin later, but has no hole: that would look torn.
  @Test
  void shouldCopyWhatIsLeftIfFilesAreDeletedMeanwhile() throws Exception {
    // given
    Path copy = Files.createDirectory(directory.resolve("copy"));
    Path here = directory.resolve("here");
    try (var files = RecordFiles.open(here, SMALL)) {
      fill(files, 1, 100);
      List<Path> all;
      try (var listed = Files.list(here)) {
        all = listed.sorted().toList();
      }
      Files.delete(all.get(1));

      // when
      files.copy(100, copy);
    }

    // then
    try (var files = RecordFiles.open(copy, SMALL);
        var reader = new RecordReader(files, 0)) {
      long first = reader.next().position();
      for (long at = first + 1; at <= 100; at++) assertEquals(at, reader.next().position());
    }
  }

  @Test
  void shouldReportRecordsThatWereDeletedBeforeTheyWereRead() throws Exception {
    // given
    try (var files = RecordFiles.open(directory, SMALL)) {
      fill(files, 1, 100);

      // when
      long dropped = files.deleteDownTo(3 * SMALL);

      // then
      assertTrue(files.bytes() <= 3 * SMALL);
      try (var reader = new RecordReader(files, 10)) {
        assertEquals(dropped + 1, reader.next().position());
        assertEquals(dropped - 10, reader.takeLost());
      }
    }
  }

  /// Files with values as text. Later versions open them.
  @Test
  void shouldReadFilesOfEarlierVersions() throws Exception {
    // given
    useSample("records-1");

    // when
    try (var files = RecordFiles.open(directory, SMALL);
        var reader = new RecordReader(files, 0)) {
      // then
      assertEquals(9, files.last());
      assertEquals("VARIABLE", reader.next().valueType());
      StoredRecord rejection = reader.next();
      assertEquals("NOT_FOUND", rejection.rejectionType());
      assertEquals("Schlüssel", rejection.rejectionReason());
      assertEquals("{}", new String(rejection.value(), UTF_8));
      assertNull(reader.next());
    }
  }

  /// Files with packed frames, as releases 0.3 and 0.4 write them. Later versions open them.
  @Test
  void shouldReadFilesWithPackedValues() throws Exception {
    // given
    useSample("records-2");

    // when
    try (var files = RecordFiles.open(directory, SMALL);
        var reader = new RecordReader(files, 0)) {
      // then
      assertRead(asText(1, "JOB"), reader.next());
      assertRead(asText(2, "NO_WORD"), reader.next());
      assertNull(reader.next());
    }
  }

  @Test
  void shouldAppendPackedValuesToAFileOfAnEarlierVersion() throws Exception {
    // given
    useSample("records-1");

    // when
    try (var files = RecordFiles.open(directory, SMALL)) {
      files.append(packed(10, "JOB"));
      files.write();
    }

    // then
    try (var files = RecordFiles.open(directory, SMALL);
        var reader = new RecordReader(files, 1)) {
      assertRead(rejection(), reader.next());
      assertRead(asText(10, "JOB"), reader.next());
    }
  }

  /// Which may be of an earlier version, or have begun to fetch them from one.
  @Test
  void shouldGiveOtherReplicasValuesAsText() throws Exception {
    // given
    var expected = new Frames();
    expected.append(asText(1, "JOB"));
    try (var files = RecordFiles.open(directory, SMALL)) {
      files.append(packed(1, "JOB"));
      files.write();

      // when
      byte[] piece = RecordTransfer.read(files, new Gap(0, 1), 0, 10_000);

      // then
      assertEquals(expected.written(), ByteBuffer.wrap(piece));
    }
  }

  @Test
  void shouldWriteValuesAsTextAsEarlierVersionsDid() throws Exception {
    // given
    useSample("records-1");
    var sample = ByteBuffer.wrap(Files.readAllBytes(directory.resolve(Segment.name(1))));

    // when
    var frames = new Frames();
    frames.append(record(1, "a"));
    frames.append(rejection());
    frames.appendMark(9);

    // then
    assertEquals(sample.position(Segment.HEADER_BYTES), frames.written());
  }

  private static void assertRead(StoredRecord expected, StoredRecord read) {
    assertEquals(
        expected.toString().replaceFirst(" value=[^,]*", ""),
        read.toString().replaceFirst(" value=[^,]*", ""));
    assertArrayEquals(expected.value(), PackedJson.text(read.value()));
  }

  /// With every kind of token.
  private static StoredRecord packed(long position, String valueType) {
    var packer = new Packer();
    packer.beginObject();
    packer.name("jobKeys");
    packer.beginArray();
    for (long number : new long[] {-1, 1L << 51, (1L << 51) - 3, (1L << 51) + 1000})
      packer.number(number);
    packer.endArray();
    packer.name("others");
    packer.beginArray();
    packer.flag(true);
    packer.flag(false);
    packer.text("<default>");
    packer.text("ö".repeat(200));
    packer.json("{\"a\":null}".getBytes(UTF_8));
    packer.endArray();
    packer.endObject();
    return withAllParts(position, valueType, packer.toBytes());
  }

  private static StoredRecord asText(long position, String valueType) {
    String json =
        "{\"jobKeys\":[-1,2251799813685248,2251799813685245,2251799813686248],"
            + "\"others\":[true,false,\"<default>\",\"%s\",{\"a\":null}]}"
                .formatted("ö".repeat(200));
    return withAllParts(position, valueType, json.getBytes(UTF_8));
  }

  private static StoredRecord withAllParts(long position, String valueType, byte[] value) {
    return new StoredRecord(
        position,
        6,
        5,
        4,
        RecordKind.COMMAND_REJECTION,
        valueType,
        "FAIL",
        "NOT_FOUND",
        "Schlüssel",
        3,
        value,
        17,
        "Löwe",
        18);
  }

  private void useSample(String name) throws IOException {
    try (var sample =
        RecordFilesTest.class.getResourceAsStream("/io/skep/adapter/export/" + name + "/sample")) {
      Files.write(directory.resolve(Segment.name(1)), sample.readAllBytes());
    }
  }

  private static StoredRecord rejection() {
    byte[] value = "{}".getBytes(UTF_8);
    return new StoredRecord(
        7,
        6,
        5,
        4,
        RecordKind.COMMAND_REJECTION,
        "JOB",
        "FAIL",
        "NOT_FOUND",
        "Schlüssel",
        3,
        value,
        0,
        "",
        0);
  }

  @Test
  void shouldRememberThatThereWasNothingElse() throws Exception {
    // given
    try (var files = RecordFiles.open(directory, SMALL)) {
      files.append(record(3, "a"));

      // when
      files.mark(9);
      files.write();
    }

    // then
    try (var files = RecordFiles.open(directory, SMALL)) {
      assertEquals(9, files.last());
      assertEquals(3, files.lastRecord(), "a mark is nothing that somebody could read");
    }
  }

  @Test
  void shouldReportADamagedLengthAndReadItOnceItIsRepaired() throws Exception {
    // given
    Path file = directory.resolve(Segment.name(1));
    try (var files = RecordFiles.open(directory, SMALL);
        var reader = new RecordReader(files, 0);
        var damage = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      fill(files, 1, 2);
      int length = ByteBuffer.wrap(Files.readAllBytes(file)).getInt(Segment.HEADER_BYTES);

      // when
      damage.write(ByteBuffer.allocate(4).putInt(-1).flip(), Segment.HEADER_BYTES);

      // then
      var problem = assertThrows(IOException.class, reader::next);
      assertTrue(problem.getMessage().contains(file.toString()), problem.getMessage());
      damage.write(ByteBuffer.allocate(4).putInt(length).flip(), Segment.HEADER_BYTES);
      assertEquals(1, reader.next().position());
    }
  }

  private static void fill(RecordFiles files, int from, int to) throws IOException {
    for (int i = from; i <= to; i++) {
      files.append(record(i, "x".repeat(i % 7)));
      files.write();
    }
  }

  static StoredRecord record(long position, String text) {
    byte[] value = ("{\"name\":\"" + text + "\"}").getBytes(UTF_8);
    return new StoredRecord(
        position,
        -1,
        position,
        1,
        RecordKind.EVENT,
        "VARIABLE",
        "CREATED",
        "",
        "",
        1,
        value,
        0,
        "",
        0);
  }
}
