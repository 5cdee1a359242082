package io.skep.partition.backup;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.partition.backup.LogNotes.Mark;
import io.skep.partition.backup.LogSection.BrokenException;
import io.skep.port.in.backup.Backups;
import io.skep.port.out.backup.DamagedBackupException;
import io.skep.port.out.backup.DamagedLogException;
import io.skep.port.out.backup.ShippedLog;
import io.skep.port.out.backup.ShippedLogs;
import io.skep.threads.status.ShippingLags;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Ships a partition's log during one leadership, as one [LogSection] per backup. It derives where
/// to continue from the store and the log alone, so it needs nothing from the previous leader. Only
/// the thread of [LogShipper] calls [#ship]; any thread may read the lag.
final class Shipment implements ShippingLags.Lag {
  /// A lag that exceeds the shipping interval by more than this is reported as a problem.
  private static final long TOLERATED_LAG_MS = 10_000;

  private final ShippingParts parts;
  private final int partitionId;
  private final LogNotes notes;
  private final ShippedLogs logs;
  private final BackupRenewal renewal;

  /// `null` while there is no backup that the log can follow.
  private volatile @Nullable LogSection section;

  private @Nullable ClusterLayout sectionLayout;
  private boolean isBackupComplete;
  private long renewedNanos;

  /// The marks up to this backup ID need no more work; -1 until the store has been read.
  private volatile long doneId = -1;

  /// The ID of the backup at whose mark a restorable log has ended.
  private long reachedId;

  /// Whether the shipped entries have a complete backup before them.
  private volatile boolean isRestorable;

  /// See [Backups#writerId].
  private String writerId = "";

  private volatile boolean isWaitingForLease;
  private volatile boolean isWaitingForBackup;
  private volatile long caughtUpNanos;
  private volatile long shippedBytes;
  private volatile String failure = "";

  Shipment(ShippingParts parts) {
    this.parts = parts;
    partitionId = parts.partitionId();
    notes = parts.notes();
    logs = parts.backup().logs();
    renewal = new BackupRenewal(parts);
    caughtUpNanos = parts.clock().nanoTime();
    shippedBytes = notes.appliedBytes();
  }

  /// Ships all committed entries, or records why that failed.
  ///
  /// @param renews whether to write the head even if it is recent
  /// @param isWanted checked between files; shipping stops if it returns false
  /// @return whether the log is shipped and can be restored
  boolean ship(boolean renews, BooleanSupplier isWanted) {
    long nanos = parts.clock().nanoTime();
    long nowMs = parts.clock().nowMs();
    long bytes = notes.appliedBytes();
    long committed = notes.committedIndex();
    try {
      try {
        do {
          if (!isWanted.getAsBoolean() || !mayWrite()) return false;
        } while (shipNext(committed));
        if (!isWanted.getAsBoolean()) return false;
        look(nowMs, renews);
      } catch (BrokenException | DamagedLogException | DamagedBackupException e) {
        abandon(e.getMessage());
      }
    } catch (IOException | RuntimeException e) {
      if (isWanted.getAsBoolean()) failed(e);
      return false;
    }
    if (!failure.isEmpty())
      parts
          .operatorLog()
          .info("Partition %d can use the backup store again".formatted(partitionId));
    failure = "";
    shippedBytes = bytes;
    if (isRestorable) caughtUpNanos = nanos;
    return isRestorable;
  }

  /// A copy of a cluster's data directories must not continue the log of its original.
  private boolean mayWrite() throws IOException, BrokenException {
    String now = renewal.writerId().orElse(null);
    isWaitingForLease = now == null;
    if (now == null) return false;
    boolean hasChanged = !writerId.isEmpty() && !writerId.equals(now);
    writerId = now;
    if (hasChanged && section != null)
      throw new BrokenException("the backup belongs to another cluster with the same origin");
    return true;
  }

  /// @return whether there may be more to do
  @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
  private boolean shipNext(long committed) throws IOException, BrokenException {
    List<Mark> marks = notes.marks(committed);
    LogSection open = section;
    if (open == null) return openNext(marks);
    // After `committed` was read: a step of a change begins only once this broker has its layout.
    if (!BackupLayouts.isContinuedBy(sectionLayout, parts.replica().layout()))
      throw new BrokenException("the partitions of the cluster have changed");
    if (marks.isEmpty() || marks.getFirst().backupId() > open.backupId())
      throw new BrokenException("too many backups have begun since");
    Mark next = firstAfter(open.backupId(), marks);
    long upTo = next == null ? committed : requireNonNull(next.start()).index();
    if (open.lastIndex() < upTo) {
      shippedBytes += open.ship(upTo, next);
      return true;
    }
    if (next == null) return false;
    open.renew(0, next.backupId());
    ended(open.backupId(), open.follows(), next.backupId());
    return true;
  }

  private static @Nullable Mark firstAfter(long backupId, List<Mark> marks) {
    return marks.stream().filter(mark -> mark.backupId() > backupId).findFirst().orElse(null);
  }

  private void ended(long backupId, boolean follows, long nextId) throws IOException {
    if (follows || renewal.stateOf(backupId) == Backups.State.COMPLETED) reachedId = nextId;
    doneId = backupId;
    section = null;
  }

  private boolean openNext(List<Mark> marks) throws IOException, BrokenException {
    if (doneId < 0) doneId = lastBegun(marks) - 1;
    Mark mark = firstAfter(doneId, marks);
    if (mark == null) return false;
    long backupId = mark.backupId();
    ClusterLayout now = parts.replica().layout();
    sectionLayout = parts.backup().store().layout(backupId);
    boolean isOwn =
        logs.hasBackup(backupId)
            && BackupLayouts.isSameHistory(sectionLayout, now)
            && renewal.stateOf(backupId) != Backups.State.DOES_NOT_EXIST;
    // This broker is about to learn of that layout.
    if (isOwn && sectionLayout != null && sectionLayout.version() > now.version()) return false;
    if (isOwn
        && BackupLayouts.isContinuedBy(sectionLayout, now)
        && partitionId <= now.partitionCount()) open(mark);
    else doneId = backupId;
    return true;
  }

  /// The newest backup after which something was shipped, or 1. Those before it are finished.
  private long lastBegun(List<Mark> marks) throws IOException {
    for (Mark mark : marks.reversed()) {
      try {
        if (logs.head(mark.backupId(), partitionId) == null) continue;
      } catch (DamagedLogException _) {
        // It is reported when that log is opened.
      }
      return mark.backupId();
    }
    return 1;
  }

  private void open(Mark mark) throws IOException, BrokenException {
    long backupId = mark.backupId();
    ShippedLog shipped = ShippedLog.find(logs, backupId, partitionId);
    isBackupComplete = false;
    if (shipped != null && shipped.nextBackupId() != 0)
      ended(backupId, shipped.head().follows(), shipped.nextBackupId());
    else if (shipped != null) section = LogSection.resume(parts, backupId, shipped);
    else if (mark.start() != null)
      section = LogSection.begin(parts, backupId, mark.start(), reachedId == backupId);
    else doneId = backupId;
    renewedNanos = parts.clock().nanoTime();
  }

  /// Renews the head, and makes sure that there is a backup to restore from.
  private void look(long nowMs, boolean renews) throws IOException, BrokenException {
    LogSection open = section;
    if (open == null) {
      isRestorable = false;
      isWaitingForBackup = true;
      renewal.request(doneId);
      return;
    }
    if ((renews || millisSince(renewedNanos) >= LogSection.RENEWAL_MS) && leads()) {
      open.renew(nowMs, 0);
      renewedNanos = parts.clock().nanoTime();
    }
    if (isBackupComplete) {
      // A restore takes the zones from the backup. The log continues until the next one begins.
      if (partitionId == Routing.DEPLOYMENT_PARTITION
          && BackupLayouts.hasOutdatedZones(sectionLayout, parts.replica().layout()))
        renewal.request(open.backupId());
      return;
    }
    Backups.State state = renewal.stateOf(open.backupId());
    isBackupComplete = state == Backups.State.COMPLETED;
    isRestorable = isBackupComplete || open.follows();
    isWaitingForBackup = !isRestorable;
    if (isBackupComplete) renewal.succeeded();
    else if (state != Backups.State.IN_PROGRESS) renewal.request(open.backupId());
  }

  private boolean leads() {
    return parts.scheduler().join(parts.replica().log().confirmLead().toCompletableFuture());
  }

  private void abandon(@Nullable String reason) {
    // A former leader finds in the store what its successor has shipped.
    if (!leads()) return;
    LogSection open = section;
    Mark tried = firstAfter(doneId, notes.marks(notes.committedIndex()));
    if (open != null) doneId = open.backupId();
    else if (tried != null) doneId = tried.backupId();
    section = null;
    isRestorable = false;
    isWaitingForBackup = true;
    parts
        .operatorLog()
        .warn(
            "Expected to continue the shipped log of partition %d after backup %d, but %s. The cluster cannot be restored to the time until the next backup, which it takes by itself"
                .formatted(partitionId, doneId, reason));
  }

  private void failed(Exception cause) {
    boolean isNew = failure.isEmpty();
    failure = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    if (isNew)
      parts
          .operatorLog()
          .warn(
              "Expected to ship the log of partition %d, but: %s. Retrying"
                  .formatted(partitionId, failure));
  }

  private long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(parts.clock().nanoTime() - nanos);
  }

  /// The index of the last entry in the store; -1 if it is not known yet, [Long#MAX_VALUE] if no
  /// entry can be shipped.
  long shippedIndex() {
    LogSection open = section;
    if (open != null) return open.lastIndex();
    return doneId >= 0 && isWaitingForBackup ? Long.MAX_VALUE : -1;
  }

  /// The size of the entries since the leadership began that are not shipped yet.
  long unshippedBytes() {
    return notes.appliedBytes() - shippedBytes;
  }

  @Override
  public long lagMs() {
    boolean isCaughtUp = isRestorable && shippedIndex() >= notes.committedIndex();
    return isCaughtUp ? 0 : millisSince(caughtUpNanos);
  }

  @Override
  public String problem() {
    long lagMs = lagMs();
    String reason = failure;
    if (reason.isEmpty() && lagMs <= parts.backup().intervalMs() + TOLERATED_LAG_MS) return "";
    if (reason.isEmpty() && isWaitingForLease)
      reason = "it waits for partition 1 to confirm that no copy of this cluster uses the store";
    if (reason.isEmpty())
      reason = isWaitingForBackup ? "it waits for a complete backup" : "the backup store is slow";
    return "the shipped log of partition %d is %d s behind: %s"
        .formatted(partitionId, lagMs / 1_000, reason);
  }
}
