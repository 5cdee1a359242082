package io.skep.gateway.backup;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.domain.engine.process.timer.TimerSchedule;
import io.skep.gateway.backup.StoreOwnership.Confirmation;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.in.backup.Backups.BackupReport;
import io.skep.port.in.backup.Backups.State;
import io.skep.port.in.backup.ScheduledBackups;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.ShippedLogs;
import io.skep.threads.status.ShippingLags;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes scheduled backups, applies the retention policy, and watches for other clusters in the
/// store. The broker that leads partition 1 is in charge. It derives what is due from this
/// cluster's backups in the store alone, so a change of leader makes no difference.
@Singleton
final class ScheduledBackupsUseCase implements ScheduledBackups {
  private static final long LOOK_MS = 5_000;

  /// The delay of the first check of the store, which shows whether an empty cluster should have
  /// been restored.
  private static final long FIRST_LOOK_MS = 500;

  /// Only the broker that is in charge has to notice another cluster within seconds.
  private static final int LOOKS_PER_SURVEY = 6;

  /// A failed backup is retried after this time, unless the next one is due earlier.
  private static final long RETRY_MS = 600_000;

  /// How often retention runs, because backups also expire while none is being taken.
  private static final long DELETE_EACH_MS = 3_600_000;

  /// Retention is applied this often while the time of the broker has not settled.
  private static final long UNSETTLED_MS = 60_000;

  private final BackupPlan plan;
  private final BackupStore store;
  private final ShippedLogs logs;
  private final BackupsUseCase backups;
  private final OwnCluster own;
  private final StoreOwnership ownership;
  private final OtherClusters others;
  private final BackupChecks checks;
  private final Membership membership;
  private final TrustedClock clock;
  private final Scheduler scheduler;
  private final OperatorLog log;
  private final ShippingLags shipping;

  private final AtomicLong failures = new AtomicLong();
  private volatile String problem = "";

  /// Why an old backup is still there, empty if none is.
  private volatile String refusedDeletion = "";

  private volatile boolean stopped;

  /// Epoch milliseconds; 0 if the store has to be asked.
  private long dueAtMs;

  private long deleteAtMs;
  private long lookedAtMs;
  private @Nullable ClusterIdentity plannedFor;
  private Set<Long> listedIds = Set.of();

  /// The number of checks since partition 1 first had a leader.
  private long looks;

  /// The id of the backup that is being taken, 0 if none is.
  private long underWay;

  @Inject
  ScheduledBackupsUseCase(
      BackupPlan plan,
      BackupStore store,
      ShippedLogs logs,
      BackupsUseCase backups,
      OwnCluster own,
      OtherClusters others,
      BackupChecks checks,
      Membership membership,
      TrustedClock clock,
      Scheduler scheduler,
      OperatorLog log,
      ShippingLags shipping) {
    this.shipping = shipping;
    this.plan = plan;
    this.store = store;
    this.logs = logs;
    this.backups = backups;
    this.own = own;
    this.ownership = backups.ownership();
    this.others = others;
    this.checks = checks;
    this.membership = membership;
    this.clock = clock;
    this.scheduler = scheduler;
    this.log = log;
  }

  @Override
  public void start() {
    if (store.isOpen()) {
      ownership.start();
      lookLater();
    }
    if (store.isOpen() || plan.shipping() == null) return;
    problem =
        "Expected a backup store for continuous backups, but none is configured: set zeebe.broker.data.backup.store on all brokers";
    log.warn(problem);
  }

  private void lookLater() {
    scheduler.schedule(
        looks == 0 ? FIRST_LOOK_MS : LOOK_MS,
        () -> {
          if (stopped) return;
          // The store may block.
          scheduler.runBlocking(
              "scheduled-backups",
              () -> {
                look();
                if (!stopped) lookLater();
              });
        });
  }

  @Override
  public void stop() {
    stopped = true;
    checks.stop();
    ownership.stop();
  }

  @Override
  public String problem() {
    return Stream.of(
            problem.isEmpty() ? refusedDeletion : problem,
            shipping.problem(),
            checks.problem(),
            others.problem())
        .filter(each -> !each.isEmpty())
        .collect(Collectors.joining("; "));
  }

  @Override
  public long shippingLagMs() {
    return shipping.highestMs();
  }

  @Override
  public int damaged() {
    return checks.damaged();
  }

  @Override
  public int foreignClusters() {
    return others.foreignCount();
  }

  @Override
  public long failures() {
    return failures.get();
  }

  /// Requires a newer backup to be complete, which is assumed to take at most an hour.
  @Override
  public long deletedByMs(long begunMs) {
    if (!store.isOpen() || plan.cycle().isEmpty() || !plan.forgets() || others.haveBackups())
      return 0;
    // Requested backups stay until as many newer ones are requested.
    if (plan.countsAutomaticApart() && plan.window() == null) return 0;
    long goneMs = Long.MAX_VALUE;
    if (plan.window() != null)
      goneMs =
          Math.max(
              after(begunMs),
              (plan.shipping() == null ? begunMs : after(begunMs)) + plan.window().toMillis());
    long newestMs = begunMs;
    for (int newer = 0; newer < plan.keep() && newestMs < goneMs; newer++)
      newestMs = after(newestMs);
    return (plan.keep() > 0 && !plan.countsAutomaticApart() ? Math.min(goneMs, newestMs) : goneMs)
        + DELETE_EACH_MS;
  }

  /// Runs the work that is due. Calls must not overlap.
  void look() {
    lookForOthers();
    if (!isInCharge() || awaitsLease()) {
      dueAtMs = 0;
      deleteAtMs = 0;
      underWay = 0;
      problem = "";
      refusedDeletion = "";
      checks.stop();
      return;
    }
    checks.look(this::ownBackups);
    // The planned times would come too late: the clock was set back, or the backups are another's.
    if (clock.nowMs() < lookedAtMs || !own.is(plannedFor)) {
      plannedFor = own.known();
      dueAtMs = 0;
      deleteAtMs = 0;
    }
    lookedAtMs = clock.nowMs();
    try {
      if (!plan.isEmpty() && (underWay != 0 || clock.nowMs() >= dueAtMs)) goOn();
      if (plan.forgets()) noticeRequestedBackups();
      if (underWay == 0 && clock.nowMs() >= deleteAtMs) deleteOld();
    } catch (IOException | RuntimeException e) {
      String reason = e.getMessage() == null ? e.toString() : e.getMessage();
      if (!plan.isEmpty()) fail("Expected to take and delete backups on schedule, but: " + reason);
      dueAtMs = clock.nowMs() + RETRY_MS;
      deleteAtMs = dueAtMs;
    }
  }

  private boolean awaitsLease() {
    try {
      return ownership.current() == null;
    } catch (IOException _) {
      // The work that is due checks again, and reports the failure.
      return false;
    }
  }

  private List<Backup> ownBackups() throws IOException {
    ownership.await();
    return own.backups();
  }

  private void lookForOthers() {
    if (membership.topology().leaderOf(Routing.DEPLOYMENT_PARTITION) == null) return;
    if (looks++ % LOOKS_PER_SURVEY != 0 && !isInCharge()) return;
    try {
      Confirmation confirmed = ownership.current();
      ClusterIdentity self = confirmed == null ? null : confirmed.identity();
      if (self != null) others.look(self, isInCharge());
    } catch (IOException | RuntimeException _) {
      // Other users of the store report its failure. The next check tries again.
    }
  }

  private boolean isInCharge() {
    Broker leader = membership.topology().leaderOf(Routing.DEPLOYMENT_PARTITION);
    return leader != null && leader.nodeId() == plan.nodeId();
  }

  private void fail(String reason) {
    failures.incrementAndGet();
    problem = reason;
    log.error(reason, null);
  }

  // ---- taking

  private void goOn() throws IOException {
    Backup last = backups.lastOwn(each -> !BackupReports.isFromFuture(each, clock.nowMs()));
    if (last == null) underWay = 0;
    dueAtMs = last == null ? after(0) : dueAfter(last);
    if (underWay == 0 && clock.nowMs() >= dueAtMs) {
      underWay = backups.takeScheduled();
      if (underWay != 0) log.info("Scheduled backup %d started".formatted(underWay));
    }
  }

  /// When the next backup is due. Also records the outcome of the last backup.
  private long dueAfter(Backup last) {
    long begunMs = last.createdAt().toEpochMilli();
    BackupReport report = BackupReports.of(last, clock.nowMs());
    boolean isOwn = last.id() == underWay;
    underWay = report.state() == State.IN_PROGRESS ? last.id() : 0;
    return switch (report.state()) {
      case IN_PROGRESS -> Long.MAX_VALUE;
      case COMPLETED -> {
        problem = "";
        deleteAtMs = 0;
        yield after(begunMs);
      }
      case FAILED, INCOMPLETE, DOES_NOT_EXIST -> {
        if (isOwn)
          fail("Expected backup %d to be complete, but: %s".formatted(last.id(), why(report)));
        yield Math.min(after(begunMs), begunMs + RETRY_MS);
      }
    };
  }

  private static String why(BackupReport report) {
    return report.failure().isEmpty() ? "parts of it are missing" : report.failure();
  }

  /// When the next backup is due if the last one started at this time.
  private long after(long begunMs) {
    return plan.cycle().isEmpty()
        ? Long.MAX_VALUE
        : TimerSchedule.cycle(begunMs, plan.cycle()).firstAtMs();
  }

  // ---- deleting

  /// Applies the retention after a backup that was requested outside the schedule has ended, too.
  private void noticeRequestedBackups() throws IOException {
    if (underWay != 0 || !problem.isEmpty()) return;
    List<Long> ids = store.ids();
    if (listedIds.containsAll(ids)) return;
    Backup last = backups.lastOwn(each -> !BackupReports.isFromFuture(each, clock.nowMs()));
    if (last != null && BackupReports.of(last, clock.nowMs()).state() == State.IN_PROGRESS) return;
    listedIds = Set.copyOf(ids);
    deleteAtMs = 0;
  }

  private void deleteOld() throws IOException {
    long nowMs = clock.nowMs();
    long settledMs = clock.settledMs();
    deleteAtMs = nowMs + (nowMs - settledMs > UNSETTLED_MS ? UNSETTLED_MS : DELETE_EACH_MS);
    own.ask();
    // During an upgrade from a release without identities, no backup is known to be this cluster's.
    ClusterIdentity self = ownership.await();
    if (self == null) {
      deleteAtMs = nowMs + UNSETTLED_MS;
      return;
    }
    own.note(self);
    StoreContents contents = StoreContents.read(store, logs, self);
    others.survey(contents, self);
    StoredCluster mine = requireNonNull(contents.cluster(self.id()));
    String refusal = new BackupRetention(plan, store, log).apply(contents, mine, nowMs, settledMs);
    if (!refusal.isEmpty() && !refusal.equals(refusedDeletion)) log.warn(refusal);
    refusedDeletion = refusal;
  }
}
