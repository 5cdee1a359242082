package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.skep.port.in.backup.Backups;
import io.skep.port.in.backup.ScheduledBackups;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Backup metrics: when the last restorable backup was taken. The store is queried periodically,
/// and a scrape never waits for it.
@Singleton
public final class BackupMeters {
  private static final long PERIOD_NANOS = 60_000_000_000L;

  private final Backups backups;
  private final AtomicLong askedAt = new AtomicLong(System.nanoTime() - PERIOD_NANOS);

  /// 0 until the store has answered, so that one that never does raises the alert.
  private volatile double seconds;

  @Inject
  public BackupMeters(
      MeterRegistry registry, Optional<Backups> backups, Optional<ScheduledBackups> scheduled) {
    this.backups = backups.filter(Backups::isOpen).orElse(null);
    if (this.backups == null) return;
    scheduled.ifPresent(
        due ->
            FunctionCounter.builder("skep_backup_failures", due, ScheduledBackups::failures)
                .description("Scheduled backups that were missed since startup")
                .register(registry));
    scheduled.ifPresent(
        due ->
            Gauge.builder("skep_backup_log_lag", due, each -> each.shippingLagMs() / 1_000.0)
                .description(
                    "With continuous backups, how much work a restore would lose on the partitions that this broker leads")
                .baseUnit("seconds")
                .register(registry));
    scheduled.ifPresent(
        due ->
            Gauge.builder("skep_backup_damaged", due, ScheduledBackups::damaged)
                .description(
                    "Backups with missing or damaged files that are not repaired, on the leader of partition 1")
                .register(registry));
    scheduled.ifPresent(
        due ->
            Gauge.builder("skep_backup_foreign_clusters", due, ScheduledBackups::foreignClusters)
                .description(
                    "Other clusters with backups in the store that this one has not replaced")
                .register(registry));
    Gauge.builder("skep_backup_last_completed_timestamp", this, meters -> meters.seconds)
        .description("Time of the latest restorable backup, in seconds since 1970")
        .baseUnit("seconds")
        .register(registry);
  }

  /// To be called before a scrape.
  public void refresh() {
    if (backups == null) return;
    long now = System.nanoTime();
    long last = askedAt.get();
    if (now - last < PERIOD_NANOS || !askedAt.compareAndSet(last, now)) return;
    // A store that does not answer leaves the last time there: it gets old as well.
    backups.lastCompletedMs().thenAccept(ms -> seconds = ms / 1_000.0);
  }
}
