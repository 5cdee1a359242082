package io.skep.adapter.backup;

import static io.skep.adapter.backup.StoreFixture.HEAD;
import static io.skep.adapter.backup.StoreFixture.OURS;
import static io.skep.adapter.backup.StoreFixture.entry;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.backup.StoreFixture.Kind;
import io.skep.domain.Seeds;
import io.skep.port.out.backup.BackupFileChecks;
import io.skep.port.out.backup.BackupStore.Backup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Finding and repairing damaged files.
class StoredFileChecksTest {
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

  private List<Backup> all() throws IOException {
    var all = new ArrayList<Backup>();
    for (long id : backups.ids().reversed()) all.add(backups.find(id));
    return all;
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void shouldNotReuseAFileThatHasChanged(Kind kind) throws IOException {
    // given
    open(kind);
    store.take(1, "sm/a", "sm/b");
    store.flip(store.located(1, "sm/a"), false);

    // when
    store.take(2, "sm/a", "sm/b");

    // then
    backups.partition(2, 1).fetch(directory.resolve("restored"));
    assertEquals(4, backups.find(2).parts().getFirst().newBytes());
    assertTrue(backups.find(1).isDamaged());
  }

  @Test
  void shouldNotReferToAnArchivedObject() throws IOException {
    open(Kind.S3_WITH_SHARED_FILES);
    store.take(1, "sm/a");
    String archived = store.located(1, "sm/a");
    store.service.archived = archived;
    store.service.refuses = ("GET " + archived)::equals;

    store.take(2, "sm/a");

    assertEquals(List.of(), backups.partition(2, 1).damages());
  }

  @ParameterizedTest
  @EnumSource(names = {"S3", "S3_WITH_SHARED_FILES"})
  void shouldReadNoUnchangedFileToReuseOrCompareIt(Kind kind) throws IOException {
    open(kind);
    store.take(1, "sm/a");

    store.take(2, "sm/a");
    backups.fileChecks().begin().check(backups.find(2), false);

    assertEquals(
        List.of(),
        store.service.requests.stream().filter(it -> it.matches("GET .*/sm/a")).toList());
  }

  @Test
  void shouldReadHardLinksOnceAndACopiedStoreOnce() throws IOException {
    open(Kind.DIRECTORY);
    for (long id = 1; id <= 3; id++) store.take(id, "sm/a");
    store.overwrite("1/partition-1/sm/a", "sm/a".getBytes(UTF_8), false);
    BackupFileChecks checks = backups.fileChecks();

    for (long expected : List.of(64L << 10, 0L)) {
      BackupFileChecks.Round round = checks.begin();
      for (Backup backup : all()) round.check(backup, false);
      assertEquals(expected, round.readBytes());
    }
  }

  @Test
  void shouldFindDamageInAShippedLog() throws IOException {
    open(Kind.DIRECTORY);
    store.take(1, "sm/a");
    backups.logs().write(1, 1, HEAD);
    for (int index = 1; index <= 3; index++) backups.logs().append(1, 1, entry(index), 0);
    Backup backup = backups.find(1);
    BackupFileChecks.Round round = backups.fileChecks().begin();
    assertEquals("", round.check(backup, true));

    store.flip("1/log/1/2-2-6-6-0.log", true);
    assertTrue(round.check(backup, true).contains("2-2-6-6-0.log"));
    store.objects.delete("1/log/1/2-2-6-6-0.log");
    assertTrue(round.check(backup, false).contains("after 1"));
    backups.delete(1, OURS.id());
    assertEquals("", round.check(backup, true));
    assertEquals(List.of(), backups.ids());
  }

  /// After a check, a new backup and a repair, a backup is damaged only if no other one has the
  /// file.
  @ParameterizedTest
  @EnumSource(Kind.class)
  @Tag("slow")
  void shouldRepairEveryFileThatHasAnIntactCopy(Kind kind) throws IOException {
    long seed = Seeds.first();
    String repeat = "repeat with -Dseed=" + seed;
    var random = new SplittableRandom(seed);
    open(kind);
    BackupFileChecks checks = backups.fileChecks();
    var lost = new HashSet<Long>();
    for (long id = 1; id < 12; id += 2) {
      // given
      store.take(id, "sm/a", "sm/b", "sm/own-" + id);
      long victim = 1 + random.nextLong(id);
      String file = List.of("sm/a", "sm/b", "sm/own-" + victim).get(random.nextInt(3));
      String name = store.located(victim, file);
      if (file.contains("own") && !lost.add(victim)) name = store.located(victim, "sm/a");
      switch (random.nextInt(3)) {
        case 0 -> store.objects.delete(name);
        case 1 -> store.overwrite(name, new byte[1], false);
        default -> store.flip(name, random.nextBoolean());
      }

      // when
      for (Backup backup : all()) checks.begin().check(backup, true);
      assertTrue(backups.find(victim).isDamaged(), repeat);
      store.take(id + 1, "sm/a", "sm/b", "sm/own-" + (id + 1));
      checks.begin().repair(all());

      // then
      for (Backup backup : all()) {
        int damages = lost.contains(backup.id()) ? 1 : 0;
        assertEquals(damages, backups.partition(backup.id(), 1).damages().size(), repeat);
        assertEquals(damages == 0, backup.isComplete(), repeat);
      }
    }
  }
}
