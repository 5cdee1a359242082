package io.skep.partition.replica;

import static java.util.Objects.requireNonNullElse;

import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.admission.ReplicaHold;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.domain.engine.kernel.store.ArchiveException;
import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.partition.history.ReplicaHistory;
import io.skep.partition.log.OutcomeChecks;
import io.skep.partition.log.Sequencer;
import io.skep.partition.state.EngineTurns;
import io.skep.partition.state.PartitionOrigin;
import io.skep.partition.time.PartitionTimeGuard;
import io.skep.partition.usage.ProcessUsage;
import io.skep.partition.usage.SafeMode;
import io.skep.port.in.LoadReport.PartitionLoad;
import io.skep.port.in.NodeStatus.OutboxReport;
import io.skep.port.in.NodeStatus.PartitionReport;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.Checkpoint;
import io.skep.port.out.Clock;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.OtherHistoryException;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.PartitionLogs;
import io.skep.port.out.RecordSink;
import io.skep.port.out.Replica;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.StoredState;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;

/// This broker's replica of one partition: runs what the log holds, and if it leads, answers and
/// does what the turns ask of the outside.
public final class PartitionReplica implements Replica {
  /// Keeps a disk that fails every read from reopening a replica without a pause.
  private static final long REPAIR_AFTER_MS = 1_000;

  private final int partitionId;
  private final RecordSink recordSink;
  private final OperatorLog operatorLog;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Runnable reopen;
  private final ReplicaAssembly parts;
  private final LogAssembly log;
  private final HistoryAssembly history;
  private final LeaderAssembly leader;
  private final ReplicaProgress progress;
  private final Sequencer sequencer;
  private final EngineTurns turns;
  private final EntryApplier applier;
  private long termBeforeOpen;

  /// @param reopen has another replica take this one's place soon, which goes on from the last
  ///   checkpoint; `null` if the log cannot be run again
  public PartitionReplica(
      PartitionOrigin origin, PartitionEnvironment environment, Consumer<PartitionReplica> reopen) {
    partitionId = origin.partitionId();
    recordSink = environment.records();
    operatorLog = environment.log();
    clock = environment.clock();
    scheduler = environment.scheduler();
    this.reopen = reopen == null ? null : () -> reopen.accept(this);
    parts = new ReplicaAssembly(origin, environment, this.reopen);
    log = parts.log;
    history = parts.history;
    leader = parts.leader;
    progress = log.progress;
    sequencer = log.sequencer;
    turns = parts.turns;
    applier = new EntryApplier(partitionId, environment, parts);
  }

  /// @param opened what drives this replica. It may have been made leader before the log was handed
  ///   over: then it begins to lead now, and until then nothing can have been proposed.
  public synchronized void opened(PartitionLog opened) {
    history.status.watchReplay(opened.progress());
    log.skips.opened(opened.progress().snapshotIndex());
    progress.log = opened;
    sequencer.use(opened);
    history.own.open();
    followCatchUp(opened);
    if (termBeforeOpen > 0) lead(termBeforeOpen);
    else history.status.become(PartitionRole.FOLLOWER, opened.progress().term());
  }

  /// To be called before this broker reports that it has a layout.
  public void follow(ClusterLayout layout) {
    progress.layout = layout;
    parts.intake.closing(layout.isClosing(partitionId));
    history.own.follow(List.copyOf(layout.holders(partitionId)));
  }

  public boolean isLeading() {
    return sequencer.isLeading();
  }

  public EngineTurns turns() {
    return turns;
  }

  public ReplicaHistory history() {
    return history.own;
  }

  public void submit(
      PartitionRequest command, byte[] encoded, JobsAvailable session, Reply.Listener listener) {
    parts.intake.submit(command, encoded, session, listener);
  }

  @Override
  public void apply(long index, byte[] content, PartitionLog.Proposal own) {
    applier.apply(index, content, own);
  }

  @Override
  public void committed(long index) {
    if (leader.shipper != null) leader.shipper.notes().committed(index);
    log.withheld.release(index);
  }

  @Override
  public synchronized void leading(long term) {
    if (progress.log == null) termBeforeOpen = term;
    else lead(term);
  }

  private void lead(long term) {
    turns.inTurn(() -> leadInTurn(term));
  }

  private void leadInTurn(long term) {
    leader.inbound.lead(turns.engine().state());
    leader.leadership.start(
        turns.engine(), term, () -> history.status.become(PartitionRole.LEADER, term));
    operatorLog.info("Partition %d is led by this broker, term %d".formatted(partitionId, term));
  }

  @Override
  public void hold() {
    sequencer.hold();
  }

  @Override
  public void release() {
    sequencer.release();
  }

  @Override
  public boolean isDrained() {
    return sequencer.isDrained();
  }

  @Override
  public boolean isAwaited() {
    return !leader.deferred.isEmpty();
  }

  @Override
  public synchronized void notLeading() {
    termBeforeOpen = 0;
    boolean wasLeading = sequencer.isLeading();
    leader.leadership.stop();
    if (wasLeading) history.status.become(PartitionRole.FOLLOWER);
  }

  @Override
  public void failed(Throwable cause) {
    history.status.breakDown();
    notLeading();
    log.withheld.withdraw();
    history.status.become(PartitionRole.INACTIVE);
    if (cause instanceof OtherHistoryException)
      operatorLog.info("Partition %d has stopped and keeps its files".formatted(partitionId));
    else
      operatorLog.error(
          "Partition %d has stopped: %s"
              .formatted(
                  partitionId, requireNonNullElse(applier.failedCommand(), "its log failed")),
          cause);
    if (cause instanceof ArchiveException && canBeRepaired())
      scheduler.schedule(REPAIR_AFTER_MS, reopen);
  }

  /// Opening a replica again finds its damage, and uses an older snapshot or the other replicas.
  private boolean canBeRepaired() {
    ClusterLayout layout = progress.layout;
    return reopen != null
        && layout != null
        && layout.holders(partitionId).size() >= PartitionLogs.LEAST_FOR_REPAIR;
  }

  /// What the broker itself has to do waits while there is no room.
  public void roomChanged() {
    history.status.publishAgain();
    history.status.handOverIfBlocked(progress.log);
    sequencer.roomChanged();
  }

  /// The broker has checked its clock, which it does once a second.
  public void clockChecked() {
    if (log.time.endWait()) sequencer.roomChanged();
    log.time.undoRetractedTime(log.commands::propose);
    leader.holder.choose();
    history.status.followStall(log.watch.stall() != null);
    PartitionLog open = progress.log;
    history.status.followClock();
    history.status.handOverIfBlocked(open);
    if (open == null) return;
    history.status.followReplay(open.progress());
    history.status.followDisk(open);
    followCatchUp(open);
  }

  private void followCatchUp(PartitionLog open) {
    if (parts.documents == null) return;
    ReplicaHold hold = open.hold();
    parts.documents.followCatchUp(hold != null && hold.reason() == ReplicaHold.Reason.CATCHING_UP);
  }

  /// Whether the log has waited too long for the disk, as of the last [#clockChecked].
  public boolean isDiskHanging() {
    return history.status.isDiskHanging();
  }

  public int partitionId() {
    return partitionId;
  }

  public SafeMode safeMode() {
    return leader.safeMode;
  }

  /// Whether this replica leads, or has caught up with a leader since it was opened.
  public boolean hasCaughtUp() {
    PartitionLog open = progress.log;
    return isLeading() || (open != null && open.hasCaughtUp());
  }

  /// See [io.skep.partition.usage.UsageMeter#all].
  public List<ProcessUsage> usage() {
    return leader.usage.all();
  }

  /// The replica's holds, stall and safe mode. Does not wait for the engine.
  public PartitionLoad load() {
    var heldMs = new LinkedHashMap<ProcessName, Long>();
    for (Hold hold : leader.holder.holds().processes())
      heldMs.put(hold.process(), Math.max(0, clock.nowMs() - hold.sinceMs()));
    return new PartitionLoad(partitionId, leader.safeMode.isOn(), heldMs, log.watch.stall());
  }

  /// The oldest message that another partition has not acknowledged.
  public OutboxReport outbox() {
    return leader.mail.report();
  }

  /// See [PartitionTimeGuard#aheadMs].
  public long timeAheadMs() {
    return log.time.aheadMs();
  }

  @Override
  public boolean isFitToLead(int nodeId) {
    return history.status.isFitToLead(nodeId);
  }

  @Override
  public List<Integer> bestConnected(List<Integer> candidates) {
    return history.status.bestConnected(candidates);
  }

  @Override
  public void use(Archive archive) {
    turns.use(archive);
  }

  @Override
  public Checkpoint checkpoint() {
    log.outcomeGuard.checkpoint();
    log.skips.checkpoint();
    return turns.checkpoint(history.publisher::secure);
  }

  @Override
  public boolean wantsCheckpoint() {
    return turns.wantsCheckpoint()
        || log.outcomeGuard.wantsCheckpoint()
        || log.skips.wantsCheckpoint()
        || (leader.shipper != null && leader.shipper.wantsCheckpoint());
  }

  @Override
  public long droppableIndex() {
    return leader.shipper == null ? Long.MAX_VALUE : leader.shipper.droppableIndex();
  }

  @Override
  public boolean hasLongReplay() {
    return turns.hasLongReplay();
  }

  @Override
  public boolean needsCheckpoint() {
    return turns.needsCheckpoint();
  }

  @Override
  public long erasedIndex() {
    return parts.erasure.logIndex();
  }

  @Override
  public boolean postponesCheckpoint() {
    return history.publisher.holdsLog();
  }

  @Override
  public void restore(StoredState stored) throws IOException {
    turns.restore(stored);
    if (parts.documents != null) parts.documents.restored();
    if (leader.shipper != null) turns.inTurn(leader.shipper.notes()::restored);
    progress.outcomes = new OutcomeChecks();
    progress.position = turns.engine().position();
    turns.inTurn(() -> parts.erasure.follow(turns.engine().state(), progress.position));
    turns.inTurn(() -> leader.safeMode.follow(turns.engine()));
    recordSink.restored(partitionId, progress.position);
    history.own.restored();
  }

  /// `null` until it is open.
  public PartitionLog log() {
    return progress.log;
  }

  /// Takes no more commands, and waits for those on their way.
  public void stopIntake() {
    parts.intake.stop();
  }

  /// Commands on their way that will be answered soon; those that wait for something to happen do
  /// not count.
  public int inFlight() {
    return sequencer.inFlight();
  }

  public void close() {
    if (leader.shipper != null) leader.shipper.flush();
    if (parts.documents != null) parts.documents.close();
    notLeading();
    history.status.become(PartitionRole.INACTIVE);
    PartitionLog open = progress.log;
    if (open != null) open.close();
    history.own.close();
    turns.large().close();
    // Unless the disk did not answer in time.
    log.withheld.withdraw();
  }

  public void forget(JobsAvailable session) {
    leader.jobs.forget(session);
  }

  public PartitionReport report() {
    return history.status.report(
        progress.log,
        progress.position,
        history.copies.report(),
        parts.erasure,
        log.watch.stall() != null);
  }
}
