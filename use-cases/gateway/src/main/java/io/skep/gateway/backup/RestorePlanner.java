package io.skep.gateway.backup;

import static io.skep.gateway.backup.LogChain.GRACE_MS;
import static io.skep.gateway.backup.RestoreRequest.LATEST;
import static io.skep.gateway.backup.RestoreRequest.text;

import io.skep.domain.protocol.BackupState;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.BackupStore.Part;
import io.skep.port.out.backup.BackupStore.Progress;
import io.skep.port.out.backup.DamagedLogException;
import io.skep.port.out.backup.MailCount;
import io.skep.port.out.backup.RestorePoint;
import io.skep.port.out.backup.ShippedLog;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/// Chooses the cluster, the backup and the last entry of each partition for a restore. The choice
/// depends only on the store, so all brokers make the same one.
///
/// Methods fail with an [IOException] whose message says what is missing, and never plan less than
/// was asked for. [RestoreAdvice] finds what can be restored instead.
public final class RestorePlanner {
  private final StoreContents contents;
  private final Lineages lineages;
  private final ShippedLogs logs;

  public RestorePlanner(StoreContents contents, ShippedLogs logs) {
    this.contents = contents;
    this.logs = logs;
    lineages = new Lineages(contents, logs);
  }

  public Lineages lineages() {
    return lineages;
  }

  /// Plans a restore.
  ///
  /// @throws AmbiguousRestoreException if the request fits several clusters
  public RestorePlan plan(RestoreRequest request) throws IOException {
    StoredCluster cluster = clusterOf(request);
    Backup backup = backupOf(request, cluster);
    long takenMs = backup.createdAt().toEpochMilli();
    if (request.isBackupOnly())
      return new RestorePlan(
          RestorePoint.of(backup.id()), backup, cluster, takenMs, List.of(), List.of());
    long toMs = request.untilMs();
    List<LogChain> chains = chains(backup, toMs);
    checkReach(backup, chains, toMs);
    List<LogCursor> cursors = consistentCut(chains, toMs);
    var point = new RestorePoint(backup.id(), ends(chains, cursors, toMs));
    boolean isInDoubt = point.ends().stream().anyMatch(RestorePoint.End::isInDoubt);
    // The operator who names both accepts whatever the log has up to that time.
    boolean isExplicit = request.backupId() != null && toMs != LATEST;
    var omissions = new Omissions(contents, logs, isExplicit);
    if (isInDoubt && !isExplicit && toMs != LATEST) refuseGap(cluster, toMs);
    omissions.ofLogs(chains, cursors, toMs);
    if (toMs == LATEST || isInDoubt) omissions.ofNewerBackups(request, cluster, backup, chains);
    if (toMs == LATEST)
      for (StoredCluster later : lineages.successors(cluster, contents.withBackups()))
        omissions.warn("cluster %s has later data".formatted(lineages.describe(later)));
    long completeMs = chains.isEmpty() ? takenMs : toMs;
    for (int i = 0; i < chains.size(); i++)
      completeMs = Math.min(completeMs, completeUntilMs(chains.get(i), cursors.get(i)));
    return new RestorePlan(
        point, backup, cluster, completeMs, omissions.warnings(), omissions.damages());
  }

  private static long completeUntilMs(LogChain chain, LogCursor cursor) {
    return Math.min(chain.untilMs(), cursor.nextMs() - 1);
  }

  // ---- the cluster and the backup

  /// The cluster whose data a request asks for.
  StoredCluster clusterOf(RestoreRequest request) throws IOException {
    String id = request.clusterId();
    if (request.backupId() != null) {
      StoredCluster owner = ownerOf(request.backupId());
      if (id == null || id.equals(owner.id())) return owner;
      throw new IOException(
          "Expected backup %d to be of cluster %s, but it is of cluster %s"
              .formatted(request.backupId(), id, owner.id()));
    }
    List<StoredCluster> all = contents.withBackups();
    if (all.isEmpty() && !contents.unknown().isEmpty())
      throw incomplete(contents.unknown().getLast());
    if (all.isEmpty())
      throw new IOException("Expected a complete backup in the store, but there is none");
    if (id == null) return onlyCurrent(request, all);
    StoredCluster named = contents.cluster(id);
    if (named != null && !named.backups().isEmpty()) return named;
    throw new IOException(
        "Expected backups of cluster %s in the store, but it only has those of %s"
            .formatted(id, all.stream().map(StoredCluster::id).collect(Collectors.joining(", "))));
  }

  private StoredCluster ownerOf(long backupId) throws IOException {
    StoredCluster owner = contents.ownerOf(backupId);
    if (owner != null) return owner;
    for (Backup each : contents.backups()) if (each.id() == backupId) throw incomplete(each);
    List<String> ids = contents.backups().stream().map(each -> "" + each.id()).toList();
    throw new IOException(
        "Expected backup %d in the store, but there %s"
            .formatted(backupId, ids.isEmpty() ? "is none" : "are only " + String.join(", ", ids)));
  }

  private StoredCluster onlyCurrent(RestoreRequest request, List<StoredCluster> all)
      throws IOException {
    long toMs = request.untilMs();
    List<StoredCluster> begun =
        all.stream()
            .filter(each -> each.backups().getFirst().createdAt().toEpochMilli() <= toMs)
            .toList();
    if (begun.isEmpty()) throw noBackupBefore(toMs);
    List<StoredCluster> current = lineages.current(begun);
    if (current.size() == 1) return current.getFirst();
    var choices = new LinkedHashMap<RestoreRequest, String>();
    for (StoredCluster each : current) choices.put(request.in(each.id()), lineages.describe(each));
    throw new AmbiguousRestoreException(choices);
  }

  private Backup backupOf(RestoreRequest request, StoredCluster cluster) throws IOException {
    long fromMs = Objects.requireNonNullElse(request.fromMs(), request.untilMs());
    for (Backup backup : cluster.backups().reversed()) {
      if (request.backupId() == null) {
        if (backup.isComplete() && isFromBefore(backup, fromMs)) return backup;
      } else if (backup.id() == request.backupId()) {
        if (!backup.isComplete()) throw incomplete(backup);
        if (request.isBackupOnly() || beginsBy(backup, fromMs)) return backup;
        throw new IOException(
            "Expected backup %d to be from before %s, but it is later. Choose an earlier backup"
                .formatted(backup.id(), text(fromMs)));
      }
    }
    Backup last = cluster.backups().getLast();
    throw fromMs == LATEST ? incomplete(last) : noBackupBefore(fromMs);
  }

  boolean isFromBefore(Backup backup, long timeMs) throws IOException {
    return backup.createdAt().toEpochMilli() <= timeMs && beginsBy(backup, timeMs);
  }

  private boolean beginsBy(Backup backup, long timeMs) throws IOException {
    return firstLogs(backup).stream().allMatch(log -> log.head().start().timeMs() <= timeMs);
  }

  private static IOException incomplete(Backup backup) {
    return new IOException(
        "Expected backup %d to be complete, but %s".formatted(backup.id(), problemOf(backup)));
  }

  /// Why a backup is not complete.
  static String problemOf(Backup backup) {
    var problems = new ArrayList<String>();
    if (!backup.damage().isEmpty()) problems.add("it is damaged: " + backup.damage());
    else if (backup.partitionCount() == 0) problems.add("it was partly deleted");
    for (int id = 1; id <= backup.partitionCount(); id++) {
      int partitionId = id;
      Part part =
          backup.parts().stream()
              .filter(p -> p.partitionId() == partitionId)
              .findAny()
              .orElse(null);
      if (part == null) problems.add("partition %d is missing".formatted(id));
      else if (part.progress() == Progress.FAILED)
        problems.add("partition %d has failed: %s".formatted(id, part.failure()));
      else if (part.progress() != Progress.COMPLETED)
        problems.add("partition %d is still being stored".formatted(id));
    }
    return String.join("; ", problems);
  }

  // ---- the log

  /// @return one for each partition, or none if a partition has shipped nothing after the backup
  private List<ShippedLog> firstLogs(Backup backup) throws IOException {
    var all = new ArrayList<ShippedLog>();
    int missing = 0;
    for (int id = 1; backup.hasLog() && id <= backup.partitionCount(); id++) {
      ShippedLog log = ShippedLog.find(logs, backup.id(), id);
      if (log == null) missing = id;
      else all.add(log);
    }
    if (missing == 0) return Collections.unmodifiableList(all);
    // The cluster may have ended before all partitions had begun to ship.
    if (all.stream().allMatch(log -> log.untilMs() <= log.head().start().timeMs() + GRACE_MS))
      return List.of();
    throw new DamagedLogException(
        "Expected a shipped log in %s, as other partitions have one, but there is none"
            .formatted(logs.locate(backup.id(), missing)));
  }

  /// The logs of all partitions after a backup, up to a time or to a damaged file.
  List<LogChain> chains(Backup backup, long toMs) throws IOException {
    var chains = new ArrayList<LogChain>();
    for (ShippedLog log : firstLogs(backup))
      chains.add(LogChain.follow(logs, backup.id(), chains.size() + 1, log, toMs));
    return chains;
  }

  private void checkReach(Backup backup, List<LogChain> chains, long toMs) throws IOException {
    if (chains.isEmpty() && toMs != LATEST)
      throw notShipped(toMs, "backup %d has no shipped log".formatted(backup.id()));
    for (LogChain chain : chains) {
      if (chain.damage() != null) throw new DamagedLogException(chain.damage());
      if (toMs != LATEST && toMs > chain.overdueMs())
        throw notShipped(
            toMs,
            "that of partition %d ends at %s"
                .formatted(chain.partitionId(), text(chain.untilMs())));
    }
  }

  /// Moves partitions back until none has received what another has not sent. Each step is forced,
  /// so the result is the latest consistent one. The marks of a backup are consistent (ADR 29).
  private List<LogCursor> consistentCut(List<LogChain> chains, long toMs) throws IOException {
    var cursors = new ArrayList<LogCursor>();
    for (LogChain chain : chains)
      cursors.add(new LogCursor(logs, chain.start(), chain.files(), toMs));
    for (boolean hasMoved = true; hasMoved; ) {
      hasMoved = false;
      for (int id = 1; id <= cursors.size(); id++) {
        LogCursor own = cursors.get(id - 1);
        for (int other = 1; other <= cursors.size(); other++) {
          MailCount theirs = cursors.get(other - 1).mail(id);
          while (!own.isAtStart() && own.mail(other).isAheadOf(theirs)) {
            own.moveBack();
            hasMoved = true;
          }
        }
      }
    }
    return cursors;
  }

  private static List<RestorePoint.End> ends(
      List<LogChain> chains, List<LogCursor> cursors, long toMs) {
    long newestMs = cursors.stream().mapToLong(LogCursor::timeMs).max().orElse(0);
    var ends = new ArrayList<RestorePoint.End>();
    for (int i = 0; i < chains.size(); i++) {
      LogChain chain = chains.get(i);
      long index = cursors.get(i).index();
      ends.add(
          new RestorePoint.End(
              chain.partitionId(),
              chain.start().index(),
              index,
              cursors.get(i).timeMs(),
              chain.untilMs(),
              toMs == LATEST ? chain.overdueMs() < newestMs : chain.untilMs() < toMs,
              chain.files().stream().filter(file -> file.firstIndex() <= index).toList()));
    }
    return ends;
  }

  /// A log that ends shortly before a gap may be that of an idle partition, or may lack changes.
  /// Only the operator can decide to accept that.
  private void refuseGap(StoredCluster cluster, long toMs) throws IOException {
    var clusters = new ArrayList<>(List.of(cluster));
    for (StoredCluster later : lineages.successors(cluster, contents.withBackups()))
      if (!lineages.isCopy(later)) clusters.add(later);
    for (BackupState.Gap gap : BackupRanges.gaps(BackupRanges.of(clusters, logs)))
      if (gap.fromMs() < toMs && toMs < gap.toMs())
        throw new IOException(
            "Expected a time that the shipped log covers, but %s is in the gap from %s to %s"
                .formatted(text(toMs), text(gap.fromMs()), text(gap.toMs())));
  }

  private IOException noBackupBefore(long timeMs) throws IOException {
    return new IOException(
        "Expected a complete backup from before %s, but there is none. %s"
            .formatted(text(timeMs), describeRanges()));
  }

  private IOException notShipped(long toMs, String reason) throws IOException {
    return new IOException(
        "Expected a shipped log that reaches %s, but %s. %s"
            .formatted(text(toMs), reason, describeRanges()));
  }

  private String describeRanges() throws IOException {
    boolean namesClusters = contents.withBackups().size() > 1;
    List<String> ranges =
        BackupRanges.of(contents.withBackups(), logs).stream()
            .map(
                range ->
                    "from %s to %s".formatted(text(range.fromMs()), text(range.toMs()))
                        + (namesClusters ? " of cluster " + range.clusterId() : ""))
            .toList();
    return ranges.isEmpty()
        ? "The store has no shipped log: restore a backup with --backup=ID"
        : "Use --to-time=latest, or a time " + String.join(", or ", ranges);
  }
}
