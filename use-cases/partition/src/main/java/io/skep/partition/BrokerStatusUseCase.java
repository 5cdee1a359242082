package io.skep.partition;

import io.skep.domain.cluster.admission.ReplicaHold;
import io.skep.partition.resources.DiskWatch;
import io.skep.partition.time.ClockChecks;
import io.skep.port.in.ClockReport;
import io.skep.port.in.LoadReport;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.PartitionStatuses;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.in.document.DocumentReport;
import io.skep.port.out.Membership;
import io.skep.port.out.UncleanExits;
import io.skep.threads.ThreadWatch;
import io.skep.threads.status.NetworkChecks;
import io.skep.threads.status.StartProgress;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How a broker is.
@Singleton
final class BrokerStatusUseCase implements NodeStatus {
  private static final Check ALIVE = new Check("brokerLive", true, "");

  /// Longer than an election, or a handover because of a broken link.
  private static final long LATE_MESSAGE_MS = 60_000;

  private final StartProgress start;
  private final PartitionStatuses partitions;
  private final DiskWatch disk;
  private final ThreadWatch threads;
  private final DirectoryCopy directory;
  private final Membership membership;
  private volatile boolean wasReady;

  @Inject
  BrokerStatusUseCase(
      StartProgress start,
      PartitionStatuses partitions,
      DiskWatch disk,
      ThreadWatch threads,
      DirectoryCopy directory,
      Membership membership) {
    this.membership = membership;
    this.directory = directory;
    this.start = start;
    this.partitions = partitions;
    this.disk = disk;
    this.threads = threads;
    threads.start();
  }

  @Override
  public Report startup() {
    return new Report(List.of(start.check("brokerStartup")));
  }

  /// Ready once commands can be run on all partitions and its replicas have caught up, and for ever
  /// after: a broker that loses a partition must not lose its clients for the others as well. The
  /// exception is a broker that waits for a restart because Raft has closed.
  @Override
  public Report readiness() {
    return new Report(List.of(ready())).and(directory.readiness()).and(closedRaft());
  }

  @Override
  public Report serving() {
    return readiness().and(List.of(NetworkChecks.leaders(membership), threads.checkForClients()));
  }

  @Override
  public Report health() {
    return new Report(
            Stream.concat(
                    Stream.of(ready(), start.check("brokerStartup"), threads.check()),
                    Stream.of(
                            well(),
                            hangingDisk(),
                            failingCheckpoints(),
                            lateMessages(),
                            heldReplicas(),
                            ClockChecks.of(clock()),
                            documentTrouble(),
                            pendingErasures())
                        .flatMap(checks -> checks))
                .toList())
        .and(closedRaft())
        .and(restarts())
        .and(LoadChecks.of(load()))
        .and(NetworkChecks.health(membership))
        .and(directory.health())
        .and(Check.ofGuards(membership.guards()));
  }

  /// Alive while it answers, its connections are served and Raft is open. A supervisor restarts a
  /// broker that fails this check, which would not shorten a recovery or free disk space.
  @Override
  public Report liveness() {
    // An event loop may be waiting for a stalled partition, and a restart would repeat its entry.
    boolean isStalled = load().partitions().stream().anyMatch(each -> each.stall() != null);
    return new Report(isStalled ? List.of(ALIVE) : List.of(ALIVE, threads.check()))
        .and(closedRaft());
  }

  @Override
  public LoadReport load() {
    return partitions.load();
  }

  @Override
  public Map<Integer, List<LoadReport.Usage>> processUsage() {
    return partitions.processUsage();
  }

  private List<Check> closedRaft() {
    String closed = partitions.closedRaft();
    return closed == null
        ? List.of()
        : List.of(new Check("raft", false, closed + ": restart this broker"));
  }

  @Override
  public boolean hasClosedRaft() {
    return partitions.closedRaft() != null;
  }

  /// A detail, because the broker works again, and a failing check would delay a rolling restart.
  private List<Check> restarts() {
    UncleanExits exits = uncleanExits();
    return exits.recent() == 0 ? List.of() : List.of(new Check("restarts", true, exits.summary()));
  }

  @Override
  public UncleanExits uncleanExits() {
    return partitions.uncleanExits();
  }

  @Override
  public long stateBytes(int partitionId) {
    return partitions.stateBytes(partitionId);
  }

  @Override
  public OptionalInt nodeId() {
    return partitions.nodeId();
  }

  @Override
  public int brokenLinks() {
    return membership.reachability().own().size();
  }

  @Override
  public List<PartitionReport> partitions() {
    return partitions.all();
  }

  @Override
  public List<ReplicaHold> holds() {
    return partitions.holds();
  }

  private Stream<Check> heldReplicas() {
    var byDetail = new LinkedHashMap<String, List<Integer>>();
    for (ReplicaHold hold : holds())
      byDetail.computeIfAbsent(hold.detail(), _ -> new ArrayList<>()).add(hold.partitionId());
    var details = new StringJoiner("; ");
    byDetail.forEach((detail, ids) -> details.add("partitions %s: %s".formatted(ids, detail)));
    return byDetail.isEmpty()
        ? Stream.of()
        : Stream.of(new Check("replicaData", false, details.toString()));
  }

  private Stream<Check> hangingDisk() {
    List<Integer> ids = partitions.withHangingDisk();
    if (ids.isEmpty()) return Stream.of();
    String detail = "the disk of '%s' is slow or hangs: a sync of partitions %s has not returned";
    return Stream.of(new Check("diskSync", false, detail.formatted(disk.directory(), ids)));
  }

  private Stream<Check> failingCheckpoints() {
    var failures = new StringJoiner("; ");
    partitions
        .checkpointFailures()
        .forEach(
            (id, cause) ->
                failures.add("partition %d cannot write a checkpoint: %s".formatted(id, cause)));
    return failures.length() == 0
        ? Stream.of()
        : Stream.of(new Check("checkpoint", false, failures.toString()));
  }

  @Override
  public List<OutboxReport> outboxes() {
    return partitions.outboxes();
  }

  /// A detail, because the fault is at the receiver or in the network.
  private Stream<Check> lateMessages() {
    var late = new StringJoiner("; ");
    for (OutboxReport each : outboxes())
      if (each.ageMs() >= LATE_MESSAGE_MS)
        late.add(
            "a message from partition %d to partition %d has waited for %d s"
                .formatted(each.partitionId(), each.receiverId(), each.ageMs() / 1_000));
    return late.length() == 0 ? Stream.of() : Stream.of(new Check("outbox", true, late.toString()));
  }

  @Override
  public List<DiskReport> disks() {
    return disk.reports();
  }

  @Override
  public DocumentReport documents() {
    return partitions.documents();
  }

  @Override
  public ClockReport clock() {
    return partitions.clock();
  }

  /// A copy that no other replica has is a detail, because nothing brings it back. While copies are
  /// being fetched the check is down, so that no other broker is stopped meanwhile.
  private Stream<Check> documentTrouble() {
    DocumentReport report = documents();
    if (!report.diskFailure().isEmpty())
      return Stream.of(new Check("documents", false, "disk failure: " + report.diskFailure()));
    if (report.isFetching())
      return Stream.of(
          new Check(
              "documents",
              false,
              "this broker is fetching documents from other replicas: stop no other broker yet"));
    String missing = "documents without an intact copy on this broker: " + report.missing();
    return report.missing() == 0 ? Stream.of() : Stream.of(new Check("documents", true, missing));
  }

  /// A detail: it ends by itself, and no restart would help if it does not.
  private Stream<Check> pendingErasures() {
    var left = new StringJoiner("; ");
    for (PartitionReport each : partitions.all())
      if (each.erasure() != null && !each.erasure().left().isEmpty())
        left.add(
            "partition %d: %s"
                .formatted(each.partitionId(), String.join(", ", each.erasure().left())));
    return left.length() == 0
        ? Stream.of()
        : Stream.of(new Check("erasure", true, "erased values may still be in " + left));
  }

  private Check ready() {
    if (!wasReady) {
      var reports = partitions.all();
      var missing =
          reports.stream()
              .filter(partition -> partition.role().equals("INACTIVE") || !partition.served())
              .map(partition -> Integer.toString(partition.partitionId()))
              .collect(Collectors.joining(", "));
      if (reports.isEmpty() && !partitions.isSpare())
        return new Check("brokerReady", false, "no partition is open");
      if (!missing.isEmpty()) {
        return new Check(
            "brokerReady",
            false,
            "partitions that do not accept commands yet, or are catching up: " + missing);
      }
      if (!start.isThrough()) return new Check("brokerReady", false, "startup is not complete");
      wasReady = true;
    }
    return new Check("brokerReady", true, "");
  }

  private Stream<Check> well() {
    var reports = partitions.all();
    var ill =
        reports.stream()
            .filter(partition -> !partition.healthy())
            .map(partition -> Integer.toString(partition.partitionId()))
            .collect(Collectors.joining(", "));
    boolean enough = disk.isEnoughToProcess();
    return Stream.of(
        new Check("diskSpace", enough, enough ? "" : disk.shortage()),
        ill.isEmpty()
            ? new Check("brokerStatus", true, "")
            : new Check("brokerStatus", false, "unhealthy partitions: " + ill));
  }
}
