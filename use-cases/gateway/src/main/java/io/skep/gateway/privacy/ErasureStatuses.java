package io.skep.gateway.privacy;

import io.skep.domain.engine.admin.erasure.ErasureMark;
import io.skep.domain.protocol.BackupState;
import io.skep.domain.protocol.ErasureReport;
import io.skep.domain.protocol.ReplicaReport;
import io.skep.port.in.Erasures.Left;
import io.skep.port.in.Erasures.Status;
import io.skep.port.in.admin.ClusterOverview;
import io.skep.port.in.admin.ClusterOverview.Overview;
import io.skep.port.in.admin.ClusterOverview.PartitionView;
import io.skep.port.in.admin.ClusterOverview.ReplicaView;
import io.skep.port.in.backup.Backups;
import io.skep.port.in.backup.Backups.BackupReport;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Reports where erased values may still remain, from the replicas' reports and the backup store.
final class ErasureStatuses {
  private final ClusterOverview overview;
  private final Backups backups;

  @Inject
  ErasureStatuses(ClusterOverview overview, Backups backups) {
    this.overview = overview;
    this.backups = backups;
  }

  CompletionStage<Status> read() {
    return overview
        .read()
        .thenCompose(
            cluster ->
                allBackups(cluster)
                    .thenCompose(
                        all -> shippedLogs(all).thenApply(logs -> sum(cluster, all, logs))));
  }

  /// Whether a partition's history lacks a period, which a later state of the archive may still
  /// have.
  CompletionStage<Boolean> hasHistoryGap() {
    return overview
        .read()
        .thenApply(
            cluster ->
                reports(cluster.partitions())
                    .map(ReplicaReport::history)
                    .filter(Objects::nonNull)
                    .anyMatch(history -> !history.gaps().isEmpty()));
  }

  /// Lists all backups, because an overview contains only the newest.
  private CompletionStage<List<BackupReport>> allBackups(Overview cluster) {
    var view = cluster.backups();
    return view.total() == view.newest().size()
        ? CompletableFuture.completedFuture(view.newest().reversed())
        : backups.all().exceptionally(_ -> view.newest().reversed());
  }

  /// The IDs of the backups with a shipped log. Earlier releases neither report nor ship any.
  CompletionStage<List<Long>> shippedLogs(List<BackupReport> all) {
    return all.isEmpty()
        ? CompletableFuture.completedFuture(List.of())
        : backups.state().thenApply(BackupState::shippedLogs).exceptionally(_ -> List.of());
  }

  static Status sum(Overview cluster, List<BackupReport> backups, List<Long> shippedLogs) {
    long erasedAtMs = highest(cluster.partitions(), ErasureReport::atMs);
    var left = new ArrayList<Left>();
    for (PartitionView partition : cluster.partitions()) addLeft(partition, erasedAtMs > 0, left);
    if (erasedAtMs == 0) return new Status(0, left, List.of(), List.of(), 0, "");
    // A backup contains what the files contained when it started.
    long cleanFromMs =
        left.isEmpty()
            ? Math.min(
                highest(cluster.partitions(), ErasureReport::doneAtMs),
                erasedAtMs + ErasureMark.WITHIN_MS)
            : Long.MAX_VALUE;
    // A backup without parts has no date, but it can hold a shipped log.
    List<Long> ids =
        backups.stream()
            .filter(
                each ->
                    beganBy(each, cleanFromMs)
                        || (shippedLogs.contains(each.id()) && !beganBy(each, Long.MAX_VALUE)))
            .map(BackupReport::id)
            .toList();
    long goneByMs =
        reports(cluster.partitions()).mapToLong(ReplicaReport::backupsGoneByMs).max().orElse(0);
    List<Long> logIds = ids.stream().filter(shippedLogs::contains).toList();
    return new Status(erasedAtMs, left, ids, logIds, goneByMs, cluster.backups().problem());
  }

  private static void addLeft(PartitionView partition, boolean isErased, List<Left> left) {
    long position = highest(List.of(partition), ErasureReport::position);
    for (ReplicaView replica : partition.replicas()) {
      ReplicaReport report = replica.report();
      ErasureReport own = report == null ? null : report.erasure();
      List<String> places;
      if (report == null || report.history() == null)
        places =
            isErased || partition.leader() == null
                ? List.of("all its files: it is unreachable or starting")
                : List.of();
      else if ((own == null ? 0 : own.position()) < position)
        places = List.of("all its files: it has not caught up with the erasure");
      else places = own == null ? List.of() : own.left();
      for (String place : places)
        left.add(new Left(replica.nodeId(), partition.partitionId(), place));
    }
  }

  private static boolean beganBy(BackupReport backup, long timeMs) {
    return backup.partitions().stream()
        .map(Backups.PartitionReport::stored)
        .filter(Objects::nonNull)
        .anyMatch(part -> part.createdAt().toEpochMilli() <= timeMs);
  }

  private static long highest(List<PartitionView> partitions, ToLongFunction<ErasureReport> value) {
    return reports(partitions)
        .map(ReplicaReport::erasure)
        .filter(Objects::nonNull)
        .mapToLong(value)
        .max()
        .orElse(0);
  }

  private static Stream<ReplicaReport> reports(List<PartitionView> partitions) {
    return partitions.stream()
        .flatMap(partition -> partition.replicas().stream())
        .map(ReplicaView::report)
        .filter(Objects::nonNull);
  }
}
