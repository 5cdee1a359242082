package io.skep.gateway.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;
import io.skep.port.out.SimulatedTime;
import io.skep.port.out.backup.BackupFileChecks;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.BackupStore.Part;
import io.skep.port.out.backup.BackupStore.Progress;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BackupChecksTest {
  private static final long HOUR_MS = 3_600_000;
  private static final long BACKUP_BYTES = 10L << 30;

  private final SimulatedTime time = new SimulatedTime();
  private final TreeMap<Long, Backup> backups = new TreeMap<>();
  private final Map<Long, String> deletions = new HashMap<>();
  private final Set<Long> foreign = new HashSet<>();

  /// The backups with damage that only reading finds, and that a newer backup can repair.
  private final Set<Long> decayed = new HashSet<>();

  private final Set<Long> brokenLogs = new HashSet<>();
  private final List<Long> read = new ArrayList<>();
  private final Set<Long> touched = new HashSet<>();
  private final List<Long> taken = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private final ArrayDeque<Runnable> threads = new ArrayDeque<>();
  private Runnable duringCheck = () -> {};
  private boolean isStoreAway;
  private int listings;
  private BackupChecks checks = checks(HOUR_MS);

  private BackupChecks checks(long intervalMs) {
    return new BackupChecks(
        intervalMs,
        port(BackupStore.class, this::storeCall),
        FakeRound::new,
        this::take,
        time,
        port(Scheduler.class, (_, arguments) -> threads.add((Runnable) arguments[1])),
        port(
            OperatorLog.class,
            (method, arguments) -> method.equals("error") && errors.add((String) arguments[0])));
  }

  private interface Calls {
    Object call(String method, Object[] arguments) throws IOException;
  }

  private static <T> T port(Class<T> type, Calls calls) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> calls.call(method.getName(), arguments)));
  }

  private Object storeCall(String method, Object[] arguments) throws IOException {
    if (isStoreAway) throw new IOException("the store is away");
    return switch (method) {
      case "ids" -> List.copyOf(backups.keySet());
      case "find" -> backups.get((Long) arguments[0]);
      case "deletions" -> deletions;
      default -> throw new AssertionError(method);
    };
  }

  private final class FakeRound implements BackupFileChecks.Round {
    private long bytes;

    @Override
    public String check(Backup backup, boolean readsAll) {
      duringCheck.run();
      touched.add(backup.id());
      if (readsAll) {
        read.add(backup.id());
        bytes += BACKUP_BYTES;
        if (decayed.contains(backup.id())) put(backup.id(), Progress.FAILED, BACKUP_BYTES, "");
      }
      return brokenLogs.contains(backup.id()) ? "a log file is missing" : "";
    }

    @Override
    public void repair(List<Backup> all) {
      all.forEach(backup -> touched.add(backup.id()));
      if (!all.getFirst().isComplete()) return;
      for (long id : decayed) put(id, Progress.COMPLETED, BACKUP_BYTES, "");
      decayed.clear();
    }

    @Override
    public long readBytes() {
      return bytes;
    }
  }

  private void put(long id, Progress progress, long bytes, String damage) {
    Instant at =
        backups.containsKey(id) ? backups.get(id).createdAt() : Instant.ofEpochMilli(time.nowMs());
    var part = new Part(1, progress, "a bad segment", "", 9, bytes, 0, 0, "1", at, at);
    backups.put(id, new Backup(id, 1, at, List.of(part), true, true, null, null, damage));
  }

  private void complete(long... ids) {
    for (long id : ids) put(id, Progress.COMPLETED, BACKUP_BYTES, "");
  }

  private long take() {
    taken.add(backups.lastKey() + 1);
    put(taken.getLast(), Progress.IN_PROGRESS, 0, "");
    return taken.getLast();
  }

  private List<Backup> own() {
    listings++;
    return backups.values().stream().filter(backup -> !foreign.contains(backup.id())).toList();
  }

  private void run(long ms) {
    for (long passed = 0; passed < ms; passed += 5_000) {
      checks.look(this::own);
      while (!threads.isEmpty()) threads.remove().run();
      time.pass(5_000);
    }
  }

  @Test
  void shouldTakeABackupAtOnceAndRepairFromIt() {
    // given
    complete(1, 2, 3);
    foreign.add(2L);
    decayed.addAll(List.of(1L, 3L));

    // when
    run(HOUR_MS);

    // then
    assertEquals(List.of(4L), taken);
    assertEquals(2, checks.damaged());
    assertEquals(2, errors.size());
    assertTrue(checks.problem().matches("backup 3 .*a bad segment.*"), checks.problem());

    // when
    complete(4);
    run(5_000);

    // then
    assertEquals("", checks.problem());
    assertEquals(0, checks.damaged());
    assertEquals(Set.of(1L, 3L, 4L), touched);
  }

  @Test
  void shouldRepairAnOlderBackupWithoutANewOne() {
    complete(1, 2);
    decayed.add(1L);

    run(HOUR_MS);

    assertEquals(1, errors.size());
    assertEquals("", checks.problem());
    assertEquals(List.of(), taken);
  }

  @Test
  void shouldReportWhatCannotBeRepairedUntilItIsDeleted() {
    // given
    complete(1);
    run(60_000);

    // when
    brokenLogs.add(1L);
    run(60_000);
    complete(2);
    run(3 * HOUR_MS);

    // then
    assertEquals(List.of(2L), taken);
    assertEquals(1, errors.size());
    assertTrue(checks.problem().contains("a log file is missing"), checks.problem());
    backups.remove(1L);
    run(60_000);
    assertEquals("", checks.problem());
  }

  @Test
  void shouldCompareABackupOnceMoreWhenTheNextIsComplete() {
    complete(1);
    run(60_000);

    brokenLogs.add(1L);
    complete(2);
    run(60_000);

    assertEquals(1, checks.damaged());
  }

  @Test
  void shouldPauseBetweenBackupsThatFail() {
    put(1, Progress.COMPLETED, BACKUP_BYTES, "backup.json is damaged");

    for (int minute = 0; minute < 25; minute++) {
      run(60_000);
      put(taken.getLast(), Progress.FAILED, 0, "");
    }

    assertEquals(3, taken.size());
  }

  @Test
  void shouldReadTheNewestAndOneOlderBackupInEachRound() {
    for (long id = 1; id <= 168; id++) complete(id);

    run(3 * HOUR_MS);

    assertEquals(List.of(168L, 167L, 168L, 166L, 168L, 165L), read);
    assertEquals(168, touched.size());
    assertEquals(4, listings);
  }

  @Test
  void shouldNotTakeADeletionForDamage() {
    complete(1, 2);
    duringCheck =
        () -> {
          deletions.put(2L, "");
          put(2, Progress.COMPLETED, BACKUP_BYTES, "backup.json is missing");
        };

    run(HOUR_MS);

    assertEquals(List.of(), errors);
    assertEquals(List.of(), taken);
  }

  @Test
  void shouldNotTakeAFailureOfTheStoreForDamage() {
    complete(1);
    isStoreAway = true;
    run(HOUR_MS);
    assertTrue(checks.problem().contains("the store is away"), checks.problem());
    assertEquals(0, checks.damaged());

    isStoreAway = false;
    run(HOUR_MS);
    assertEquals("", checks.problem());
    assertEquals(List.of(1L), read);
  }

  @Test
  void shouldRunOneCheckAtATimeAndNoneOnceStopped() {
    put(1, Progress.COMPLETED, BACKUP_BYTES, "backup.json is damaged");
    checks.look(this::own);
    checks.look(this::own);
    assertEquals(1, threads.size());

    checks.stop();
    threads.remove().run();

    assertEquals(Set.of(), touched);
    assertEquals(List.of(), taken);
  }

  @Test
  void shouldDoNothingIfDisabled() {
    checks = checks(0);
    complete(1);

    run(HOUR_MS);

    assertEquals(0, listings);
  }
}
