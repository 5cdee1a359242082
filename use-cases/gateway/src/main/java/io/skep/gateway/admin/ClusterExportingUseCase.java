package io.skep.gateway.admin;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.admin.export.ExportCommand.SwitchExporting;
import io.skep.domain.engine.admin.export.ExportPhase;
import io.skep.gateway.commands.PartitionBroadcast;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.in.admin.ClusterExporting;
import io.skep.port.in.admin.ClusterOverview;
import io.skep.port.in.admin.ClusterOverview.Overview;
import io.skep.port.in.admin.ClusterOverview.PartitionView;
import jakarta.inject.Inject;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Switches exporters by a command to each partition, and reads their phases from the brokers'
/// reports.
final class ClusterExportingUseCase implements ClusterExporting {
  private static final String ALL_EXPORTERS = "";
  private static final String NO_BROKER = "Expected to reach a broker, but none is known yet";

  private final PartitionBroadcast partitions;
  private final ClusterOverview overview;

  @Inject
  ClusterExportingUseCase(PartitionBroadcast partitions, ClusterOverview overview) {
    this.partitions = partitions;
    this.overview = overview;
  }

  @Override
  public CompletionStage<Set<ExportPhase>> phases() {
    return overview.read().thenApply(ClusterExportingUseCase::phases);
  }

  private static Set<ExportPhase> phases(Overview cluster) {
    if (cluster.partitions().isEmpty()) throw new UnreachableException(NO_BROKER);
    for (PartitionView partition : cluster.partitions()) {
      if (partition.leader() == null)
        throw new UnreachableException(
            "Expected to reach the exporters of partition %d, but it has no reachable leader"
                .formatted(partition.partitionId()));
    }
    var phases = EnumSet.noneOf(ExportPhase.class);
    cluster.exporters().forEach(exporter -> phases.add(exporter.phase()));
    phases.remove(ExportPhase.DISABLED);
    return phases;
  }

  @Override
  public CompletionStage<Void> switchTo(ExportPhase phase) {
    return partitions
        .askEach(_ -> new SwitchExporting(ALL_EXPORTERS, phase), Answer.Done.class)
        .thenAccept(
            answers -> {
              if (answers.isEmpty()) throw new UnreachableException(NO_BROKER);
            });
  }
}
