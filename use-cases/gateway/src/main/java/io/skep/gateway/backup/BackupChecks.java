package io.skep.gateway.backup;

import io.skep.port.in.backup.BackupPlan;
import io.skep.port.in.backup.Backups.State;
import io.skep.port.out.Clock;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.backup.BackupFileChecks;
import io.skep.port.out.backup.BackupFileChecks.Round;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.BackupStore.Part;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Verifies the cluster's backups in the background, takes a new backup if the newest is damaged,
/// and repairs damaged backups from an intact one. [ScheduledBackupsUseCase] runs it on the broker
/// that leads partition 1.
///
/// Every minute it compares the newest backup with the store's listing. Once per check interval, a
/// round reads that whole backup, compares the older ones, and reads some of them in rotation.
@Singleton
final class BackupChecks {
  private static final long COMPARE_MS = 60_000;

  /// The delay before a leader's first round, and before a failed round or backup is retried.
  private static final long PAUSE_MS = 600_000;

  /// A round reads as many bytes of older backups as of the newest, but at least this many.
  private static final long LEAST_OLDER_BYTES = 1L << 30;

  private final long intervalMs;
  private final BackupStore store;
  private final BackupFileChecks files;
  private final LongSupplier takeBackup;
  private final Clock clock;
  private final Scheduler scheduler;
  private final OperatorLog log;

  private final AtomicBoolean isRunning = new AtomicBoolean();

  /// `null` while this broker is not in charge.
  private volatile @Nullable Watch watch;

  /// Lists the backups that the cluster may write to.
  @FunctionalInterface
  interface OwnBackups {
    List<Backup> list() throws IOException;
  }

  @Inject
  BackupChecks(
      BackupPlan plan,
      BackupStore store,
      BackupFileChecks files,
      BackupsUseCase backups,
      TrustedClock clock,
      Scheduler scheduler,
      OperatorLog log) {
    this(
        plan.checkInterval().toMillis(),
        store,
        files,
        backups::takeScheduled,
        clock,
        scheduler,
        log);
  }

  /// @param takeBackup starts a backup and returns its ID, or returns 0 if one is in progress
  BackupChecks(
      long intervalMs,
      BackupStore store,
      BackupFileChecks files,
      LongSupplier takeBackup,
      Clock clock,
      Scheduler scheduler,
      OperatorLog log) {
    this.intervalMs = intervalMs;
    this.store = store;
    this.files = files;
    this.takeBackup = takeBackup;
    this.clock = clock;
    this.scheduler = scheduler;
    this.log = log;
  }

  /// Starts what is due on another thread. To be called every few seconds while in charge.
  ///
  /// @param ownBackups is called on that thread
  void look(OwnBackups ownBackups) {
    if (intervalMs == 0) return;
    Watch known = watch;
    Watch current = known == null ? new Watch() : known;
    watch = current;
    if (elapsedMs() < current.lookAtMs || !isRunning.compareAndSet(false, true)) return;
    scheduler.runBlocking(
        "backup-checks",
        () -> {
          try {
            current.look(ownBackups);
          } finally {
            isRunning.set(false);
          }
        });
  }

  /// This broker is no longer in charge. A check that is running ends after the current backup.
  void stop() {
    Watch ended = watch;
    watch = null;
    if (ended != null) ended.isStopped = true;
  }

  /// What is damaged, or why nothing can be checked; empty if nothing is wrong.
  String problem() {
    Watch current = watch;
    if (current == null) return "";
    NavigableMap<Long, String> damages = current.reported;
    if (damages.isEmpty()) return current.failure;
    return "%s damaged: %s. Delete a backup that is not repaired once you no longer need it"
        .formatted(
            damages.size() == 1
                ? "backup %d is".formatted(damages.lastKey())
                : "backup %d and %d older ones are"
                    .formatted(damages.lastKey(), damages.size() - 1),
            damages.lastEntry().getValue());
  }

  /// How many backups are known to be damaged.
  int damaged() {
    Watch current = watch;
    return current == null ? 0 : current.reported.size();
  }

  /// Monotonic milliseconds.
  private long elapsedMs() {
    return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime());
  }

  private static String reason(Exception e) {
    return e.getMessage() == null ? e.toString() : e.getMessage();
  }

  /// The checks during one leadership. One thread at a time runs them, and any may read the
  /// results.
  private final class Watch {
    private final TreeMap<Long, Backup> own = new TreeMap<>();

    /// Damage that the store does not record: of shipped logs, and of parts that are gone.
    private final Map<Long, String> unrecorded = new HashMap<>();

    private List<Long> listedIds = List.of();
    private long roundAtMs = elapsedMs() + Math.min(intervalMs, PAUSE_MS);

    /// The next round continues with the backup before this ID.
    private long readDownToId = Long.MAX_VALUE;

    private boolean hasTaken;
    private long replacedId;
    private long replaceAtMs;

    /// The state after the last repair.
    private Set<Long> unrepairedIds = Set.of();

    private long repairedFromId;

    private volatile long lookAtMs = elapsedMs();
    private volatile NavigableMap<Long, String> reported = new TreeMap<>();
    private volatile String failure = "";
    private volatile boolean isStopped;

    void look(OwnBackups ownBackups) {
      hasTaken = false;
      boolean isRound = elapsedMs() >= roundAtMs;
      if (isRound) roundAtMs = elapsedMs() + Math.min(intervalMs, PAUSE_MS);
      long pauseMs = Math.min(intervalMs, COMPARE_MS);
      try {
        check(ownBackups, isRound);
        failure = "";
        // The repair follows as soon as the new backup is complete.
        if (hasTaken || (!reported.isEmpty() && isInProgress())) pauseMs = 0;
      } catch (IOException | RuntimeException e) {
        String message = "Expected to check the backups, but: " + reason(e);
        if (failure.isEmpty()) log.warn(message);
        failure = message;
      }
      lookAtMs = elapsedMs() + pauseMs;
    }

    private void check(OwnBackups ownBackups, boolean isRound) throws IOException {
      List<Long> ids = store.ids();
      boolean isChanged = isRound || !ids.equals(listedIds);
      List<Backup> before = newest();
      for (Backup backup : before) isChanged |= refresh(backup);
      if (isChanged) load(ownBackups);
      listedIds = ids;
      Round round = files.begin();
      List<Backup> newest = newest();
      for (Backup backup : newest) check(round, backup, isRound);
      // Check them once more, for damage from before the newer backup was complete.
      for (Backup backup : before)
        if (own.containsKey(backup.id()) && backup.id() < newest.getFirst().id())
          check(round, backup, false);
      react(round, ownBackups);
      if (!isRound) return;
      if (!newest.isEmpty()) checkOlder(round, newest.getFirst().id());
      roundAtMs = elapsedMs() + intervalMs;
      // A repair that has failed before may succeed now.
      unrepairedIds = Set.of();
      react(round, ownBackups);
    }

    /// The newest complete backup and those after it, whose logs continue its log.
    private List<Backup> newest() {
      for (Backup backup : own.descendingMap().values())
        if (backup.isComplete()) return List.copyOf(own.tailMap(backup.id()).values());
      return own.isEmpty() ? List.of() : List.of(own.lastEntry().getValue());
    }

    private void load(OwnBackups ownBackups) throws IOException {
      var all = new ArrayList<>(ownBackups.list());
      // Read these last, because a deletion that began during the listing looks like damage.
      Map<Long, Set<String>> deletions = store.deletions();
      all.removeIf(backup -> backup.isDeleted(deletions));
      for (Backup backup : all) update(backup);
      own.keySet().retainAll(Set.copyOf(all.stream().map(Backup::id).toList()));
      unrecorded.keySet().retainAll(own.keySet());
    }

    private void update(Backup now) {
      Backup before = own.put(now.id(), now);
      if (before != null && before.isComplete() && !now.isComplete() && !now.isDamaged())
        unrecorded.put(now.id(), "a partition of it is missing in the store");
    }

    /// @return whether the backup's state has changed
    private boolean refresh(Backup before) throws IOException {
      Backup now = store.find(before.id());
      // Leave it to the next listing to decide whether the ID still belongs to this cluster.
      if (now == null || !now.createdAt().equals(before.createdAt())) {
        if (now == null || now.damage().isEmpty()) own.remove(before.id());
        listedIds = List.of();
        return true;
      }
      update(now);
      return now.isComplete() != before.isComplete() || now.isDamaged() != before.isDamaged();
    }

    private void check(Round round, Backup backup, boolean readsAll) throws IOException {
      if (isStopped) return;
      String logDamage = round.check(backup, readsAll);
      if (!logDamage.isEmpty()) unrecorded.put(backup.id(), logDamage);
      else if (readsAll && backup.isComplete()) unrecorded.remove(backup.id());
      refresh(backup);
    }

    private void checkOlder(Round round, long newestId) {
      long limit = round.readBytes() + Math.max(LEAST_OLDER_BYTES, round.readBytes());
      NavigableMap<Long, Backup> older = own.headMap(newestId, false).descendingMap();
      var inTurn = new ArrayList<Backup>();
      for (Backup backup : older.values()) if (backup.id() < readDownToId) inTurn.add(backup);
      for (Backup backup : older.values()) if (backup.id() >= readDownToId) inTurn.add(backup);
      for (Backup backup : inTurn) {
        boolean readsAll = round.readBytes() < limit;
        if (readsAll) readDownToId = backup.id();
        try {
          check(round, backup, readsAll);
        } catch (IOException e) {
          // The backup may be archived, which must not stop the checks of the others.
          log.warn("Could not check backup %d: %s".formatted(backup.id(), reason(e)));
        }
      }
    }

    private void react(Round round, OwnBackups ownBackups) throws IOException {
      if (isStopped) return;
      // Reload first, because new damage may really be a deletion.
      if (own.values().stream()
          .anyMatch(it -> !damage(it).isEmpty() && !reported.containsKey(it.id())))
        load(ownBackups);
      report();
      if (reported.isEmpty()) {
        unrepairedIds = Set.of();
        return;
      }
      replaceNewest();
      if (reported.keySet().equals(unrepairedIds) && newestIntactId() == repairedFromId) return;
      try {
        round.repair(List.copyOf(own.descendingMap().values()));
      } catch (IOException e) {
        log.warn("Could not repair the damaged backups: " + reason(e));
      }
      long intactId = newestIntactId();
      load(ownBackups);
      report();
      unrepairedIds = reported.keySet();
      repairedFromId = intactId;
      replaceNewest();
    }

    private void replaceNewest() {
      if (isStopped
          || reported.isEmpty()
          || reported.lastKey() < newestIntactId()
          || isInProgress()) return;
      long damagedId = reported.lastKey();
      if (damagedId == replacedId && elapsedMs() < replaceAtMs) return;
      long backupId = takeBackup.getAsLong();
      hasTaken = true;
      replacedId = damagedId;
      replaceAtMs = elapsedMs() + PAUSE_MS;
      if (backupId != 0)
        log.info("Backup %d started, because backup %d is damaged".formatted(backupId, damagedId));
    }

    private boolean isInProgress() {
      if (own.isEmpty()) return false;
      Backup last = own.lastEntry().getValue();
      return !last.isDamaged()
          && BackupReports.of(last, clock.nowMs()).state() == State.IN_PROGRESS;
    }

    private long newestIntactId() {
      for (Backup backup : own.descendingMap().values())
        if (backup.isComplete() && !unrecorded.containsKey(backup.id())) return backup.id();
      return 0;
    }

    private void report() {
      var damages = new TreeMap<Long, String>();
      for (Backup backup : own.values()) {
        String damage = damage(backup);
        if (!damage.isEmpty()) damages.put(backup.id(), damage);
        if (!damage.isEmpty() && !reported.containsKey(backup.id()))
          log.error("Backup %d is damaged: %s".formatted(backup.id(), damage), null);
        if (damage.isEmpty() && reported.containsKey(backup.id()))
          log.info("Backup %d is intact again".formatted(backup.id()));
      }
      reported = damages;
    }

    private String damage(Backup backup) {
      if (!backup.damage().isEmpty()) return backup.damage();
      for (Part part : backup.parts())
        if (part.progress() == BackupStore.Progress.FAILED && part.bytes() > 0)
          return part.failure();
      return unrecorded.getOrDefault(backup.id(), "");
    }
  }
}
