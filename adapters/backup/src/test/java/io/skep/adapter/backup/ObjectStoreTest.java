package io.skep.adapter.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.disk.Checksums;
import io.skep.port.out.backup.PartitionCopy.CopiedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The contract of all object stores. `-Ds3.endpoint=http://127.0.0.1:PORT` tries a service with a
/// bucket `backups` in place of the one that the tests bring.
class ObjectStoreTest {
  /// The least that services take in one of several pieces.
  private static final int PIECE_BYTES = 5 << 20;

  @TempDir Path directory;
  private FakeS3 service;

  enum Kind {
    DIRECTORY,
    S3
  }

  private ObjectStore store(Kind kind) throws IOException {
    return switch (kind) {
      case DIRECTORY -> new DirectoryStore(directory.resolve("store"));
      case S3 -> new S3Store(settings(endpoint()), PIECE_BYTES);
    };
  }

  private String endpoint() throws IOException {
    String real = System.getProperty("s3.endpoint");
    if (real != null) return real;
    service = new FakeS3();
    return service.address();
  }

  private static BackupSettings.S3 settings(String endpoint) {
    String base = "/tests/" + System.nanoTime() + "/";
    return new BackupSettings.S3(
        "backups", endpoint, null, "name", "key", true, base, Duration.ofSeconds(10));
  }

  @AfterEach
  void stop() {
    if (service != null) service.close();
  }

  private Path file(String name, int bytes) throws IOException {
    var content = new byte[bytes];
    new SplittableRandom(bytes).nextBytes(content);
    return Files.write(directory.resolve(name), content);
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  @Tag("slow")
  void shouldGiveBackFilesOfAnySize(Kind kind) throws Exception {
    // given
    ObjectStore store = store(kind);
    for (int bytes : List.of(0, 1, PIECE_BYTES, 2 * PIECE_BYTES + 7)) {
      Path file = file("sent-" + bytes, bytes);

      // when
      store.upload(file, "1/a/file-" + bytes);

      // then
      Path back = directory.resolve("back-" + bytes);
      assertTrue(store.download("1/a/file-" + bytes, back));
      assertEquals(-1, Files.mismatch(file, back));
      assertEquals(ObjectStore.Sum.of(file, bytes), store.sum("1/a/file-" + bytes, bytes));
    }
    assertFalse(store.download("1/a/other", directory.resolve("other")));
    assertNull(store.sum("1/a/other", 1));
  }

  @Test
  void shouldLetSeveralBrokersWriteOneFileAtOnce() throws Exception {
    // given
    var store = new DirectoryStore(directory.resolve("store"));
    Callable<Void> writer =
        () -> {
          for (int i = 0; i < 50; i++) store.write("clusters/a.json", new byte[] {1, 2});
          return null;
        };

    // when
    try (var threads = Executors.newFixedThreadPool(3)) {
      for (var each : threads.invokeAll(List.of(writer, writer, writer))) each.get();
    }

    // then
    assertEquals(List.of("a.json"), store.list("clusters/"));
    assertEquals(2, store.read("clusters/a.json").length);
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void shouldListWhatLiesInADirectory(Kind kind) throws Exception {
    // given
    ObjectStore store = store(kind);
    assertEquals(List.of(), store.list(""));
    for (String name : List.of("1/a.json", "1/b/c", "1/b/d", "12/a.json"))
      store.write(name, name.getBytes(UTF_8));

    // when, then
    assertEquals(List.of("1/", "12/"), store.list(""));
    assertEquals(List.of("a.json", "b/"), store.list("1/"));
    assertEquals(List.of("c", "d"), store.list("1/b/"));
    assertEquals(List.of(), store.list("2/"));

    // when
    store.delete("1/b/c");
    store.delete("1/");
    store.delete("3/");

    // then
    assertEquals(List.of("12/"), store.list(""));
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void shouldReplaceAndCopy(Kind kind) throws Exception {
    // given
    ObjectStore store = store(kind);
    assertNull(store.read("1/a"));
    store.write("1/a", new byte[] {1});
    store.write("1/a", new byte[] {2});

    // when
    assertTrue(store.copy("1/a", "2/a"));
    assertFalse(store.copy("1/b", "2/b"));
    store.delete("1/");

    // then
    assertArrayEquals(new byte[] {2}, store.read("2/a"));
    assertNull(store.read("1/a"));
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void shouldTakeUnchangedStateFilesAndSegmentsFromThePreviousBackup(Kind kind) throws Exception {
    // given
    var settings = new BackupSettings(BackupSettings.Kind.NONE, null, null, 0, "1");
    var backups = new StoredBackups(settings, InstantSource.system(), store(kind));
    CopiedFile state = copied("sm/state.1", 1_000);
    CopiedFile segment = copied("history/partition-1.segments/7-1.crc-00000000", 2_000);
    CopiedFile added = copied("history/partition-1.segments/9-1.crc-00000000", 300);
    CopiedFile live = copied("history/partition-1.db", 40);
    backups.begin(1, 1, null);
    backups.store(1, 1, 0, 100, () -> StoredBackupsTest.copyOf(state, segment, live));

    // when the unchanged files cannot even be read
    Files.delete(state.path());
    Files.delete(segment.path());
    CopiedFile changed = copied("history/partition-1.db", 50);
    backups.begin(2, 1, null);
    backups.store(2, 1, 0, 200, () -> StoredBackupsTest.copyOf(state, segment, added, changed));
    backups.delete(1, "");

    // then
    assertEquals(350, backups.find(2).parts().getFirst().newBytes());
    Path restored = directory.resolve("restored");
    backups.partition(2, 1).fetch(restored);
    for (CopiedFile each : List.of(state, segment, added, changed))
      assertEquals(each.checksum(), Checksums.of(restored.resolve(each.name()), each.bytes()));
  }

  private CopiedFile copied(String name, int bytes) throws IOException {
    Path file = file("file-" + bytes, bytes);
    return new CopiedFile(name, file, bytes, bytes, Checksums.of(file, bytes));
  }

  @Test
  void shouldSayWhichServiceFails() {
    // given
    ObjectStore store = new S3Store(settings("http://127.0.0.1:1"), PIECE_BYTES);

    // when
    var failure = assertThrows(IOException.class, () -> store.read("1/a"));

    // then
    assertTrue(failure.getMessage().startsWith("s3://backups/tests/"), failure.getMessage());
  }
}
