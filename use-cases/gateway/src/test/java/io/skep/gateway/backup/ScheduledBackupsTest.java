package io.skep.gateway.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer.BackupMarked;
import io.skep.domain.engine.Answer.ClusterIdentified;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.backup.BackupCommand.IdentifyCluster;
import io.skep.domain.engine.admin.backup.BackupCommand.MarkBackup;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.gateway.commands.CommandGatewayFixture;
import io.skep.gateway.commands.TopologyWatch;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.backup.BackupListing.ClusterNote;
import io.skep.port.out.backup.BackupStore.Progress;
import io.skep.port.out.backup.ShippedLogs;
import io.skep.threads.status.ShippingLags;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduledBackupsTest {
  private static final long MINUTE_MS = 60_000;
  private static final long SOME_YEAR_MS = 1_700_000_000_000L;
  private static final String HOURLY = "R/PT1H";

  private final CommandGatewayFixture fixture = new CommandGatewayFixture();
  private final FakeBackupStore store = new FakeBackupStore(fixture.time);
  private final FakeMembership membership = FakeMembership.withLeaders(2, 1);
  private final List<String> errors = new ArrayList<>();

  /// The last backup that the partition has marked.
  private long marked;

  private final OperatorLog log =
      new OperatorLog() {
        @Override
        public void info(String message) {}

        @Override
        public void warn(String message) {}

        @Override
        public void error(String message, Throwable cause) {
          errors.add(message);
        }
      };

  /// Has no head and no file.
  private static final ShippedLogs NO_LOGS =
      (ShippedLogs)
          Proxy.newProxyInstance(
              ShippedLogs.class.getClassLoader(),
              new Class<?>[] {ShippedLogs.class},
              (_, method, _) -> method.getName().equals("files") ? List.of() : null);

  /// `null` during an upgrade.
  private ClusterIdentity identity = new ClusterIdentity("first", "", "first", 0, 0, 0);

  private boolean countsApart;
  private Duration shipping;
  private BackupsUseCase backups;

  private ScheduledBackupsUseCase schedule(int nodeId, String cycle, int keep, Duration window) {
    fixture.gateway(membership);
    if (fixture.time.nowMs() < SOME_YEAR_MS) fixture.time.setClock(SOME_YEAR_MS);
    fixture.brokers.onSend =
        () -> {
          if (fixture.brokers.last().command() instanceof IdentifyCluster) {
            fixture
                .brokers
                .last()
                .answer(
                    identity == null
                        ? Rejection.untilUpgraded("a test")
                        : new ClusterIdentified(identity));
            return;
          }
          long id = ((MarkBackup) fixture.brokers.last().command()).backupId();
          boolean isNew = id > marked;
          marked = Math.max(id, marked);
          fixture.brokers.last().answer(new BackupMarked(marked, isNew));
        };
    var watch = new TopologyWatch(membership, fixture.time);
    var partitions = fixture.broadcast(membership, watch);
    var own = new OwnCluster(partitions, membership, store, NO_LOGS);
    var plan = new BackupPlan(nodeId, cycle, keep, window, shipping, Duration.ZERO, countsApart);
    var ownership =
        new StoreOwnership(
            plan, new FakeLeases(), own, membership, fixture.time, fixture.time, log);
    backups =
        new BackupsUseCase(
            partitions, membership, store, NO_LOGS, own, ownership, fixture.time, fixture.time);
    return new ScheduledBackupsUseCase(
        plan,
        store,
        NO_LOGS,
        backups,
        own,
        new OtherClusters(store, NO_LOGS, own, fixture.time, log),
        new BackupChecks(plan, store, null, backups, fixture.time, fixture.time, log),
        membership,
        fixture.time,
        fixture.time,
        log,
        new ShippingLags());
  }

  /// Looks each minute; what has begun has ended by the next time.
  private void run(ScheduledBackupsUseCase schedule, int minutes, Progress progress)
      throws IOException {
    for (int i = 0; i < minutes; i++) {
      int before = store.isBroken ? 0 : store.ids().size();
      schedule.look();
      if (!store.isBroken && store.ids().size() > before) store.end(progress);
      fixture.time.pass(MINUTE_MS);
    }
  }

  @ParameterizedTest
  @CsvSource({"0", "1000"})
  void shouldNotOvertakeABackupThatAnotherBrokerHasJustBegun(long laterMs) throws Exception {
    // given
    schedule(0, HOURLY, 0, null);
    long other = fixture.time.nowMs() / 1_000;
    store.begin(other, 1, null, identity, true);
    fixture.time.pass(laterMs);

    // when
    long scheduled = backups.takeScheduled();

    // then
    assertEquals(0, scheduled);
    assertEquals(List.of(other), store.ids());
  }

  @Test
  void shouldWithdrawABackupIfAnotherBrokerBeginsOneAtTheSameMoment() throws Exception {
    // given: the other broker has listed the store before this one wrote to it
    schedule(0, HOURLY, 0, null);
    long other = fixture.time.nowMs() / 1_000 + 1;
    store.beforeBegin = () -> store.begin(other, 1, null, identity, true);

    // when
    long scheduled = backups.takeScheduled();

    // then
    assertEquals(0, scheduled);
    assertEquals(List.of(other), store.ids());
    assertEquals(0, marked);
  }

  @ParameterizedTest
  @CsvSource({"'', second, 0", "first, first, 1700000000"})
  void shouldNeitherDeleteNorCountTheBackupsOfAnotherCluster(
      String parent, String lineage, long restoredFrom) throws Exception {
    // given
    run(schedule(0, HOURLY, 0, null), 121, Progress.COMPLETED);
    List<Long> theirs = store.ids();
    identity =
        new ClusterIdentity("second", parent, lineage, restoredFrom, fixture.time.nowMs(), 0);
    var schedule = schedule(0, HOURLY, 1, Duration.ofMinutes(1));

    // when
    run(schedule, 1, Progress.COMPLETED);

    // then
    assertEquals(4, store.ids().size());

    // when
    run(schedule, 200, Progress.COMPLETED);

    // then
    assertEquals(theirs, store.ids().subList(0, 3));
    assertEquals(4, store.ids().size());
    assertEquals(0, schedule.deletedByMs(fixture.time.nowMs()));
    assertEquals(parent.isEmpty() ? 1 : 0, schedule.foreignClusters());
    assertEquals(
        parent.isEmpty(), schedule.problem().contains("another cluster: first"), schedule::problem);
  }

  @Test
  void shouldKeepTheBackupsFromBeforeACopyWhileTheCopyHasBackups() throws Exception {
    // given
    run(schedule(0, HOURLY, 0, null), 61, Progress.COMPLETED);
    List<Long> shared = store.ids();
    long ofCopy = marked + 1;
    store.begin(ofCopy, 1, null, new ClusterIdentity("copy", "first", "first", 0, 0, marked), true);
    store.end(Progress.COMPLETED);
    var schedule = schedule(0, HOURLY, 1, null);

    // when
    run(schedule, 200, Progress.COMPLETED);

    // then
    assertEquals(shared, store.ids().subList(0, 2));
    assertEquals(4, store.ids().size());
    assertEquals(1, schedule.foreignClusters());

    // when
    store.delete(ofCopy, "copy");
    run(schedule, 65, Progress.COMPLETED);

    // then
    assertEquals(1, store.ids().size());
  }

  @Test
  void shouldAcceptALowIdAfterAnotherClusterHasUsedAHighOne() throws Exception {
    // given
    store.begin(900, 1, null, new ClusterIdentity("copy", "", "copy", 0, 0, 0), true);
    schedule(0, "", 0, null);

    // when
    backups.take(7).toCompletableFuture().join();

    // then
    assertEquals(List.of(7L, 900L), store.ids());
    var refusal =
        assertThrows(
            CompletionException.class, () -> backups.take(900).toCompletableFuture().join());
    assertTrue(refusal.getMessage().contains("another cluster"), refusal::getMessage);
  }

  @Test
  void shouldExpireOnlyThoseUnnamedBackupsThatItTookItself() throws Exception {
    // given: before the upgrade, this cluster started empty on the store of a lost one
    identity = null;
    run(schedule(0, HOURLY, 0, null), 121, Progress.COMPLETED);
    List<Long> theirs = store.ids();
    store.position = 0;
    var schedule = schedule(0, HOURLY, 1, null);
    run(schedule, 120, Progress.COMPLETED);
    assertEquals(5, store.ids().size());

    // when
    identity = new ClusterIdentity("upgraded", "", "upgraded", 0, fixture.time.nowMs(), marked);
    run(schedule, 600, Progress.COMPLETED);
    run(schedule(0, HOURLY, 1, null), 65, Progress.COMPLETED);

    // then
    assertEquals(theirs, store.ids().subList(0, 3));
    assertEquals(4, store.ids().size());
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 5"})
  void shouldTakeOverTheBackupsBeforeADeletedOneIfItsNextBackupContinuesThem(
      boolean areOwn, int left) throws Exception {
    // given: three backups, and a fourth that release 0.4 has deleted without a record
    identity = null;
    run(schedule(0, HOURLY, 0, null), 121, Progress.COMPLETED);
    if (!areOwn) store.position = 0;
    run(schedule(0, HOURLY, 0, null), 60, Progress.COMPLETED);
    store.loseLast();
    assertEquals(3, store.ids().size());

    // when
    identity = new ClusterIdentity("upgraded", "", "upgraded", 0, fixture.time.nowMs(), marked);
    run(schedule(0, "", 1, null), 2, Progress.COMPLETED);

    // then
    assertEquals(3, store.ids().size());

    // when
    var schedule = schedule(0, HOURLY, 1, null);
    run(schedule, 290, Progress.COMPLETED);

    // then: another cluster's stay, with the first own backup that shows the difference
    assertEquals(left, store.ids().size());
    assertEquals(areOwn ? 0 : 1, schedule.foreignClusters());
  }

  @Test
  void shouldNotTakeOverTheUnnamedBackupsThatItsOriginalHasTakenOver() throws Exception {
    // given: the data directories were copied before both clusters were upgraded
    identity = null;
    run(schedule(0, HOURLY, 0, null), 121, Progress.COMPLETED);
    List<Long> theirs = store.ids();
    var original = new ClusterIdentity("original", "", "original", 0, 0, marked);
    store.write(new ClusterNote(original, theirs, List.of()));

    // when
    identity = new ClusterIdentity("copy", "", "copy", 0, fixture.time.nowMs(), marked);
    run(schedule(0, HOURLY, 1, null), 200, Progress.COMPLETED);

    // then
    assertTrue(store.ids().containsAll(theirs));
  }

  @Test
  void shouldKeepTheBackupsFromBeforeAPartitionLostItsData() throws Exception {
    // given
    var schedule = schedule(0, HOURLY, 2, null);
    run(schedule, 125, Progress.COMPLETED);
    List<Long> before = store.ids();

    // when
    store.position = 0;
    run(schedule, 300, Progress.COMPLETED);

    // then
    assertTrue(store.ids().containsAll(before), () -> before + " are not all there");
    assertEquals(1, schedule.foreignClusters());
  }

  @Test
  void shouldApplyTheRetentionAsSoonAsARequestedBackupIsComplete() throws Exception {
    // given
    var schedule = schedule(0, HOURLY, 1, null);
    run(schedule, 5, Progress.COMPLETED);
    long requested = backups.takeNext().toCompletableFuture().join();
    schedule.look();

    // when
    store.end(Progress.COMPLETED);
    schedule.look();

    // then
    assertEquals(List.of(requested), store.ids());
  }

  @Test
  void shouldNotLetItsOwnScheduleDisplaceRequestedBackups() throws Exception {
    // given
    countsApart = true;
    var schedule = schedule(0, HOURLY, 2, null);
    long requested = backups.takeNext().toCompletableFuture().join();
    store.end(Progress.COMPLETED);

    // when
    run(schedule, 400, Progress.COMPLETED);

    // then
    assertEquals(requested, store.ids().getFirst());
    assertEquals(3, store.ids().size());
  }

  @Test
  void shouldTakeABackupWhenTheLastIsOldEnoughEvenAfterALeaderChange() throws Exception {
    // given
    var schedule = schedule(0, HOURLY, 0, null);

    // when
    run(schedule, 121, Progress.COMPLETED);

    // then
    assertEquals(3, store.ids().size());

    // when: another broker leads
    membership.lead(1, 1);
    var next = schedule(1, HOURLY, 0, null);
    run(schedule, 30, Progress.COMPLETED);
    run(next, 20, Progress.COMPLETED);

    // then
    assertEquals(3, store.ids().size());

    // when
    run(next, 20, Progress.COMPLETED);

    // then
    assertEquals(4, store.ids().size());
    assertEquals(List.of(), errors);
  }

  @ParameterizedTest
  @CsvSource({"3,", "0,PT5H", "2,PT5H", "9,PT2H"})
  void shouldHaveDeletedABackupByTheTimeThatItNames(int keep, Duration window) throws Exception {
    // given
    var schedule = schedule(0, HOURLY, keep, window);
    run(schedule, 1, Progress.COMPLETED);
    long first = store.ids().iterator().next();
    long namedMs = schedule.deletedByMs(fixture.time.nowMs());

    // when
    while (store.ids().contains(first) && fixture.time.nowMs() <= namedMs)
      run(schedule, 1, Progress.COMPLETED);

    // then
    assertFalse(store.ids().contains(first));
    assertTrue(namedMs - fixture.time.nowMs() <= 120 * MINUTE_MS, "and not long before");
    assertEquals(0, schedule(0, HOURLY, 0, null).deletedByMs(SOME_YEAR_MS));
  }

  @Test
  void shouldNotBeginOneWhileAnotherIsUnderWay() throws Exception {
    // given
    var schedule = schedule(0, "R/PT10S", 0, null);
    schedule.look();

    // when
    fixture.time.pass(MINUTE_MS / 2);
    schedule.look();

    // then
    assertEquals(1, store.ids().size());
  }

  @Test
  void shouldTryAgainAfterAFailureAndSaySo() throws Exception {
    // given
    var schedule = schedule(0, HOURLY, 0, null);

    // when
    run(schedule, 5, Progress.FAILED);

    // then
    assertEquals(1, store.ids().size());
    assertTrue(schedule.problem().contains("no room"), schedule.problem());
    assertEquals(1, schedule.failures());
    assertEquals(1, errors.size());

    // when
    run(schedule, 10, Progress.COMPLETED);

    // then
    assertEquals(2, store.ids().size());
    assertEquals("", schedule.problem());
  }

  @Test
  void shouldSayThatTheStoreIsBroken() throws Exception {
    // given
    var schedule = schedule(0, HOURLY, 0, null);
    store.isBroken = true;

    // when
    run(schedule, 5, Progress.COMPLETED);

    // then
    assertTrue(schedule.problem().contains("the disk is gone"), schedule.problem());
    assertEquals(1, schedule.failures());

    // when
    store.isBroken = false;
    run(schedule, 10, Progress.COMPLETED);

    // then
    assertEquals("", schedule.problem());
    assertEquals(1, store.ids().size());
  }

  @Test
  void shouldKeepTheNewestThatCanBeRestored() throws Exception {
    // given
    var schedule = schedule(0, HOURLY, 2, null);
    run(schedule, 1, Progress.FAILED);
    run(schedule, 181, Progress.COMPLETED);
    List<Long> good = store.ids();
    assertEquals(2, good.size());

    // when
    run(schedule, 65, Progress.FAILED);

    // then: nothing but failures would push out what is good
    assertTrue(store.ids().containsAll(good), () -> good + " are not all there");
  }

  @Test
  void shouldDeleteWhatIsTooOldButTheLast() throws Exception {
    // given
    var schedule = schedule(0, HOURLY, 0, Duration.ofMinutes(90));
    run(schedule, 250, Progress.COMPLETED);
    assertEquals(2, store.ids().size());

    // when: no more are taken
    var other = schedule(0, "", 0, Duration.ofMinutes(90));
    run(other, 600, Progress.COMPLETED);

    // then
    assertEquals(1, store.ids().size());
  }

  @Test
  void shouldContinueAboveManuallyChosenIds() throws Exception {
    // given
    marked = 99_999_999_999_999L;
    var schedule = schedule(0, HOURLY, 0, null);

    // when
    schedule.look();

    // then
    assertEquals(List.of(100_000_000_000_000L), store.ids());
  }

  @Test
  void shouldKeepTakingAndDeletingBackupsWhileOneCannotBeDeleted() throws Exception {
    // given
    run(schedule(0, "R/PT2M", 0, null), 5, Progress.COMPLETED);
    long locked = store.ids().getLast();
    store.locked.add(locked);
    var schedule = schedule(0, "R/PT2M", 1, null);

    // when
    run(schedule, 7, Progress.COMPLETED);

    // then
    assertEquals(List.of(locked, locked + 6 * 60), store.ids());
    assertTrue(schedule.problem().contains("it is locked"), schedule.problem());
    assertEquals(0, schedule.failures());

    // when
    store.locked.clear();
    run(schedule, 2, Progress.COMPLETED);

    // then
    assertEquals(1, store.ids().size());
    assertEquals("", schedule.problem());
  }

  @Test
  void shouldNotCountABackupThatIsDatedInTheFuture() throws Exception {
    // given
    var schedule = schedule(0, HOURLY, 2, null);
    long aheadMs = Duration.ofDays(40).toMillis();
    fixture.time.setClock(aheadMs);
    run(schedule, 2, Progress.COMPLETED);
    long misdated = store.ids().getFirst();
    fixture.time.setClock(-aheadMs);

    // then
    assertEquals(0, backups.lastCompletedMs().toCompletableFuture().join());

    // when
    run(schedule, 65, Progress.COMPLETED);

    // then: it takes the place of none that is kept
    assertEquals(List.of(misdated, misdated + 1, misdated + 2), store.ids());
    assertEquals(
        fixture.time.nowMs() - 5 * MINUTE_MS,
        backups.lastCompletedMs().toCompletableFuture().join());

    // when
    run(schedule, 60, Progress.COMPLETED);

    // then: it goes with the one that was taken after it
    assertEquals(List.of(misdated + 2, misdated + 3), store.ids());
  }

  @Test
  void shouldDeleteByAgeOnlyOnceTheTimeHasSettled() throws Exception {
    // given
    var schedule = schedule(0, HOURLY, 0, Duration.ofDays(1));
    run(schedule, 125, Progress.COMPLETED);
    long aheadMs = Duration.ofDays(40).toMillis();

    // when
    fixture.time.setClock(aheadMs);
    fixture.time.setUnsettled(aheadMs);
    run(schedule, 5, Progress.COMPLETED);

    // then
    assertEquals(4, store.ids().size());

    // when
    fixture.time.setUnsettled(0);
    run(schedule, 2, Progress.COMPLETED);

    // then
    assertEquals(1, store.ids().size());
  }

  @Test
  void shouldKeepTheShippedLogsThatAnySecondOfTheWindowNeeds() throws Exception {
    // given: a complete backup, a failed one after an hour, and then complete ones
    shipping = Duration.ofSeconds(1);
    store.shipsLogs = true;
    var schedule = schedule(0, HOURLY, 0, Duration.ofHours(2));
    run(schedule, 1, Progress.COMPLETED);
    run(schedule, 60, Progress.FAILED);
    List<Long> first = store.ids();
    assertEquals(2, first.size());

    // when: the window begins before the next complete backup
    run(schedule, 125, Progress.COMPLETED);

    // then
    assertEquals(first, store.ids().subList(0, 2));

    // when
    run(schedule, 65, Progress.COMPLETED);

    // then
    assertTrue(store.ids().getFirst() > first.getLast());
  }
}
