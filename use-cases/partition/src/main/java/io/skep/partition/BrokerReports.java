package io.skep.partition;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.admin.erasure.ErasureMark;
import io.skep.domain.protocol.ErasureReport;
import io.skep.domain.protocol.QueryResult.BrokerReport;
import io.skep.domain.protocol.ReplicaReport;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.admin.Exporting;
import io.skep.port.in.backup.RestoredErasures;
import io.skep.port.in.backup.ScheduledBackups;
import io.skep.port.in.query.HistoryMoves;
import io.skep.port.in.query.RetentionShortfalls;
import io.skep.threads.status.NetworkChecks;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Builds the report on this broker's health and replicas that gateways request for the cluster
/// overview. It contains what the Monitoring API shows to operators. Never blocks.
final class BrokerReports {
  private final NodeStatus status;
  private final Optional<Exporting> exporting;
  private final Optional<ScheduledBackups> backups;
  private final Optional<HistoryMoves> moves;
  private final Optional<RestoredErasures> erasures;
  private final Optional<RetentionShortfalls> shortfalls;

  @Inject
  BrokerReports(
      NodeStatus status,
      Optional<Exporting> exporting,
      Optional<ScheduledBackups> backups,
      Optional<HistoryMoves> moves,
      Optional<RestoredErasures> erasures,
      Optional<RetentionShortfalls> shortfalls) {
    this.status = status;
    this.exporting = exporting;
    this.backups = backups;
    this.moves = moves;
    this.erasures = erasures;
    this.shortfalls = shortfalls;
  }

  BrokerReport report(ClusterLayout layout) {
    NodeStatus.Report health = status.health();
    List<ReplicaReport> replicas =
        status.partitions().stream()
            .map(
                each ->
                    new ReplicaReport(
                        each.partitionId(),
                        each.healthy(),
                        each.processedPosition(),
                        each.history(),
                        each.erasure(),
                        backupsGoneByMs(each.erasure())))
            .toList();
    boolean answersSearches =
        replicas.stream()
            .noneMatch(each -> each.history() != null && each.history().state().isUnavailable());
    return new BrokerReport(
        health.isUp() && answersSearches,
        problems(health, replicas),
        layout,
        replicas,
        exporting.map(Exporting::progress).orElse(List.of()));
  }

  private long backupsGoneByMs(@Nullable ErasureReport erasure) {
    if (erasure == null || backups.isEmpty()) return 0;
    return backups.get().deletedByMs(erasure.atMs() + ErasureMark.WITHIN_MS);
  }

  private List<String> problems(NodeStatus.Report health, List<ReplicaReport> replicas) {
    var problems = new ArrayList<String>();
    // The overview lists absent brokers itself.
    for (NodeStatus.Check check : health.checks())
      if (!check.name().equals(NetworkChecks.ABSENT)) problems.add(check.detail());
    backups.ifPresent(scheduled -> problems.add(scheduled.problem()));
    erasures.ifPresent(restored -> problems.add(restored.problem()));
    for (HistoryMoves.MoveReport move : moves.map(HistoryMoves::all).orElse(List.of()))
      if (!move.problem().isEmpty())
        problems.add("partition " + move.partitionId() + " " + move.problem());
    List<Integer> shortened =
        replicas.stream()
            .map(ReplicaReport::partitionId)
            .filter(id -> shortfalls.isPresent() && shortfalls.get().shortfallMs(id) > 0)
            .toList();
    if (!shortened.isEmpty())
      problems.add(
          "a size limit deletes ended instances of the partitions %s before skep.broker.history.keepFor is over; the broker's log names the limit"
              .formatted(shortened));
    return problems.stream().filter(problem -> !problem.isEmpty()).distinct().toList();
  }
}
