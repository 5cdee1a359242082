package io.skep.partition.replica;

import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.kernel.record.Record;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.domain.engine.process.document.Document;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.partition.backup.BackupWriter;
import io.skep.partition.directory.DirectoryServer;
import io.skep.partition.document.ReplicaDocuments;
import io.skep.partition.history.ChangeFeed;
import io.skep.partition.history.HistoryCopyServer;
import io.skep.partition.history.HistoryExpiryTrigger;
import io.skep.partition.history.HistoryPublisher;
import io.skep.partition.history.HistoryQueries;
import io.skep.partition.history.ReplicaHistory;
import io.skep.partition.inbound.InboundServer;
import io.skep.partition.jobs.JobNews;
import io.skep.partition.jobs.JobRequests;
import io.skep.partition.jobs.JobStreams;
import io.skep.partition.jobs.JobWaiters;
import io.skep.partition.leader.DeferredRequests;
import io.skep.partition.leader.DueTrigger;
import io.skep.partition.leader.LeaderCommands;
import io.skep.partition.leader.Leadership;
import io.skep.partition.leader.LogPadding;
import io.skep.partition.leader.MailSender;
import io.skep.partition.leader.ScaleWatcher;
import io.skep.partition.leader.SpanPublisher;
import io.skep.partition.log.ClusterLogicVersion;
import io.skep.partition.log.Effect;
import io.skep.partition.log.InFlightLimit;
import io.skep.partition.log.OutcomeChecks;
import io.skep.partition.log.OutcomeGuard;
import io.skep.partition.log.PartitionClock;
import io.skep.partition.log.Pending;
import io.skep.partition.log.Sequencer;
import io.skep.partition.log.Withheld;
import io.skep.partition.state.EngineObserver;
import io.skep.partition.state.EngineTurns;
import io.skep.partition.state.PartitionOrigin;
import io.skep.partition.time.PartitionTimeGuard;
import io.skep.port.in.NodeStatus.PartitionReport;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.Checkpoint;
import io.skep.port.out.Clock;
import io.skep.port.out.LogCodec;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.PartitionMetrics.Work;
import io.skep.port.out.RecordSink;
import io.skep.port.out.Replica;
import io.skep.port.out.Reply;
import io.skep.port.out.StoredState;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/// This broker's replica of one partition: runs what the log holds, and if it leads, answers and
/// does what the turns ask of the outside.
public final class PartitionReplica implements Replica {
  private final int partitionId;

  private final LogCodec codec;
  private final Clock clock;
  private final PartitionMetrics metrics;
  private final RecordSink recordSink;
  private final OperatorLog operatorLog;
  private final InFlightLimit limit;

  private final Sequencer sequencer;

  private final DueTrigger dueTrigger;
  private final PartitionTimeGuard time;
  private final LeaderCommands ownCommands;
  private final MailSender mailSender;
  private final BackupWriter backups;

  private final EngineObserver observer;
  private final DeferredRequests deferred;
  private final EngineTurns turns;
  private final HistoryPublisher history;
  private final ReplicaHistory replicaHistory;
  private final HistoryCopyServer offers;
  private final ReplicaStatus standing;
  private final ChangeFeed changes;
  private final DirectoryServer directory;
  private final InboundServer inbound;

  /// `null` on a partition without documents.
  private final ReplicaDocuments documents;

  private final ReplicaErasure erasure;
  private final JobRequests jobs;
  private final SpanPublisher spans;
  private final Leadership leadership;
  private final Intake intake;
  private final ClusterLogicVersion logic;
  private final Withheld withheld = new Withheld();
  private final OutcomeGuard outcomeGuard;
  private volatile OutcomeChecks outcomes = new OutcomeChecks();
  private final Answers answers;
  private long termBeforeOpen;
  private volatile PartitionLog log;
  private volatile long position;

  /// For a log that cannot be run again.
  public PartitionReplica(PartitionOrigin origin, PartitionEnvironment environment) {
    this(origin, environment, null);
  }

  /// @param reopen has another replica take this one's place soon, which goes on from the last
  ///   checkpoint; `null` if the log cannot be run again
  public PartitionReplica(
      PartitionOrigin origin, PartitionEnvironment environment, Consumer<PartitionReplica> reopen) {
    this.partitionId = origin.partitionId();

    this.codec = environment.codec();
    this.clock = environment.clock();
    this.metrics = environment.metrics();
    this.recordSink = environment.records();
    this.operatorLog = environment.log();
    this.limit = new InFlightLimit(environment.settings().limit());
    var partitionClock = new PartitionClock(environment.clock());
    this.time =
        new PartitionTimeGuard(
            environment.clock(), partitionClock, environment.scheduler(), this::hasTestClock);
    this.logic = new ClusterLogicVersion(environment.membership(), environment.codec());
    this.sequencer =
        new Sequencer(
            partitionId,
            environment.codec(),
            partitionClock,
            limit,
            () -> environment.disk().isEnoughToProcess() && time.allowsEntries(),
            () -> outcomes.take(),
            logic,
            environment.heap().partitionBytes());
    this.ownCommands =
        new LeaderCommands(
            partitionId,
            environment.settings(),
            environment.codec(),
            environment.clock(),
            environment.scheduler(),
            sequencer,
            logic);
    this.outcomeGuard = new OutcomeGuard(partitionId, environment.settings(), environment.log());
    var jobWaiters = new JobWaiters(partitionId, environment.log());
    var jobStreams =
        new JobStreams(
            environment.codec(),
            environment.clock(),
            environment.scheduler(),
            sequencer::submit,
            jobWaiters::jobsAvailable,
            type -> environment.metrics().job(partitionId, JobRequests.SKIPPED, type));
    this.dueTrigger =
        new DueTrigger(
            partitionClock, environment.scheduler(), time.delaying(ownCommands::propose));
    this.mailSender =
        new MailSender(
            partitionId,
            environment.codec(),
            environment.scheduler(),
            environment.membership(),
            environment.leaders(),
            environment.log(),
            ownCommands::propose);

    this.observer = new EngineObserver(partitionId, environment.metrics());
    this.deferred =
        new DeferredRequests(
            partitionId, environment.clock(), environment.scheduler(), sequencer::leader);
    this.turns =
        new EngineTurns(
            origin,
            environment.settings(),
            environment.reader(),
            environment.clock(),
            environment.metrics(),
            environment.records(),
            environment.heap());
    this.replicaHistory =
        new ReplicaHistory(
            origin,
            environment.settings().nodeId(),
            environment.clock(),
            environment.scheduler(),
            environment.membership(),
            environment.brokers(),
            environment.feed(),
            environment.log(),
            turns,
            environment.heap().maxBytes(),
            this::publishAgain,
            reopen == null ? null : () -> reopen.accept(this));
    this.standing =
        new ReplicaStatus(
            partitionId,
            environment.settings().nodeId(),
            environment.membership(),
            environment.metrics(),
            environment.disk(),
            environment.clock(),
            replicaHistory::state);
    this.history =
        new HistoryPublisher(
            partitionId, environment.feed(), environment.heap(), turns, withheld, replicaHistory);
    var expiries =
        new HistoryExpiryTrigger(
            partitionId,
            environment.scheduler(),
            environment.log(),
            environment.retention(),
            ownCommands::propose,
            () -> position,
            time::retentionMs,
            () -> replicaHistory.isReady() || !environment.feed().isOpen());
    this.offers =
        new HistoryCopyServer(environment.clock(), environment.feed(), sequencer, replicaHistory);
    this.documents =
        environment
            .documents()
            .filter(_ -> partitionId == Document.PARTITION)
            .map(
                copies ->
                    new ReplicaDocuments(
                            copies,
                            environment.settings().nodeId(),
                            environment.clock(),
                            environment.scheduler(),
                            environment.membership(),
                            environment.brokers(),
                            environment.log(),
                            turns,
                            sequencer,
                            ownCommands)
                        .register())
            .orElse(null);
    this.backups =
        new BackupWriter(
            origin,
            environment.scheduler(),
            environment.records(),
            environment.feed(),
            environment.log(),
            environment.backups(),
            environment.backupAdditions(),
            history::copy);
    var scale = new ScaleWatcher(environment.membership(), mailSender);
    this.changes =
        new ChangeFeed(
            partitionId,
            environment.clock(),
            environment.scheduler(),
            turns,
            withheld,
            sequencer::notLeader);
    this.jobs =
        new JobRequests(
            partitionId,
            environment.clock(),
            environment.metrics(),
            sequencer,
            jobWaiters,
            jobStreams);
    var padding = new LogPadding(environment.scheduler(), ownCommands::propose, () -> log);
    this.erasure = new ReplicaErasure(partitionId, clock, recordSink, environment.feed(), padding);
    this.spans = new SpanPublisher(environment.spans().orElse(null), ownCommands, withheld);
    this.leadership =
        new Leadership(
            origin.restoredId(),
            sequencer,
            partitionClock,
            logic,
            ownCommands,
            scale,
            mailSender,
            List.of(time, spans, backups, padding, dueTrigger, expiries, deferred, jobs, changes));
    this.directory = new DirectoryServer(sequencer);
    this.inbound = new InboundServer(partitionId, sequencer, turns);
    this.intake =
        new Intake(
            partitionId,
            environment.codec(),
            environment.clock(),
            environment.metrics(),
            environment.records(),
            environment.disk(),
            environment.heap(),
            environment.log(),
            environment.backupCalls(),
            sequencer,
            jobs,
            deferred,
            mailSender,
            new HistoryQueries(
                partitionId,
                environment.clock(),
                environment.scheduler(),
                environment.log(),
                environment.history(),
                sequencer,
                replicaHistory,
                () -> position),
            changes,
            offers,
            directory,
            inbound,
            turns);
    this.answers =
        new Answers(
            partitionId,
            environment.clock(),
            environment.metrics(),
            sequencer,
            deferred,
            new JobNews(turns, observer, jobWaiters, jobStreams),
            withheld);
  }

  /// @param log what drives this replica. It may have been made leader before the log was handed
  ///   over: then it begins to lead now, and until then nothing can have been proposed.
  public synchronized void opened(PartitionLog log) {
    this.log = log;
    sequencer.use(log);
    replicaHistory.open();
    if (termBeforeOpen > 0) lead(termBeforeOpen);
    else standing.become(PartitionRole.FOLLOWER, log.progress().term());
  }

  /// To be called before this broker reports that it has a layout.
  public void follow(ClusterLayout layout) {
    intake.closing(layout.isClosing(partitionId));
    replicaHistory.follow(List.copyOf(layout.holders(partitionId)));
  }

  public boolean isLeading() {
    return sequencer.isLeading();
  }

  public EngineTurns turns() {
    return turns;
  }

  public ReplicaHistory history() {
    return replicaHistory;
  }

  public void submit(
      PartitionRequest command, byte[] encoded, JobsAvailable session, Reply.Listener listener) {
    intake.submit(command, encoded, session, listener);
  }

  @Override
  public void apply(long index, byte[] content, PartitionLog.Proposal own) {
    long startNanos = clock.nanoTime();
    boolean done = false;
    try {
      turns.inTurn(() -> applyInTurn(index, content, own));
      done = true;
    } finally {
      if (!done) withheld.undone();
    }
    long nanos = clock.nanoTime() - startNanos;
    metrics.busy(partitionId, Work.ENTRY, nanos);
  }

  private void applyInTurn(long index, byte[] content, PartitionLog.Proposal own) {
    long startNanos = clock.nanoTime();
    long before = turns.engine().position();
    turns.engine().enter(index);
    history.entry(content.length);
    int count;
    if (own instanceof Sequencer.Batch batch) {
      count = batch.commands.size();
      runOwn(batch);
      outcomes.applied(index);
      if (log.isWrittenAfterApplying()) codec.stampOutcomes(content, outcomes.ofLast());
    } else {
      LogCodec.Entry entry = codec.decodeEntry(content);
      checkLogicVersion(entry.batch(), index);
      count = entry.commands().size();
      for (int i = 0; i < count; i++)
        answers.conclude(null, 0, run(entry.commands().get(i), entry.batch(), i));
      outcomes.applied(index);
      outcomeGuard.check(entry.batch().outcomes(), outcomes);
    }
    position = turns.engine().position();
    logic.acted(turns.engine().state().logicVersion());
    turns.applied();
    if (documents != null) documents.applied(turns.engine().state(), withheld);
    erasure.follow(turns.engine().state(), position);
    lookForBackup(index);
    if (sequencer.isLeading()) dueTrigger.arm(turns.engine().nextDueAtMs());
    long nanos = clock.nanoTime() - startNanos;
    // After a restore positions leap, over no records.
    int records = position - before > Integer.MAX_VALUE ? count : (int) (position - before);
    metrics.applied(partitionId, count, records, position, nanos);
    answers.prompt();
    if (sequencer.isLeading()) leadership.continueWork(turns.engine(), withheld::add);
    if (own instanceof Sequencer.Batch batch) {
      sequencer.applied();
      withheld.add(new EndOfBatch(batch));
    }
    withheld.applied(index);
  }

  private void lookForBackup(long index) {
    long backupId = turns.engine().state().backupMark().backupId();
    if (!backups.notice(backupId) || !sequencer.isLeading()) return;
    long last = position;
    boolean isRetired = turns.engine().state().scale().get().isRetired();
    withheld.add(() -> backups.take(backupId, index, last, isRetired, log));
  }

  private void runOwn(Sequencer.Batch batch) {
    int i = 0;
    try {
      for (; i < batch.commands.size(); i++) {
        Pending pending = batch.commands.get(i);
        Outcome outcome = run(pending.command(), batch.stamp, i);
        spans.publish(outcome);
        answers.conclude(pending, batch.stamp.firstRequest() + i, outcome);
      }
    } finally {
      batch.ran(i);
    }
  }

  /// What comes last of an entry of this member.
  private final class EndOfBatch implements Effect {
    private final Sequencer.Batch batch;

    EndOfBatch(Sequencer.Batch batch) {
      this.batch = batch;
    }

    @Override
    public void release() {
      sequencer.answered(batch);
      metrics.inFlight(partitionId, sequencer.inFlight(), limit.current());
    }

    @Override
    public void withdraw() {
      sequencer.withdrawn(batch);
    }
  }

  @Override
  public void committed(long index) {
    withheld.release(index);
  }

  private void checkLogicVersion(LogCodec.Batch batch, long index) {
    if (batch.logicVersion() > Engine.LOGIC_VERSION) {
      throw new IllegalStateException(
          "Expected log entry %d of partition %d to need logic version %d at most, but it needs %d: start a newer version of this program"
              .formatted(index, partitionId, Engine.LOGIC_VERSION, batch.logicVersion()));
    }
  }

  private Outcome run(Command command, LogCodec.Batch stamp, int i) {
    turns.engine().limitTo(stamp.heapMegabytes());
    Outcome outcome =
        turns
            .engine()
            .process(
                command,
                stamp.logicVersion(),
                stamp.timeMs(),
                stamp.seedOf(i),
                stamp.firstRequest() + i);
    outcomes.add(outcome.events(), turns.engine().position());
    if (recordSink.isOpen()) {
      // The list is the engine's and is used again.
      List<Record> records = List.copyOf(outcome.records());
      withheld.add(() -> recordSink.accept(partitionId, records));
    }
    history.turn(outcome);
    turns.large().turn(command, outcome.events());
    changes.turn(outcome);
    directory.ran(turns.engine().state().directory(), withheld);
    inbound.ran(turns.engine().state(), withheld);
    // Sums over all brokers are what happened, not that times the replicas.
    if (sequencer.isLeading()) {
      observer.observe(outcome);
      if (outcome.hasMail()) mailSender.wake();
    }
    if (outcome.fault() != null) {
      operatorLog.error(
          "Partition %d undid a step of a %s that met a fault in the engine"
              .formatted(partitionId, command.itself().getClass().getSimpleName()),
          outcome.fault());
    }
    return outcome;
  }

  @Override
  public synchronized void leading(long term) {
    if (log == null) termBeforeOpen = term;
    else lead(term);
  }

  private void lead(long term) {
    turns.inTurn(() -> leadInTurn(term));
  }

  private void leadInTurn(long term) {
    directory.lead(turns.engine().state().directory());
    inbound.lead(turns.engine().state());
    leadership.start(turns.engine(), term, () -> standing.become(PartitionRole.LEADER, term));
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
    return !deferred.isEmpty();
  }

  @Override
  public synchronized void notLeading() {
    termBeforeOpen = 0;
    boolean wasLeading = sequencer.isLeading();
    leadership.stop();
    if (wasLeading) standing.become(PartitionRole.FOLLOWER);
  }

  @Override
  public void failed(Throwable cause) {
    standing.breakDown();
    notLeading();
    withheld.withdraw();
    standing.become(PartitionRole.INACTIVE);
    operatorLog.error(
        "Partition %d has stopped: its log cannot go on".formatted(partitionId), cause);
  }

  /// What the broker itself has to do waits while there is no room.
  public void roomChanged() {
    publishAgain();
    sequencer.roomChanged();
  }

  /// The broker has checked its clock, which it does once a second.
  public void clockChecked() {
    if (time.endWait()) sequencer.roomChanged();
    time.undoRetractedTime(ownCommands::propose);
    standing.followClock(log);
  }

  private boolean hasTestClock() {
    return turns.read(engine -> engine.state().clock().isMoved());
  }

  /// See [PartitionTimeGuard#aheadMs].
  public long timeAheadMs() {
    return time.aheadMs();
  }

  private void publishAgain() {
    standing.publishAgain();
  }

  @Override
  public boolean isFitToLead(int nodeId) {
    return standing.isFitToLead(nodeId);
  }

  @Override
  public void use(Archive archive) {
    turns.use(archive);
  }

  @Override
  public Checkpoint checkpoint() {
    outcomeGuard.checkpoint();
    return turns.checkpoint(history::secure);
  }

  @Override
  public boolean wantsCheckpoint() {
    return turns.wantsCheckpoint() || outcomeGuard.wantsCheckpoint();
  }

  @Override
  public boolean needsCheckpoint() {
    return turns.needsCheckpoint();
  }

  @Override
  public long erasedIndex() {
    return erasure.logIndex();
  }

  @Override
  public boolean postponesCheckpoint() {
    return history.holdsLog();
  }

  @Override
  public void restore(StoredState stored) throws IOException {
    turns.restore(stored);
    if (documents != null) documents.restored();
    outcomes = new OutcomeChecks();
    position = turns.engine().position();
    turns.inTurn(() -> erasure.follow(turns.engine().state(), position));
    recordSink.restored(partitionId, position);
    replicaHistory.restored();
  }

  /// `null` until it is open.
  public PartitionLog log() {
    return log;
  }

  /// Takes no more commands, and waits for those on their way.
  public void stopIntake() {
    intake.stop();
  }

  /// Commands on their way that will be answered soon; those that wait for something to happen do
  /// not count.
  public int inFlight() {
    return sequencer.inFlight();
  }

  public void close() {
    if (documents != null) documents.close();
    notLeading();
    standing.become(PartitionRole.INACTIVE);
    PartitionLog open = log;
    if (open != null) open.close();
    replicaHistory.close();
    turns.large().close();
    // Unless the disk did not answer in time.
    withheld.withdraw();
  }

  public void forget(JobsAvailable session) {
    jobs.forget(session);
  }

  public PartitionReport report() {
    return standing.report(log, position, offers.report(), erasure);
  }
}
