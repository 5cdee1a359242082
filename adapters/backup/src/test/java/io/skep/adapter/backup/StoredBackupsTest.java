package io.skep.adapter.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.disk.Checksums;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.BackupStore.Part;
import io.skep.port.out.backup.BackupStore.Progress;
import io.skep.port.out.backup.DamagedFileException;
import io.skep.port.out.backup.LogEntry;
import io.skep.port.out.backup.MailCount;
import io.skep.port.out.backup.PartitionCopy;
import io.skep.port.out.backup.PartitionCopy.CopiedFile;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedHead;
import io.skep.port.out.backup.ShippedLog;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredBackupsTest {
  @TempDir Path directory;
  private Instant now = Instant.ofEpochSecond(1_000);

  private StoredBackups backups() {
    var settings = new BackupSettings(BackupSettings.Kind.FILESYSTEM, directory, null, 0, "1");
    return new StoredBackups(settings, () -> now, new DirectoryStore(directory.resolve("store")));
  }

  @Test
  void shouldTakeAPartForFailedWhoseBrokerIsSilent() throws Exception {
    // given
    StoredBackups backups = backups();
    backups.begin(1, 1, null);
    new DirectoryStore(directory.resolve("store"))
        .write(
            "1/partition-1.json",
            BackupJson.write(new PartitionManifest(1, 100, 0, "1", null, now)));
    assertEquals(Progress.IN_PROGRESS, backups.find(1).parts().getFirst().progress());

    // when
    now = now.plusSeconds(61);

    // then
    assertEquals(Progress.FAILED, backups.find(1).parts().getFirst().progress());
  }

  @Test
  void shouldNameTheStoreThatIsFull() throws Exception {
    // given: it takes nothing once it has a part's file
    Path store = directory.resolve("store");
    var files = new DirectoryStore(store);
    InvocationHandler full =
        (_, method, arguments) -> {
          boolean isWriting = Set.of("write", "upload").contains(method.getName());
          if (method.getName().equals("upload")) method.invoke(files, arguments);
          if (isWriting && Files.exists(store.resolve("1/partition-1/sm/state.1")))
            throw new IOException("No space left on device");
          return method.invoke(files, arguments);
        };
    Object objects =
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, full);
    var settings = new BackupSettings(BackupSettings.Kind.FILESYSTEM, directory, null, 0, "1");
    var backups = new StoredBackups(settings, () -> now, (ObjectStore) objects);
    backups.begin(1, 1, null);
    CopiedFile file = state("too much");

    // when
    assertThrows(IOException.class, () -> backups.store(1, 1, 0, 100, () -> copyOf(file)));

    // then
    Part part = backups.find(1).parts().getFirst();
    assertEquals(Progress.FAILED, part.progress());
    assertTrue(part.failure().contains("No space left"), part.failure());
    assertTrue(part.failure().contains(store.toString()), part.failure());
  }

  @Test
  void shouldFailOnAFileThatTheDiskHasDamaged() throws Exception {
    // given
    Path file = Files.writeString(directory.resolve("state.1"), "damaged");
    var copied = new CopiedFile("sm/state.1", file, 7, 7, 4711);
    StoredBackups backups = backups();
    backups.begin(1, 1, null);

    // when
    var failure =
        assertThrows(
            DamagedFileException.class, () -> backups.store(1, 1, 0, 100, () -> copyOf(copied)));

    // then
    assertEquals("sm/state.1", failure.name());
    assertTrue(failure.getMessage().contains("damaged"), failure.getMessage());
    assertEquals(Progress.FAILED, backups.find(1).parts().getFirst().progress());
  }

  @Test
  void shouldLeaveABackupAloneThatWasNotBegunForThePartition() throws Exception {
    // given
    StoredBackups backups = backups();
    backups.begin(7, 2, ClusterLayout.first(1, PartitionDistribution.roundRobin(1, 2, 1)));
    CopiedFile file = state("of the former partition");
    assertTrue(backups.store(7, 2, 0, 100, () -> copyOf(file)));
    Backup before = backups.find(7);

    // when
    boolean isSuccessorStored = backups.store(7, 2, 1_000, 1_001, () -> copyOf(file));
    boolean isAddedStored = backups.store(7, 3, 0, 1, () -> copyOf(file));
    boolean isStoredInDeleted = backups.store(6, 1, 0, 1, () -> copyOf(file));

    // then
    assertFalse(isSuccessorStored || isAddedStored || isStoredInDeleted);
    assertEquals(before, backups.find(7));
    assertFalse(Files.exists(directory.resolve("store/7/partition-3.json")));
    assertEquals(List.of(7L), backups.ids());
  }

  @Test
  void shouldPassOverPartsOfPartitionsThatTheBackupDoesNotHave() throws Exception {
    // given
    StoredBackups backups = backups();
    backups.begin(1, 1, null);
    new DirectoryStore(directory.resolve("store"))
        .write(
            "1/partition-2.json",
            BackupJson.write(new PartitionManifest(2, 100, 0, "1", null, now)));

    // when, then
    assertEquals(List.of(), backups.find(1).parts());
  }

  @ParameterizedTest
  @CsvSource({"sta, Expected 5 bytes", "stale, Expected checksum", ", is not there"})
  void shouldReportDamageInACheckUntilItIsRepaired(String content, String reason) throws Exception {
    // given
    StoredBackups backups = backups();
    take(backups, 1, state("state"));
    Path stored = directory.resolve("store/1/partition-1/sm/state.1");
    if (content == null) Files.delete(stored);
    else Files.writeString(stored, content);

    // when
    backups.check(1);

    // then
    Part damaged = backups.find(1).parts().getFirst();
    assertEquals(Progress.FAILED, damaged.progress());
    assertTrue(damaged.failure().contains(reason), damaged.failure());
    assertTrue(damaged.failure().contains("state.1"), damaged.failure());

    // when
    Files.writeString(stored, "state");
    backups.check(1);

    // then
    assertEquals(Progress.COMPLETED, backups.find(1).parts().getFirst().progress());
  }

  @Test
  void shouldUploadAllFilesAgainAfterADamagedBackup() throws Exception {
    // given
    StoredBackups backups = backups();
    CopiedFile file = state("state");
    take(backups, 1, file);
    take(backups, 2, file);
    // Both have this one file.
    Files.writeString(directory.resolve("store/2/partition-1/sm/state.1"), "stale");
    backups.check(2);

    // when
    take(backups, 3, file);
    backups.check(3);

    // then
    assertEquals(Progress.COMPLETED, backups.find(3).parts().getFirst().progress());
  }

  private static void take(StoredBackups backups, long id, CopiedFile file) throws IOException {
    backups.begin(id, 1, null);
    backups.store(id, 1, 0, 100, () -> copyOf(file));
  }

  private CopiedFile state(String content) throws IOException {
    Path file = Files.writeString(directory.resolve("state.1"), content);
    long bytes = Files.size(file);
    return new CopiedFile("sm/state.1", file, bytes, bytes, Checksums.of(file, bytes));
  }

  static PartitionCopy copyOf(CopiedFile... files) {
    return new PartitionCopy() {
      @Override
      public List<CopiedFile> files() {
        return List.of(files);
      }

      @Override
      public String snapshot() {
        return "1-1";
      }

      @Override
      public String group() {
        return "group";
      }

      @Override
      public long term() {
        return 1;
      }

      @Override
      public void close() {}
    };
  }

  private StoredBackups backupsIn(FakeS3 service) {
    var bucket =
        new BackupSettings.S3(
            "backups",
            service.address(),
            "eu-west-1",
            "name",
            "key",
            true,
            "",
            Duration.ofMinutes(1));
    return new StoredBackups(new BackupSettings(BackupSettings.Kind.S3, null, bucket, 0, "1"));
  }

  @ParameterizedTest
  @CsvSource({"COPY", "GET 1/partition-1.json"})
  void shouldUploadWhatTheStoreDoesNotCopy(String refused) throws Exception {
    try (var service = new FakeS3()) {
      // given
      StoredBackups backups = backupsIn(service);
      CopiedFile file = state("state");
      backups.begin(1, 1, null);
      backups.store(1, 1, 0, 100, () -> copyOf(file));
      service.refuses = request -> request.startsWith(refused);

      // when
      backups.begin(2, 1, null);
      backups.store(2, 1, 0, 200, () -> copyOf(file));

      // then
      backups.check(2);
      assertEquals(Progress.COMPLETED, backups.find(2).parts().getFirst().progress());
    }
  }

  @Test
  void shouldSayWhyAPartFailedThoughNothingMayBeDeleted() throws Exception {
    try (var service = new FakeS3()) {
      // given
      StoredBackups backups = backupsIn(service);
      CopiedFile file = state("state");
      backups.begin(1, 1, null);
      service.refuses = request -> request.startsWith("DELETE") || request.endsWith("state.1");

      // when
      assertThrows(IOException.class, () -> backups.store(1, 1, 0, 100, () -> copyOf(file)));

      // then
      String failure = backups.find(1).parts().getFirst().failure();
      assertTrue(failure.contains("AccessDenied"), failure);
    }
  }

  @Test
  void shouldReadAgainWhatCameInPart() throws Exception {
    // given
    backups().begin(1, 3, null);
    var files = new DirectoryStore(directory.resolve("store"));
    var isCut = new AtomicBoolean(true);
    InvocationHandler cutting =
        (_, method, arguments) -> {
          Object result = method.invoke(files, arguments);
          return result instanceof byte[] content && isCut.getAndSet(false)
              ? Arrays.copyOf(content, 20)
              : result;
        };
    Object objects =
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, cutting);
    var settings = new BackupSettings(BackupSettings.Kind.FILESYSTEM, directory, null, 0, "1");

    // when
    Backup backup = new StoredBackups(settings, () -> now, (ObjectStore) objects).find(1);

    // then
    assertEquals(3, backup.partitionCount());
  }

  @Test
  void shouldShipReadAndDeleteALogInS3() throws Exception {
    try (var service = new FakeS3()) {
      // given
      StoredBackups inS3 = backupsIn(service);
      ShippedLogs logs = inS3.logs();
      inS3.begin(1, 1, null);
      var start = new ShippedHead.Start(0, 5, List.of(new MailCount(2, 3, 2, 1)));
      var head = new ShippedHead(start, true, 0, 5, 30_000, 0);

      // when
      logs.write(1, 1, head);
      for (int index = 1; index <= 12; index++) {
        var entry = new LogEntry(index, 1, new byte[] {(byte) index});
        logs.append(1, 1, List.of(new ShippedEntry(entry, 6, true, List.of(), List.of())), 0);
      }

      // then
      ShippedLog log = ShippedLog.find(logs, 1, 1);
      assertEquals(head, log.head());
      var read = new ArrayList<Integer>();
      logs.read(
          log.files(), (_, entries) -> read.add((int) entries.getFirst().entry().content()[0]));
      assertEquals(IntStream.rangeClosed(1, 12).boxed().toList(), read);
      assertTrue(inS3.find(1).hasLog());
      inS3.delete(1, "");
      assertEquals(List.of(), inS3.ids());
    }
  }
}
