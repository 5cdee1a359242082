package io.skep.bootstrap.command;

import static io.skep.gateway.backup.RestoreRequest.text;

import io.skep.adapter.backup.RestoreSource;
import io.skep.adapter.backup.StoredBackups;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.keys.BackupKeys;
import io.skep.adapter.config.keys.PartitioningKeys;
import io.skep.adapter.raft.RestoredData;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.PartitionLayout;
import io.skep.domain.cluster.layout.Zones;
import io.skep.gateway.backup.AmbiguousRestoreException;
import io.skep.gateway.backup.Lineages;
import io.skep.gateway.backup.RestoreAdvice;
import io.skep.gateway.backup.RestorePlan;
import io.skep.gateway.backup.RestorePlanner;
import io.skep.gateway.backup.RestoreRequest;
import io.skep.gateway.backup.RestoredErasureChoice;
import io.skep.gateway.backup.StoreContents;
import io.skep.gateway.backup.StoredCluster;
import io.skep.port.out.backup.BackupSource.Erasure;
import io.skep.port.out.backup.BackupSource.FetchedErasures;
import io.skep.port.out.backup.DamagedBackupException;
import io.skep.port.out.backup.DamagedLogException;
import io.skep.port.out.backup.RestorePoint;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// One planned restore, for `skep restore`, `skep backup verify` and a broker that restores when it
/// starts. Methods fail with an [IOException] whose message says what is wrong.
final class Restore {
  private final StoredBackups store;
  private final RestorePlan plan;
  private final List<StoredCluster> successors;
  private final RestoredErasureChoice erasures;
  private final List<String> erasureProblems;
  private final RestoreSource source;

  /// Plans the restore of a broker.
  Restore(StoredBackups store, RestoreRequest request, BrokerConfig config) throws IOException {
    this(store, request, config.history().enabled());
  }

  /// Chooses the backup, the entries and the erasures.
  Restore(StoredBackups store, RestoreRequest request, boolean fetchesHistory) throws IOException {
    this.store = store;
    store.requireStore();
    boolean skips = request.skipsDamagedHistory();
    var contents =
        StoreContents.read(
            new RestoreSource(store, Set.of(), skips, fetchesHistory), store.logs(), null);
    var planner = new RestorePlanner(contents, store.logs());
    plan = planner.plan(request);
    Lineages lineages = planner.lineages();
    successors = lineages.successors(plan.cluster(), contents.withBackups());
    FetchedErasures recorded = store.erasures();
    erasures = RestoredErasureChoice.of(recorded.records(), request, plan.cluster(), lineages);
    erasureProblems = recorded.problems();
    for (Erasure skipped : erasures.skipped())
      if (!skipped.time().isAfter(restoredTime())) throw new AlreadyErased(skipped);
    source = new RestoreSource(store, Set.copyOf(erasures.omittedNames()), skips, fetchesHistory);
  }

  /// The state to restore is from after an erasure that is to be skipped.
  private static final class AlreadyErased extends IOException {
    private static final long serialVersionUID = 1;

    /// Leaves room for the difference between the brokers' clocks.
    private static final long MARGIN_MS = 1_000;

    private final long beforeMs;

    AlreadyErased(Erasure erasure) {
      super(
          "Expected a time before the erasure %s (%s), because a later state no longer has the data that it erased"
              .formatted(erasure.name(), erasure.time()));
      beforeMs = erasure.time().toEpochMilli() - MARGIN_MS;
    }
  }

  private Instant restoredTime() {
    return Objects.requireNonNullElse(plan.point().time(), plan.backup().createdAt());
  }

  /// Opens the store of a broker's configuration.
  ///
  /// @throws IllegalStateException if it has none
  static StoredBackups storeOf(Configuration configuration) {
    var store = new StoredBackups(BackupKeys.settings(configuration));
    if (store.isOpen()) return store;
    throw new IllegalStateException(
        "Expected a backup store, but none is configured: set zeebe.broker.data.backup.store and the settings of that store");
  }

  RestorePlan plan() {
    return plan;
  }

  /// The clusters that have replaced the one that is restored.
  List<StoredCluster> successors() {
    return successors;
  }

  /// The files of one broker.
  RestoredData data(BrokerConfig config) {
    return new RestoredData(config.internalApi(), source, store.logs(), plan.point());
  }

  /// The backup's partitions on the configured brokers.
  PartitionDistribution distribution(Configuration configuration) throws IOException {
    int count = plan.backup().partitionCount();
    try {
      return PartitioningKeys.distribution(configuration, count);
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "Expected a partitioning for the %d partitions of backup %d, but: %s"
              .formatted(count, plan.backup().id(), e.getMessage()),
          e);
    }
  }

  /// Notes the skipped erasures in the store, so that the next restore does not apply them either.
  void recordSkips() throws IOException {
    for (Erasure erasure : erasures.skipped()) store.recordSkip(erasure.name(), plan.backup().id());
  }

  /// Names what is restored, for people.
  String describe() {
    RestorePoint point = plan.point();
    return "backup "
        + point.backupId()
        + (point.time() == null ? "" : " and the shipped log up to " + point.time());
  }

  /// The lines that report a broker's restore.
  List<String> report(BrokerConfig config, RestoredData.Result restored) {
    int nodeId = config.partitions().nodeId();
    ClusterLayout layout = restored.layout();
    List<Integer> held = layout.heldBy(nodeId).stream().map(PartitionLayout::partitionId).toList();
    Zones zones = Zones.of(layout);
    var lines = new ArrayList<String>();
    lines.add(
        "Restored %s for broker %s: %s %s (%,d bytes) in '%s'."
            .formatted(
                describe(),
                zones.brokerId(nodeId),
                held.size() == 1 ? "partition" : "partitions",
                held.stream().map(String::valueOf).collect(Collectors.joining(", ")),
                restored.bytes(),
                config.internalApi().dataDirectory()));
    lines.addAll(findings());
    if (layout.partitionCount() != config.partitions().partitionCount())
      lines.add(
          "The restored cluster has the backup's number of partitions (%d), not the configured one (%d)."
              .formatted(layout.partitionCount(), config.partitions().partitionCount()));
    ClusterLayout former = plan.backup().layout();
    if (former != null
        && (former.brokers().size() > layout.brokers().size()
            || former.replicationFactor() > layout.replicationFactor()))
      lines.add(
          "Warning: the backup's cluster had %d brokers and %d replicas of each partition. The restored one has the configured %d and %d. Add the others with 'skep cluster scale'."
              .formatted(
                  former.brokers().size(),
                  former.replicationFactor(),
                  layout.brokers().size(),
                  layout.replicationFactor()));
    if (zones.isEmpty() && !restored.formerZones().isEmpty())
      lines.add(
          "Warning: the backup was taken with the zones %s, but the restored cluster has none. See 'Backups' in docs/operate/zones.md."
              .formatted(restored.formerZones().names()));
    for (String damage : damages()) lines.add("Warning: %s.".formatted(damage));
    reportErasures(lines);
    return lines;
  }

  /// Whose data it is, until when it is complete, and what is left out.
  List<String> findings() {
    var lines = new ArrayList<String>();
    lines.add(
        "It has everything that cluster %s did up to %s."
            .formatted(plan.cluster().id(), text(plan.completeUntilMs())));
    for (RestorePoint.End end : plan.point().ends())
      if (end.isInDoubt())
        lines.add(
            "Warning: the shipped log of partition %d ends at %s. Unless the partition was idle, its later changes are missing."
                .formatted(end.partitionId(), text(end.shippedUntilMs())));
    for (String warning : plan.warnings()) lines.add("Warning: %s.".formatted(warning));
    for (String skipped : source.skippedSegments()) lines.add("Warning: %s.".formatted(skipped));
    if (!source.skippedSegments().isEmpty())
      lines.add("Running instances continue. GET /v2/history/status shows the history's gaps.");
    for (String problem : erasureProblems)
      lines.add("Warning: %s. That erasure is not applied again.".formatted(problem));
    return lines;
  }

  /// What is wrong with backups that the restore does not need.
  List<String> damages() {
    return plan.damages();
  }

  private void reportErasures(List<String> lines) {
    Instant since = restoredTime().truncatedTo(ChronoUnit.SECONDS);
    List<Erasure> later =
        erasures.applied().stream().filter(each -> !each.time().isBefore(since)).toList();
    if (!later.isEmpty())
      lines.add(
          "Erasures since the backup: %d. The brokers apply them again shortly after they start. To skip one, restore again with --skip-erasure=NAME."
              .formatted(later.size()));
    for (Erasure each : later)
      lines.add("  %s  %s  instances: %d".formatted(each.name(), each.time(), each.instances()));
    for (Erasure each : erasures.skipped())
      lines.add(
          "Erasure %s is skipped, so the data that it erased is back.".formatted(each.name()));
    for (Erasure each : erasures.foreign())
      if (!each.time().isBefore(since))
        lines.add(
            "Erasure %s is not applied, because another cluster (%s) made it."
                .formatted(each.name(), each.clusterId()));
  }

  /// Says why a restore has failed, and what can be restored instead.
  ///
  /// @param wording turns a request into a command, or into settings
  static String explain(
      Exception failure,
      StoredBackups store,
      RestoreRequest failed,
      Function<RestoreRequest, String> wording) {
    String reason = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    if (failure instanceof AmbiguousRestoreException ambiguous) {
      var text = new StringBuilder(reason).append(". Choose one:");
      ambiguous
          .choices()
          .forEach(
              (each, cluster) ->
                  text.append("\n\nCluster %s:\n  %s".formatted(cluster, wording.apply(each))));
      return text.toString();
    }
    RestoreRequest wanted =
        failure instanceof AlreadyErased erased ? failed.until(erased.beforeMs) : failed;
    try {
      RestoreRequest next =
          new RestoreAdvice(new RestoreSource(store, Set.of(), true), store.logs())
              .nextBest(wanted);
      if (next == null || next.equals(failed)) return reason;
      return "%s\nThe closest state that can be restored%s:\n  %s"
          .formatted(
              reason,
              next.skipsDamagedHistory() ? ", without the history in damaged files" : "",
              wording.apply(next));
    } catch (IOException _) {
      // The reason names what is wrong with the store or the request.
      return reason;
    }
  }

  /// Whether the fault is in the store's files, so that another restore may succeed.
  static boolean isOfStore(RuntimeException failure) {
    return failure.getCause() instanceof DamagedBackupException
        || failure.getCause() instanceof DamagedLogException;
  }
}
