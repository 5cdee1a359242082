package io.skep.adapter.backup;

import static io.skep.adapter.backup.StoreFixture.HEAD;
import static io.skep.adapter.backup.StoreFixture.OURS;
import static io.skep.adapter.backup.StoreFixture.THEIRS;
import static io.skep.adapter.backup.StoreFixture.entry;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.backup.StoreFixture.Kind;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.ClusterLeases;
import io.skep.port.out.backup.ClusterLeases.Lease;
import io.skep.port.out.backup.DamagedBackupException;
import io.skep.port.out.backup.PartitionCopy.CopiedFile;
import io.skep.port.out.backup.ShippedLog;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What follows from "not found", and who may delete.
class AbsenceTest {
  @TempDir Path directory;
  private StoreFixture store;
  private StoredBackups backups;

  private void open(Kind kind) throws IOException {
    store = new StoreFixture(kind, directory);
    backups = store.backups;
  }

  @AfterEach
  void close() {
    store.close();
  }

  /// Each request of a backup, its shipped log and a restore gets the 404 in turn.
  @ParameterizedTest
  @ValueSource(strings = {"", "NoSuchKey"})
  @Tag("slow")
  void shouldLoseNothingToOneWrong404(String code) throws IOException {
    open(Kind.S3);
    store.take(1, "sm/state.1");
    var count = new AtomicInteger();
    for (int wrong = 1; wrong == 1 || wrong <= count.get(); wrong++) {
      // given
      long id = wrong + 1L;
      int at = wrong;
      count.set(0);
      store.service.requests.clear();
      // The service never says NoSuchKey to a write.
      store.service.notFound =
          request -> count.incrementAndGet() == at ? (request.startsWith("PUT") ? "" : code) : null;

      // when
      store.take(id, "sm/state.1");
      ShippedLogs logs = backups.logs();
      assertTrue(logs.write(id, 1, HEAD), "request " + at);
      assertTrue(logs.append(id, 1, entry(1), 0), "request " + at);

      // then
      backups.partition(id, 1).fetch(directory.resolve("restored-" + id));
      assertEquals(1, ShippedLog.find(logs, id, 1).lastIndex());
      assertTrue(
          store.service.requests.stream().noneMatch(request -> request.startsWith("DELETE")));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "NoSuchKey", "NoSuchBucket"})
  @Tag("slow")
  void shouldFailWhileAFileIsListedButNotFound(String code) throws IOException {
    // given
    open(Kind.S3);
    store.take(1, "sm/state.1");
    StoredPartition partition = backups.partition(1, 1);
    store.service.notFound = request -> request.matches("(GET|HEAD) .+") ? code : null;

    // when, then
    assertThrows(IOException.class, () -> backups.logs().append(1, 1, entry(1), 0));
    assertThrows(IOException.class, () -> backups.find(1));
    assertThrows(IOException.class, partition::damages);
    var failure = assertThrows(IOException.class, () -> partition.fetch(directory.resolve("to")));
    assertFalse(failure instanceof DamagedBackupException);
    store.service.notFound = _ -> null;
    assertTrue(backups.find(1).isComplete());
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void shouldGiveALeaseToOneOfTwoRivals(Kind kind) throws IOException {
    open(kind);
    ClusterLeases leases = backups.leases();
    assertNull(leases.read("a"));

    leases.take("a", null, -7);
    leases.take("a", null, 8);
    var first = new Lease(1, -7, false);
    assertEquals(first, leases.read("a"));
    assertEquals(List.of(), backups.clusterIds());

    leases.challenge("a", first);
    assertEquals(new Lease(1, -7, true), leases.read("a"));
    leases.take("a", first, 9);
    leases.release("a", first);
    assertEquals(new Lease(2, 9, false), leases.read("a"));

    leases.release("a", leases.read("a"));
    assertNull(leases.read("a"));
  }

  @Test
  void shouldRequireTheBucket() throws IOException {
    open(Kind.S3);
    backups.requireStore();
    store.service.notFound = _ -> "NoSuchBucket";

    var failure = assertThrows(IOException.class, backups::requireStore);

    assertTrue(failure.getMessage().contains("create it"), failure.getMessage());
    assertThrows(IOException.class, backups::ids);
  }

  @Test
  void shouldNotTakeADirectoryThatIsGoneForAnEmptyStore() throws IOException {
    // given
    open(Kind.DIRECTORY);
    assertEquals(List.of(), backups.ids());
    assertThrows(IOException.class, backups::requireStore);
    store.take(1, "sm/state.1");
    backups.requireStore();

    // when
    Files.move(store.base, directory.resolve("unmounted"));

    // then
    var failure = assertThrows(IOException.class, backups::ids);
    assertTrue(failure.getMessage().contains("Mount it"), failure.getMessage());
    assertThrows(IOException.class, () -> backups.logs().append(1, 1, entry(1), 0));
    assertThrows(IOException.class, () -> backups.begin(2, 1, null));
    assertFalse(Files.exists(store.base));
  }

  @Test
  void shouldNotTakeAnUnreadableDirectoryForAnEmptyOne() throws IOException {
    open(Kind.DIRECTORY);
    Files.createSymbolicLink(store.base, store.base);

    assertThrows(IOException.class, backups::ids);
    assertThrows(IOException.class, () -> store.objects.download("1/a", directory.resolve("a")));
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void shouldLetOneOfSeveralBeginABackup(Kind kind) throws Exception {
    open(kind);
    try (var threads = Executors.newFixedThreadPool(4)) {
      for (long next = 1; next <= 10; next++) {
        long id = next;
        Callable<Boolean> begin = () -> backups.begin(id, 1, null, OURS, true);
        int begun = 0;
        for (var each : threads.invokeAll(List.of(begin, begin, begin, begin)))
          if (each.get()) begun++;
        assertEquals(1, begun);
      }
    }
    store.objects.write("11/log/1/head", new byte[1]);
    assertFalse(backups.begin(11, 1, null, OURS, true));
  }

  @Test
  void shouldCreateWhateverTheServiceDoesWithTheCondition() throws IOException {
    open(Kind.S3);
    var isLost = new AtomicBoolean(true);
    store.service.losesAnswer = _ -> isLost.getAndSet(false);
    assertTrue(store.objects.create("repeated", new byte[] {1}));

    store.service.beforePut = () -> store.service.overwrite("late", new byte[] {2}, false);
    assertFalse(store.objects.create("late", new byte[] {1}));
    assertArrayEquals(new byte[] {2}, store.objects.read("late"));

    store.service.hasConditionalWrites = false;
    assertTrue(store.objects.create("plain", new byte[] {1}));
    assertFalse(store.objects.create("plain", new byte[] {2}));
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void shouldDeleteNothingOfABackupThatHasLostItsDescription(Kind kind) throws IOException {
    // given
    open(kind);
    store.take(1, "sm/state.1");
    backups.logs().write(1, 1, HEAD);
    store.objects.delete("1/backup.json");

    // when
    assertFalse(backups.logs().append(1, 1, entry(1), 0));
    assertFalse(backups.logs().write(1, 1, HEAD));

    // then
    assertEquals(List.of("log/", "partition-1.json", "partition-1/"), store.objects.list("1/"));
    assertEquals(List.of("head"), store.objects.list("1/log/1/"));
  }

  @Test
  void shouldRemoveAShippedFileThatCameAfterTheDeletion() throws IOException {
    // given
    open(Kind.DIRECTORY);
    store.take(1, "sm/state.1");
    InvocationHandler deleting =
        (_, method, arguments) -> {
          if (method.getName().equals("write")) backups.delete(1, OURS.id());
          return method.invoke(store.objects, arguments);
        };
    var late =
        (ObjectStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, deleting);

    // when, then
    assertFalse(StoreFixture.over(late).logs().append(1, 1, entry(1), 0));
    assertEquals(List.of(), backups.ids());
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void shouldWriteNothingIntoAnotherBackupWithTheSameId(Kind kind) throws IOException {
    // given
    open(kind);
    backups.begin(1, 1, null, OURS, false);
    ShippedLogs logs = backups.logs().pinnedTo(1);
    CopiedFile file = store.file("sm/state.1");

    // when
    assertThrows(
        IOException.class,
        () ->
            backups.store(
                1,
                1,
                0,
                100,
                () -> {
                  // The heartbeat's first write is under way.
                  while (backups.find(1).parts().isEmpty()) Thread.onSpinWait();
                  backups.delete(1, OURS.id());
                  backups.begin(1, 1, null, THEIRS, false);
                  return StoredBackupsTest.copyOf(file);
                }));

    // then
    assertFalse(logs.write(1, 1, HEAD));
    assertFalse(logs.append(1, 1, entry(1), 0));
    assertEquals(List.of("backup.json"), store.objects.list("1/"));
  }

  @Test
  void shouldNeverReplaceACompletedPart() throws IOException {
    open(Kind.DIRECTORY);
    store.take(1, "sm/state.1");
    Backup before = backups.find(1);

    assertFalse(
        backups.store(1, 1, 0, 200, () -> StoredBackupsTest.copyOf(store.file("sm/state.2"))));

    assertEquals(before, backups.find(1));
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void shouldRecordDeletionsUntilTheSameClusterUsesTheIdAgain(Kind kind) throws IOException {
    open(kind);
    for (long id : List.of(1L, 2L, 12L)) store.take(id, "sm/state.1");

    backups.delete(1, OURS.id());
    backups.delete(2, OURS.id());
    backups.delete(12, "");
    assertEquals(
        Map.of(1L, Set.of(OURS.id()), 2L, Set.of(OURS.id()), 12L, Set.of("")), backups.deletions());
    assertEquals(List.of(), backups.ids());

    backups.forgetDeletion(2, OURS.id());
    assertTrue(backups.begin(1, 1, null, THEIRS, false));
    assertEquals(Set.of(1L, 12L), backups.deletions().keySet());
    assertFalse(backups.find(1).isDeleted(backups.deletions()));

    backups.delete(1, THEIRS.id());
    assertEquals(Set.of(OURS.id(), THEIRS.id()), backups.deletions().get(1L));
    assertTrue(backups.begin(1, 1, null, OURS, false));
    assertEquals(Set.of(THEIRS.id()), backups.deletions().get(1L));
  }

  @Test
  void shouldNotDeleteWithoutARecord() throws IOException {
    open(Kind.S3);
    store.take(1, "sm/state.1");

    store.service.refuses = request -> request.startsWith("PUT deleted/");
    assertThrows(IOException.class, () -> backups.delete(1, OURS.id()));
    assertTrue(backups.find(1).isComplete());

    store.service.refuses = request -> request.startsWith("DELETE 1/partition");
    assertThrows(IOException.class, () -> backups.delete(1, OURS.id()));
    assertEquals(Set.of(1L), backups.deletions().keySet());
    assertNull(store.objects.read("1/backup.json"));
  }

  @Test
  void shouldDeleteInAFullStore() throws IOException {
    open(Kind.DIRECTORY);
    store.take(1, "sm/state.1");
    InvocationHandler full =
        (_, method, arguments) -> {
          if (method.getName().equals("write") && Files.exists(store.base.resolve("1")))
            throw new IOException("No space left on device");
          return method.invoke(store.objects, arguments);
        };
    var objects =
        (ObjectStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, full);

    StoreFixture.over(objects).delete(1, OURS.id());

    assertEquals(List.of(), backups.ids());
    assertEquals(Set.of(1L), backups.deletions().keySet());
  }
}
