package io.skep.partition;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.admission.ReplicaHold;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.DocumentRequest;
import io.skep.domain.protocol.PartitionQuery;
import io.skep.domain.protocol.PartitionQuery.ReadBrokerReport;
import io.skep.domain.protocol.PartitionQuery.ReadLayout;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PeerCall.AppendEntries;
import io.skep.domain.protocol.QueryResult.LayoutRead;
import io.skep.domain.protocol.RecoveryCall;
import io.skep.partition.document.DocumentCopies;
import io.skep.partition.jobs.PollerReports;
import io.skep.partition.layout.ForcedRecovery;
import io.skep.partition.layout.HeldReplicas;
import io.skep.partition.layout.LayoutFollower;
import io.skep.partition.replica.PartitionEnvironment;
import io.skep.partition.replica.PartitionReplica;
import io.skep.partition.resources.DiskWatch;
import io.skep.partition.resources.HeapRoom;
import io.skep.partition.time.ClockWatch;
import io.skep.partition.time.GuardedClock;
import io.skep.port.in.ClockReport;
import io.skep.port.in.LoadReport;
import io.skep.port.in.Node;
import io.skep.port.in.NodeStatus.OutboxReport;
import io.skep.port.in.NodeStatus.PartitionReport;
import io.skep.port.in.PartitionCommands;
import io.skep.port.in.PartitionSettings;
import io.skep.port.in.PartitionStatuses;
import io.skep.port.in.admin.ClusterPlan;
import io.skep.port.in.document.DocumentReport;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.Layouts;
import io.skep.port.out.Membership;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.PartitionLogs;
import io.skep.port.out.Reply;
import io.skep.port.out.UncleanExits;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A broker: the partitions it holds, from start to stop.
@Singleton
final class BrokerUseCase implements Node, PartitionCommands, PartitionStatuses, ClusterPlan {

  private final int self;
  private final PartitionLogs logs;
  private final Membership membership;
  private final DiskWatch disk;
  private final HeapRoom heap;
  private final GuardedClock clock;
  private final ClockWatch clockWatch;
  private final Optional<DocumentCopies> documentCopies;

  /// `null` where the cluster cannot be changed, as the follower is.
  private final Layouts layouts;

  private final LayoutFollower follower;
  private final HeldReplicas replicas;

  /// `null` where the data is kept in memory.
  private final ForcedRecovery recovery;

  private final PollerReports pollers;
  private final LoadWatch load;

  /// A provider, since they lead back here.
  private final Provider<BrokerReports> reports;

  /// What holds until there is a change.
  private volatile ClusterLayout first;

  private volatile boolean isLayoutLoaded;
  private volatile boolean isStarted;

  @Inject
  BrokerUseCase(
      PartitionEnvironment environment, PartitionLogs logs, Provider<BrokerReports> reports) {
    this.reports = reports;
    this.logs = logs;
    this.self = environment.settings().nodeId();
    this.membership = environment.membership();
    this.disk = environment.disk();
    this.heap = environment.heap();
    this.documentCopies = environment.documents();
    this.clock = environment.clock();
    clockWatch =
        new ClockWatch(
            self,
            environment.settings().clusterSize(),
            clock,
            environment.scheduler(),
            membership,
            environment.brokers(),
            environment.log());
    pollers = new PollerReports(environment.clock());
    layouts = logs.layouts().orElse(null);
    load = new LoadWatch(environment, this::openReplicas);
    replicas =
        new HeldReplicas(
            environment.settings().nodeId(),
            environment.settings(),
            environment.clock(),
            environment.scheduler(),
            environment.membership(),
            environment.records(),
            environment.feed(),
            environment.log(),
            environment.documents(),
            logs,
            (origin, reopen) -> load.prepare(new PartitionReplica(origin, environment, reopen)));
    follower =
        layouts == null
            ? null
            : new LayoutFollower(
                environment.settings().nodeId(),
                environment.settings().stepLimits(),
                environment.clock(),
                environment.scheduler(),
                environment.membership(),
                environment.leaders(),
                environment.records(),
                environment.log(),
                environment.documents(),
                environment.retention(),
                layouts,
                replicas);
    recovery =
        logs.recoveries()
            .map(store -> new ForcedRecovery(environment, layouts, store, replicas, this::newest))
            .orElse(null);
    PartitionSettings settings = environment.settings();
    first = ClusterLayout.first(settings.clusterSize(), settings.distribution());
  }

  @Override
  public void start() {
    // The Internal API has started, and has published the stored layout if there is one.
    isLayoutLoaded = true;
    disk.onChange(() -> replicas.all().forEach(PartitionReplica::roomChanged));
    disk.start();
    heap.start();
    load.start(logs);
    clockWatch.start(this::everySecond);
    if (layouts != null) first = layouts.await(first);
    replicas.open(first);
    isStarted = true;
    if (recovery != null) recovery.start();
    membership.onChange(_ -> topologyChanged());
    topologyChanged();
  }

  private void everySecond() {
    replicas.all().forEach(PartitionReplica::clockChecked);
    load.look();
  }

  private Collection<PartitionReplica> openReplicas() {
    return replicas.all();
  }

  private void topologyChanged() {
    if (follower != null) follower.wake();
  }

  @Override
  public void stop() {
    if (follower != null) follower.stop();
    if (recovery != null) recovery.stop();
    replicas.close();
    clockWatch.stop();
    documentCopies.ifPresent(copies -> copies.files().close());
    disk.stop();
    heap.stop();
  }

  @Override
  public void submit(
      int partitionId,
      PartitionRequest command,
      byte[] encoded,
      JobsAvailable session,
      Reply.Listener listener) {
    if (command instanceof DocumentRequest request && documentCopies.isPresent()) {
      documentCopies.get().answer(request, listener);
      return;
    }
    if (command instanceof PartitionQuery.ReadBrokerTime) {
      listener.onReply(new Reply.Answered(clock.read()));
      return;
    }
    if (command instanceof RecoveryCall call) {
      recover(call, listener);
      return;
    }
    if (command instanceof ReadBrokerReport) {
      listener.onReply(new Reply.Answered(reports.get().report(newest())));
      return;
    }
    PartitionReplica replica = replicas.get(partitionId);
    if (replica == null) {
      listener.onReply(
          new Reply.Refused(
              Reply.Reason.NOT_LEADER,
              "Expected this broker to hold partition %d, but it holds %s"
                  .formatted(partitionId, replicas.ids()),
              -1));
      return;
    }
    if (command instanceof AppendEntries entries) replica.log().append(entries, listener);
    else if (command instanceof ReadLayout && replica.isLeading())
      listener.onReply(new Reply.Answered(layout()));
    else if (command instanceof PartitionQuery.ReportPollers report && replica.isLeading())
      listener.onReply(new Reply.Answered(pollers.take(report)));
    else replica.submit(command, encoded, requireNonNull(session), listener);
  }

  private void recover(RecoveryCall call, Reply.Listener listener) {
    if (recovery != null) {
      recovery.answer(call, listener);
      return;
    }
    String message =
        "Expected a broker that stores its data on disk, but this one keeps it in memory";
    listener.onReply(new Reply.Answered(new Rejection(Rejection.Reason.INVALID_ARGUMENT, message)));
  }

  @Override
  public void sessionClosed(JobsAvailable session) {
    replicas.all().forEach(replica -> replica.forget(session));
  }

  @Override
  public LayoutRead layout() {
    ClusterLayout layout = newest();
    var waits = new StringJoiner("; ");
    if (layout.step() != null)
      layouts
          .progress()
          .forEach(
              (nodeId, progress) -> {
                if (progress.waitsIn(layout))
                  waits.add("%s (reported by broker %d)".formatted(progress.waitingFor(), nodeId));
              });
    return new LayoutRead(layout, waits.toString(), layouts != null);
  }

  @Override
  public boolean isLayoutLoaded() {
    return isLayoutLoaded;
  }

  private ClusterLayout newest() {
    return Objects.requireNonNullElse(membership.topology().layout(), first);
  }

  @Override
  public void rebalance() {
    replicas.all().stream().map(PartitionReplica::log).forEach(PartitionLog::rebalance);
  }

  @Override
  public List<PartitionReport> all() {
    return newest().heldBy(self).stream().map(held -> report(held.partitionId())).toList();
  }

  private PartitionReport report(int partitionId) {
    PartitionReplica replica = replicas.get(partitionId);
    return replica != null
        ? replica.report()
        : new PartitionReport(
            partitionId, PartitionRole.INACTIVE.name(), 0, 0, -1, -1, -1, false, false, null, null);
  }

  @Override
  public List<ReplicaHold> holds() {
    String problem = recovery == null ? null : recovery.problem();
    if (problem != null)
      return newest().heldBy(self).stream()
          .map(held -> new ReplicaHold(held.partitionId(), ReplicaHold.Reason.NO_MAJORITY, problem))
          .toList();
    return replicas.all().stream().map(each -> each.log().hold()).filter(Objects::nonNull).toList();
  }

  @Override
  public List<OutboxReport> outboxes() {
    return replicas.all().stream().map(PartitionReplica::outbox).toList();
  }

  @Override
  public List<Integer> withHangingDisk() {
    var ids = new ArrayList<Integer>();
    for (int partitionId : replicas.ids()) {
      PartitionReplica replica = replicas.get(partitionId);
      if (replica != null && replica.isDiskHanging()) ids.add(partitionId);
    }
    return ids;
  }

  @Override
  public Map<Integer, String> checkpointFailures() {
    var failures = new TreeMap<Integer, String>();
    for (int partitionId : replicas.ids()) {
      PartitionReplica replica = replicas.get(partitionId);
      String failure = replica == null ? null : replica.log().checkpointFailure();
      if (failure != null) failures.put(partitionId, failure);
    }
    return failures;
  }

  @Override
  public LoadReport load() {
    return load.report();
  }

  @Override
  public Map<Integer, List<LoadReport.Usage>> processUsage() {
    return load.usage();
  }

  @Override
  public DocumentReport documents() {
    return documentCopies.map(DocumentCopies::report).orElse(DocumentReport.NONE);
  }

  @Override
  public ClockReport clock() {
    var aheadMs = new TreeMap<Integer, Long>();
    for (int partitionId : replicas.ids()) {
      PartitionReplica replica = replicas.get(partitionId);
      if (replica != null && replica.isLeading()) aheadMs.put(partitionId, replica.timeAheadMs());
    }
    return new ClockReport(clock.offsetMs(), clock.problem(), aheadMs);
  }

  @Override
  public @Nullable String closedRaft() {
    return logs.closedRaft();
  }

  @Override
  public UncleanExits uncleanExits() {
    return logs.uncleanExits();
  }

  @Override
  public long stateBytes(int partitionId) {
    PartitionReplica replica = replicas.get(partitionId);
    return replica == null ? 0 : replica.log().stateBytes();
  }

  @Override
  public OptionalInt nodeId() {
    return OptionalInt.of(self);
  }

  @Override
  public boolean isSpare() {
    return isStarted && all().isEmpty();
  }
}
