package io.skep.adapter.export;

import io.skep.adapter.export.RecordStreams.Partition;
import io.skep.adapter.export.host.ExporterSettings;
import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.admin.export.ExportCommand.SwitchExporting;
import io.skep.domain.engine.admin.export.ExportPhase;
import io.skep.domain.protocol.ExporterProgress;
import io.skep.port.in.admin.Exporting;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reports the status of exporters, and sends operators' commands to pause, resume, enable or
/// disable them to the leaders of all partitions. The commands go through the logs, so they apply
/// to all replicas and survive a restart.
final class ExporterControl implements Exporting {
  private static final long ANSWER_MS = 5_000;
  private static final String ALL = "";

  private final ExportSettings settings;
  private final RecordStreams streams;
  private final BrokerClient brokers;
  private final Membership membership;

  @Inject
  ExporterControl(
      ExportSettings settings, RecordStreams streams, BrokerClient brokers, Membership membership) {
    this.settings = settings;
    this.streams = streams;
    this.brokers = brokers;
    this.membership = membership;
  }

  @Override
  public List<ExporterReport> exporters() {
    return settings.exporters().stream().map(ExporterSettings::id).map(this::report).toList();
  }

  private ExporterReport report(String id) {
    var partitions = streams.partitions();
    boolean enabled =
        partitions.stream().noneMatch(each -> each.exporters.phase(id) == ExportPhase.DISABLED);
    String problems =
        partitions.stream().flatMap(each -> problem(each, id)).collect(Collectors.joining("; "));
    return new ExporterReport(id, enabled, problems);
  }

  private static Stream<String> problem(Partition partition, String id) {
    String problem = problemOn(partition, id);
    return problem.isEmpty()
        ? Stream.empty()
        : Stream.of("partition %d: %s".formatted(partition.id, problem));
  }

  private static String problemOn(Partition partition, String id) {
    // Followers write records too, and every exporter depends on them.
    String problem = partition.records.problem();
    if (!problem.isEmpty()) return problem;
    return partition.isLed() && partition.missing.isFetching()
        ? "it is waiting for records from other brokers"
        : partition.exporters.problem(id);
  }

  @Override
  public List<ExporterProgress> progress() {
    var all = new ArrayList<ExporterProgress>();
    for (Partition partition : streams.partitions()) {
      if (!partition.isLed()) continue;
      for (ExporterSettings exporter : settings.exporters())
        all.add(partition.exporters.progress(exporter.id(), problemOn(partition, exporter.id())));
    }
    return all;
  }

  @Override
  public CompletionStage<String> enable(String exporterId, boolean enabled) {
    return tell(
        new SwitchExporting(exporterId, enabled ? ExportPhase.EXPORTING : ExportPhase.DISABLED));
  }

  @Override
  public CompletionStage<String> pause(boolean soft) {
    return tell(new SwitchExporting(ALL, soft ? ExportPhase.SOFT_PAUSED : ExportPhase.PAUSED));
  }

  @Override
  public CompletionStage<String> resume() {
    return tell(new SwitchExporting(ALL, ExportPhase.EXPORTING));
  }

  private CompletionStage<String> tell(SwitchExporting command) {
    Topology topology = membership.topology();
    var answers = new ArrayList<CompletableFuture<String>>();
    for (int partition = 1; partition <= topology.partitionCount(); partition++)
      answers.add(tell(topology.leaderOf(partition), partition, command));
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
        .thenApply(
            _ ->
                answers.stream()
                    .map(CompletableFuture::join)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining("; ")));
  }

  /// @return completes with `null` on success, and otherwise with a description of the problem
  private CompletableFuture<String> tell(Broker leader, int partitionId, SwitchExporting command) {
    if (leader == null)
      return CompletableFuture.completedFuture("partition %d has no leader".formatted(partitionId));
    var answer = new CompletableFuture<String>();
    brokers.send(
        leader,
        partitionId,
        command,
        ANSWER_MS,
        reply ->
            answer.complete(
                reply instanceof Reply.Refused refused
                    ? "partition %d: %s".formatted(partitionId, refused.message())
                    : null));
    return answer;
  }
}
