package io.skep.gateway.admin;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.process.timer.TimerSchedule;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.in.backup.Backups.BackupReport;
import io.skep.port.in.backup.Backups.State;
import io.skep.port.in.backup.ScheduledBackups;
import io.skep.port.in.backup.ShippingLags;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.BackupStore.Backup;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes scheduled backups. What is due follows from the backups in the store alone, so that it
/// makes no difference who leads and since when.
@Singleton
final class ScheduledBackupsUseCase implements ScheduledBackups {
  private static final long LOOK_MS = 5_000;

  /// After so long one that failed is taken again, if the next one is not due earlier.
  private static final long RETRY_MS = 600_000;

  /// Backups may also get too old where none is taken.
  private static final long DELETE_EACH_MS = 3_600_000;

  /// Retention is applied this often while the time of the broker has not settled.
  private static final long UNSETTLED_MS = 60_000;

  private final BackupPlan plan;
  private final BackupStore store;
  private final BackupsUseCase backups;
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

  /// The id of the backup that is being taken, 0 if none is.
  private long underWay;

  @Inject
  ScheduledBackupsUseCase(
      BackupPlan plan,
      BackupStore store,
      BackupsUseCase backups,
      Membership membership,
      TrustedClock clock,
      Scheduler scheduler,
      OperatorLog log,
      ShippingLags shipping) {
    this.shipping = shipping;
    this.plan = plan;
    this.store = store;
    this.backups = backups;
    this.membership = membership;
    this.clock = clock;
    this.scheduler = scheduler;
    this.log = log;
  }

  @Override
  public void start() {
    if (store.isOpen() && !plan.isEmpty()) lookLater();
    if (store.isOpen() || plan.shipping() == null) return;
    problem =
        "Expected a backup store for continuous backups, but none is configured: set zeebe.broker.data.backup.store on all brokers";
    log.warn(problem);
  }

  private void lookLater() {
    scheduler.schedule(
        LOOK_MS,
        () -> {
          if (stopped) return;
          // The store may take its time.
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
  }

  @Override
  public String problem() {
    return Stream.of(problem.isEmpty() ? refusedDeletion : problem, shipping.problem())
        .filter(each -> !each.isEmpty())
        .collect(Collectors.joining("; "));
  }

  @Override
  public long shippingLagMs() {
    return shipping.highestMs();
  }

  @Override
  public long failures() {
    return failures.get();
  }

  /// A newer backup has to be complete, which is taken to be so within an hour of its beginning.
  @Override
  public long deletedByMs(long begunMs) {
    if (!store.isOpen() || plan.cycle().isEmpty() || !plan.forgets()) return 0;
    long goneMs = Long.MAX_VALUE;
    if (plan.window() != null)
      goneMs =
          Math.max(
              after(begunMs),
              (plan.shipping() == null ? begunMs : after(begunMs)) + plan.window().toMillis());
    long newestMs = begunMs;
    for (int newer = 0; newer < plan.keep() && newestMs < goneMs; newer++)
      newestMs = after(newestMs);
    return (plan.keep() > 0 ? Math.min(goneMs, newestMs) : goneMs) + DELETE_EACH_MS;
  }

  /// Does what is due. One call after the other.
  void look() {
    if (!isInCharge()) {
      dueAtMs = 0;
      deleteAtMs = 0;
      underWay = 0;
      problem = "";
      refusedDeletion = "";
      return;
    }
    // What was planned by a later time would come too late.
    if (clock.nowMs() < lookedAtMs) {
      dueAtMs = 0;
      deleteAtMs = 0;
    }
    lookedAtMs = clock.nowMs();
    try {
      if (underWay != 0 || clock.nowMs() >= dueAtMs) goOn();
      if (underWay == 0 && clock.nowMs() >= deleteAtMs) deleteOld();
    } catch (IOException | RuntimeException e) {
      String reason = e.getMessage() == null ? e.toString() : e.getMessage();
      fail("Expected to take and delete backups on schedule, but: " + reason);
      dueAtMs = clock.nowMs() + RETRY_MS;
      deleteAtMs = dueAtMs;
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
    Backup last = last();
    if (last == null) underWay = 0;
    dueAtMs = last == null ? after(0) : dueAfter(last);
    if (underWay == 0 && clock.nowMs() >= dueAtMs) {
      underWay = backups.takeScheduled();
      log.info("Scheduled backup %d started".formatted(underWay));
    }
  }

  /// The newest backup that is not dated in the future, `null` if there is none.
  private @Nullable Backup last() throws IOException {
    for (long id : store.ids().reversed()) {
      Backup backup = store.find(id);
      if (backup == null || !BackupReports.isFromFuture(backup, clock.nowMs())) return backup;
    }
    return null;
  }

  /// Also takes notice of what has become of it.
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

  /// When the next one is due if the last one was begun then.
  private long after(long begunMs) {
    return plan.cycle().isEmpty()
        ? Long.MAX_VALUE
        : TimerSchedule.cycle(begunMs, plan.cycle()).firstAtMs();
  }

  // ---- deleting

  private void deleteOld() throws IOException {
    long nowMs = clock.nowMs();
    long settledMs = clock.settledMs();
    deleteAtMs = nowMs + (nowMs - settledMs > UNSETTLED_MS ? UNSETTLED_MS : DELETE_EACH_MS);
    if (!plan.forgets()) return;
    String refusal = "";
    for (long id : oldBackups(nowMs, settledMs)) {
      try {
        store.delete(id, "");
        log.info("Backup %d was deleted by the retention policy".formatted(id));
      } catch (IOException e) {
        // It may be locked. That holds up neither the deletion of others nor the next backup.
        if (refusal.isEmpty())
          refusal =
              "Expected to delete old backup %d, but: %s. Retrying within an hour"
                  .formatted(id, e.getMessage());
      }
    }
    if (!refusal.isEmpty() && !refusal.equals(refusedDeletion)) log.warn(refusal);
    refusedDeletion = refusal;
  }

  /// The ids of the backups that are to be deleted, highest first.
  private List<Long> oldBackups(long nowMs, long settledMs) throws IOException {
    var old = new ArrayList<Long>();
    // Failed backups whose shipped log an earlier backup may need.
    var links = new ArrayList<Long>();
    Backup newer = null;
    int kept = 0;
    boolean isLast = true;
    boolean isBeyondRetention = false;
    for (long id : store.ids().reversed()) {
      Backup backup = store.find(id);
      if (backup == null) continue;
      State state = BackupReports.of(backup, nowMs).state();
      boolean isMisdated = BackupReports.isFromFuture(backup, nowMs);
      boolean isOld =
          switch (state) {
            case IN_PROGRESS -> false;
            // Ids show the order: a misdated backup is old once one that was taken after it is.
            case COMPLETED ->
                isMisdated ? isBeyondRetention : isOld(backup, newer, kept++, settledMs);
            // Somebody may want to know why the last one has failed.
            case FAILED, INCOMPLETE, DOES_NOT_EXIST -> !isLast;
          };
      isLast = false;
      isBeyondRetention |= isOld && state == State.COMPLETED;
      if (isOld) old.add(id);
      if (state != State.COMPLETED) {
        if (backup.hasLog()) links.add(id);
      } else if (!isMisdated) {
        if (!isOld) old.removeAll(links);
        newer = backup;
      }
    }
    return old;
  }

  /// @param next the next one that can be restored; without one this is the last way back
  /// @param newer how many newer ones can be restored
  private boolean isOld(Backup backup, @Nullable Backup next, int newer, long nowMs) {
    if (next == null) return false;
    // A shipped log reaches up to the next backup, and any second of the window needs it.
    Instant end = backup.hasLog() ? next.createdAt() : backup.createdAt();
    return (plan.keep() > 0 && newer >= plan.keep())
        || (plan.window() != null && end.plus(plan.window()).toEpochMilli() < nowMs);
  }
}
