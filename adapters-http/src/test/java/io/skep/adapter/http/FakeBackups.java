package io.skep.adapter.http;

import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.protocol.BackupState;
import io.skep.port.in.backup.Backups;
import io.skep.port.out.backup.BackupStore.Part;
import io.skep.port.out.backup.BackupStore.Progress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/// Backups of one partition that are complete at once.
final class FakeBackups implements Backups {
  private static final Instant BEGUN = Instant.ofEpochSecond(1_000);

  final TreeMap<Long, BackupReport> reports = new TreeMap<>();
  boolean isOpen = true;
  volatile long checkMs;

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  private <T> CompletionStage<T> refuse(Reason reason, String message) {
    return CompletableFuture.failedStage(new BackupException(reason, message));
  }

  @Override
  public CompletionStage<Void> take(long backupId) {
    if (!isOpen) return refuse(Reason.NO_STORE, "no store");
    if (backupId < 1) return refuse(Reason.INVALID_ID, "too low");
    if (!reports.isEmpty() && reports.lastKey() >= backupId)
      return refuse(Reason.ID_TAKEN, "taken");
    var part =
        new Part(1, Progress.COMPLETED, "", "12-1", 99, 2_000, 300, 0, "1.2.3", BEGUN, BEGUN);
    var partitions = List.of(new PartitionReport(1, State.COMPLETED, part));
    reports.put(backupId, new BackupReport(backupId, State.COMPLETED, "", partitions));
    return CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<List<BackupReport>> all() {
    return CompletableFuture.completedStage(new ArrayList<>(reports.values()));
  }

  @Override
  public CompletionStage<Long> lastCompletedMs() {
    return CompletableFuture.completedStage(reports.isEmpty() ? 0 : BEGUN.toEpochMilli());
  }

  @Override
  public CompletionStage<BackupReport> find(long backupId) {
    BackupReport report = reports.get(backupId);
    return report == null
        ? refuse(Reason.NOT_FOUND, "there is none")
        : CompletableFuture.completedStage(report);
  }

  /// Finds every backup damaged.
  @Override
  public CompletionStage<BackupReport> check(long backupId) {
    reports.computeIfPresent(
        backupId, (_, was) -> new BackupReport(backupId, State.FAILED, "torn", was.partitions()));
    return find(backupId)
        .thenApplyAsync(
            report -> report, CompletableFuture.delayedExecutor(checkMs, TimeUnit.MILLISECONDS));
  }

  @Override
  public CompletionStage<Void> recordErasure(ErasureRecord erasure) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Void> delete(long backupId) {
    return reports.remove(backupId) == null
        ? refuse(Reason.NOT_FOUND, "there is none")
        : CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<Long> takeNext() {
    long id = reports.isEmpty() ? 1 : reports.lastKey() + 1;
    return take(id).thenApply(_ -> id);
  }

  @Override
  public CompletionStage<BackupState> state() {
    var first = List.of(new BackupState.Checkpoint(1, 7, false, 99, 1_000));
    var last = List.of(new BackupState.Checkpoint(1, 8, true, 150, 2_000));
    var ranges = List.of(new BackupState.Range(1_000, 3_000, first, last, ""));
    var gaps = List.of(new BackupState.Gap(500, 1_000));
    return CompletableFuture.completedStage(
        new BackupState(last, last, ranges, gaps, List.of(), List.of()));
  }
}
