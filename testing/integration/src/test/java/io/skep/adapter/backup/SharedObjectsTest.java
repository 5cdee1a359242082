package io.skep.adapter.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.backup.MemoryFiles.Killed;
import io.skep.adapter.backup.PartitionManifest.StoredFile;
import io.skep.domain.Seeds;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.out.backup.DamagedBackupException;
import io.skep.port.out.backup.PartitionCopy;
import io.skep.port.out.backup.PartitionCopy.CopiedFile;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Backups that refer to the same objects, while other brokers delete, crash or take backups.
@Tag("slow")
@Tag("backup")
class SharedObjectsTest {
  private static final ClusterIdentity OURS = new ClusterIdentity("aa", "", "aa", 0, 1_000, 0);
  private static final String LIVE = "history/partition-1.db";
  private static final String LOG = "current/log_inprogress_1";

  @TempDir Path directory;
  private MemoryFiles files = new MemoryFiles();
  private boolean sharesFiles = true;

  private interface Action {
    void run(StoredBackups backups) throws IOException;
  }

  private record Copy(String group, long term, String snapshot, List<CopiedFile> files)
      implements PartitionCopy {
    @Override
    public void close() {}
  }

  private StoredBackups over(ObjectStore objects) {
    var settings = new BackupSettings(BackupSettings.Kind.NONE, null, null, 0, "1");
    return new StoredBackups(settings, InstantSource.system(), objects, sharesFiles);
  }

  private StoredBackups backups() {
    return over(new MemoryStore(files, (_, _) -> {}));
  }

  private CopiedFile file(String name, byte[] content) throws IOException {
    Path path = Files.write(directory.resolve(name.replace('/', '_')), content);
    int crc = ObjectStore.Sum.of(content).crc32c();
    return new CopiedFile(name, path, content.length, content.length, crc);
  }

  private static void take(StoredBackups backups, long id, CopiedFile... copied)
      throws IOException {
    backups.begin(id, 1, null, OURS, false);
    backups.store(id, 1, 0, 100, () -> new Copy("group", 1, "", List.of(copied)));
  }

  /// With one file that all backups have, and one of its own.
  private void take(StoredBackups backups, long id) throws IOException {
    take(backups, id, file("sm/all", new byte[10]), file("sm/own-" + id, new byte[1]));
  }

  private String object(long id, String name) throws IOException {
    return backups().partition(id, 1).wholeFiles().get(name).getLast().object();
  }

  /// The backups are intact, and after a collection the store has their objects and no others.
  private void assertHasOnly(long... ids) throws IOException {
    backups().deleteUnusedFiles();
    var used = new TreeSet<String>();
    for (long id : ids) {
      assertTrue(backups().find(id).isComplete());
      StoredPartition part = backups().partition(id, 1);
      assertEquals(List.of(), part.damages());
      for (StoredFile file : part.manifest().files())
        if (file.object() != null) used.add(file.object());
    }
    assertEquals(List.copyOf(used), files.names("shared/"));
  }

  /// Runs the action once for each of its requests, and the interruption before that request.
  private void atEachRequest(Action given, Action action, Action interruption, Action then)
      throws IOException {
    Thread own = Thread.currentThread();
    for (int request = 1; ; request++) {
      files = new MemoryFiles();
      given.run(backups());
      var store = new MemoryStore(files, (_, _) -> {});
      var left = new AtomicInteger(request);
      InvocationHandler interrupting =
          (_, method, arguments) -> {
            if (Thread.currentThread().equals(own) && left.decrementAndGet() == 0)
              interruption.run(backups());
            try {
              return method.invoke(store, arguments);
            } catch (InvocationTargetException e) {
              throw e.getCause();
            }
          };
      Class<?>[] types = {ObjectStore.class};
      try {
        action.run(
            over(
                (ObjectStore)
                    Proxy.newProxyInstance(types[0].getClassLoader(), types, interrupting)));
      } catch (Killed _) {
        // Another broker continues.
      }
      if (left.get() > 0) return;
      then.run(backups());
    }
  }

  @Test
  void shouldStoreAFileOnceAndDeleteItWithItsLastReference() throws IOException {
    for (long id = 1; id <= 3; id++) take(backups(), id);
    assertEquals(4, files.names("shared/").size());

    backups().delete(1, OURS.id());
    backups().delete(3, OURS.id());
    assertEquals(2, files.names("shared/").size());
    assertHasOnly(2);

    backups().delete(2, OURS.id());
    assertEquals(List.of(), files.names("shared/"));
  }

  @Test
  void shouldKeepWhatARunningBackupUses() throws IOException {
    atEachRequest(
        it -> take(it, 1), it -> take(it, 2), it -> it.delete(1, OURS.id()), _ -> assertHasOnly(2));
  }

  @Test
  void shouldKeepWhatBackupsUseThatAreTakenDuringADeletion() throws IOException {
    atEachRequest(
        it -> take(it, 1), it -> it.delete(1, OURS.id()), it -> take(it, 2), _ -> assertHasOnly(2));
  }

  @Test
  void shouldKeepWhatPassesFromBackupToBackupDuringACollection() throws IOException {
    atEachRequest(
        it -> take(it, 1),
        StoredBackups::deleteUnusedFiles,
        it -> {
          for (long id = 2; id <= 3; id++) {
            take(it, id);
            it.delete(id - 1, OURS.id());
          }
        },
        _ -> assertHasOnly(3));
  }

  /// The deletion has found the objects unused, and removes them after the new backup is complete.
  @Test
  void shouldNotUseTheFilesOfABackupWhoseDeletionHasBegun() throws IOException {
    take(backups(), 1);
    List<String> doomed = files.names("shared/");
    files.lose("1/backup.json");

    take(backups(), 2);
    files.lose("1/");
    doomed.forEach(files::lose);

    assertHasOnly(2);
  }

  @Test
  void shouldCollectWhatACrashLeaves() throws IOException {
    Action crash =
        _ -> {
          throw new Killed();
        };
    Action deleteAgain =
        it -> {
          it.delete(2, OURS.id());
          assertHasOnly(1);
        };
    atEachRequest(it -> take(it, 1), it -> take(it, 2), crash, deleteAgain);
    atEachRequest(
        it -> {
          take(it, 1);
          take(it, 2);
        },
        it -> it.delete(2, OURS.id()),
        crash,
        deleteAgain);
  }

  @Test
  void shouldCompleteWhileAFormerLeaderStoresTheSamePart() throws IOException {
    atEachRequest(
        it -> take(it, 1),
        it -> {
          try {
            take(it, 2);
          } catch (IOException e) {
            assertTrue(e.getMessage().contains("Another broker"), e.getMessage());
          }
        },
        it -> {
          take(it, 2);
          it.delete(1, OURS.id());
        },
        it -> {
          it.deleteUnusedFiles();
          assertEquals(List.of(), it.partition(2, 1).damages());
        });
  }

  @Test
  void shouldRemoveOnlyItsOwnFilesWhenABackupFails() throws IOException {
    take(backups(), 1);
    CopiedFile all = file("sm/all", new byte[10]);
    CopiedFile added = file("sm/added", new byte[2]);
    var damaged = new CopiedFile("sm/damaged", added.path(), 2, 2, 4711);

    assertThrows(IOException.class, () -> take(backups(), 2, all, added, damaged));

    assertEquals(2, files.names("shared/").size());
    assertHasOnly(1);
  }

  @Test
  void shouldNotCompleteWithoutAnObject() throws IOException {
    take(backups(), 1);
    String expired = object(1, "sm/all");
    MemoryStore.Observer expiry =
        (name, _) -> {
          if (name.endsWith("sm/own-2")) files.lose(expired);
        };

    assertThrows(IOException.class, () -> take(over(new MemoryStore(files, expiry)), 2));

    assertFalse(backups().find(2).isComplete());
  }

  @ParameterizedTest
  @ValueSource(strings = {"manifest is lost", "claim is lost", "both are damaged"})
  void shouldKeepTheFilesOfABackupThatCanBeRepaired(String fault) throws IOException {
    take(backups(), 1);
    String claim = files.names("1/partition-1/").getFirst();
    switch (fault) {
      case "manifest is lost" -> files.lose("1/partition-1.json");
      case "claim is lost" -> files.lose(claim);
      default -> List.of("1/partition-1.json", claim).forEach(it -> files.truncate(it, 0.5));
    }

    backups().deleteUnusedFiles();

    assertEquals(2, files.names("shared/").size());
  }

  @Test
  void shouldMarkAndRepairAllBackupsThatUseADamagedObject() throws IOException {
    for (long id = 1; id <= 2; id++) take(backups(), id);
    files.flip(object(1, "sm/all"), 0.5);

    backups().check(1);
    assertTrue(backups().find(2).isDamaged());

    take(backups(), 3);
    var all = List.of(backups().find(3), backups().find(2), backups().find(1));
    backups().fileChecks().begin().repair(all);
    assertHasOnly(1, 2, 3);
  }

  @Test
  void shouldMixBackupsWithAndWithoutSharedFiles() throws IOException {
    sharesFiles = false;
    take(backups(), 1);
    sharesFiles = true;
    take(backups(), 2);

    take(backups(), 3);
    sharesFiles = false;
    take(backups(), 4);

    var formats = new ArrayList<Integer>();
    for (long id = 1; id <= 4; id++) formats.add(backups().partition(id, 1).manifest().format());
    assertEquals(List.of(1, 2, 2, 1), formats);
    assertEquals(object(2, "sm/all"), object(3, "sm/all"));
    backups().delete(1, OURS.id());
    assertHasOnly(2, 3, 4);
    // As release 0.5 deletes.
    files.lose("2/");
    files.lose("3/");
    assertHasOnly(4);
  }

  @Test
  void shouldListTheDocumentsOfABackup() throws IOException {
    take(backups(), 1, file("document-copies/a", new byte[1]), file("sm/all", new byte[1]));

    assertEquals(Set.of("a"), backups().logs().documentsIn(1));
  }

  @Test
  void shouldKeepNoErasedPieceAfterItsLastBackup() throws IOException {
    var content = new byte[300_000];
    byte[] secret = "personal".getBytes(UTF_8);
    System.arraycopy(secret, 0, content, 200_000, secret.length);
    take(backups(), 1, file(LIVE, content));
    take(backups(), 2, file(LIVE, new byte[content.length]));

    backups().delete(1, OURS.id());

    assertTrue(
        files.contents.values().stream()
            .noneMatch(it -> new String(it, UTF_8).contains("personal")));
    assertHasOnly(2);
  }

  @Test
  void shouldLeaveOutAWholeFileForOneDamagedPiece() throws IOException {
    take(backups(), 1, file(LIVE, new byte[300_000]), file("sm/all", new byte[1]));
    files.lose(object(1, LIVE));
    Path to = directory.resolve("restored");

    assertThrows(DamagedBackupException.class, () -> backups().partition(1, 1).fetch(to));
    new RestoreSource(backups(), Set.of(), true).partition(1, 1).fetch(to);

    assertEquals(Set.of("sm/all"), new DirectoryStore(to).stamps("").keySet());
  }

  @Test
  void shouldStoreOnlyTheChangedPiecesOfAFile() {
    Seeds.of(5, random -> growAndRestore(random));
  }

  private void growAndRestore(SplittableRandom random) {
    files = new MemoryFiles();
    int piece = 64 << 10;
    var content = new byte[piece * random.nextInt(2, 8) + random.nextInt(-1, 2)];
    random.nextBytes(content);
    try {
      take(backups(), 1, file(LOG, content));
      content = Arrays.copyOf(content, content.length + random.nextInt(3));
      content[random.nextInt(content.length)] ^= 1;
      take(backups(), 2, file("current/log_1-2", content));
      backups().delete(1, OURS.id());

      assertTrue(backups().find(2).parts().getFirst().newBytes() <= 2 * piece + 1);
      Path to = Files.createTempDirectory(directory, "restored");
      backups().partition(2, 1).fetch(to);
      assertArrayEquals(content, Files.readAllBytes(to.resolve("current/log_1-2")));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
