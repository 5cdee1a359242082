package io.skep.partition.replica;

import io.skep.domain.directory.Directory;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.admin.directory.DirectoryTable;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.admin.recovery.RecoveryMark;
import io.skep.partition.backup.LogNotes;
import io.skep.partition.log.CommandSkips;
import io.skep.partition.log.Effect;
import io.skep.partition.log.Pending;
import io.skep.partition.log.Sequencer;
import io.skep.partition.log.Withheld;
import io.skep.partition.state.EngineTurns;
import io.skep.port.in.CommandPlace;
import io.skep.port.out.Clock;
import io.skep.port.out.LogCodec;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.PartitionMetrics.Work;
import io.skep.port.out.RecordSink;
import io.skep.port.out.Replica;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Applies log entries on every replica: runs their commands in the engine, and passes each outcome
/// to the history, the record sink and the leader's duties. Effects that are visible outside the
/// replica are [Withheld] until the entry is committed.
final class EntryApplier {
  private final int partitionId;
  private final LogCodec codec;
  private final Clock clock;
  private final PartitionMetrics metrics;
  private final RecordSink recordSink;
  private final OperatorLog operatorLog;
  private final ReplicaAssembly parts;
  private final LogAssembly log;
  private final HistoryAssembly history;
  private final LeaderAssembly leader;
  private final ReplicaProgress progress;
  private final Sequencer sequencer;
  private final EngineTurns turns;
  private final Withheld withheld;

  /// `null` unless backups are continuous.
  private final @Nullable LogNotes notes;

  /// The command that is running, with its stamp and its place in the entry; `null` between two.
  private @Nullable Command running;

  private LogCodec.@Nullable Batch runningStamp;
  private int runningAt;
  private volatile @Nullable String failedCommand;

  EntryApplier(int partitionId, PartitionEnvironment environment, ReplicaAssembly parts) {
    this.partitionId = partitionId;
    this.parts = parts;
    codec = environment.codec();
    clock = environment.clock();
    metrics = environment.metrics();
    recordSink = environment.records();
    operatorLog = environment.log();
    log = parts.log;
    history = parts.history;
    leader = parts.leader;
    progress = log.progress;
    sequencer = log.sequencer;
    turns = parts.turns;
    withheld = log.withheld;
    notes = leader.shipper == null ? null : leader.shipper.notes();
  }

  /// See [Replica#apply].
  void apply(long index, byte[] content, PartitionLog.Proposal own) {
    long startNanos = clock.nanoTime();
    log.watch.begin(index, startNanos);
    boolean done = false;
    try {
      turns.inTurn(() -> applyInTurn(index, content, own));
      done = true;
    } finally {
      log.watch.end();
      if (!done) {
        withheld.undone();
        noteFailedCommand(index, own);
      }
    }
    long nanos = clock.nanoTime() - startNanos;
    metrics.busy(partitionId, Work.ENTRY, nanos);
  }

  private void noteFailedCommand(long index, PartitionLog.Proposal own) {
    if (running == null || runningStamp == null) return;
    boolean isStored = own == null || !progress.log.isWrittenAfterApplying();
    var place = CommandPlace.of(partitionId, index, runningAt + 1, runningStamp);
    failedCommand = CommandSkips.explainStop(place, running, isStored);
  }

  /// Names the command at which [#apply] has thrown, for operators; `null` if there is none. From
  /// any thread.
  @Nullable String failedCommand() {
    return failedCommand;
  }

  private void applyInTurn(long index, byte[] content, PartitionLog.Proposal own) {
    long startNanos = clock.nanoTime();
    long before = turns.engine().position();
    if (notes != null) notes.begin(turns.engine(), index - 1);
    turns.engine().enter(index);
    history.publisher.entry(content.length);
    int count;
    if (own instanceof Sequencer.Batch batch) {
      count = batch.commands.size();
      runOwn(batch);
      progress.outcomes.applied(index);
      if (progress.log.isWrittenAfterApplying())
        codec.stampOutcomes(content, progress.outcomes.ofLast());
    } else {
      LogCodec.Entry entry = codec.decodeEntry(content);
      checkLogicVersion(entry.batch(), index);
      count = entry.commands().size();
      for (int i = 0; i < count; i++)
        if (!log.skips.skips(index, entry, i))
          leader.answers.conclude(null, 0, run(entry.commands().get(i), entry.batch(), i));
      progress.outcomes.applied(index);
      log.skips.checkNotRun(entry.batch().outcomes(), progress.outcomes);
      log.outcomeGuard.check(entry.batch().outcomes(), progress.outcomes);
    }
    progress.position = turns.engine().position();
    log.logic.acted(turns.engine().state().logicVersion());
    turns.applied();
    leader.safeMode.follow(turns.engine());
    if (parts.documents != null) parts.documents.applied(turns.engine().state(), withheld);
    parts.erasure.follow(turns.engine().state(), progress.position);
    if (notes != null) notes.applied(turns.engine(), index, content.length);
    lookForBackup(index);
    if (sequencer.isLeading()) leader.dueTrigger.arm(turns.engine().nextDueAtMs());
    if (sequencer.isLeading()) leader.rollouts.applied(turns.engine());
    long nanos = clock.nanoTime() - startNanos;
    // After a restore, positions jump ahead without any records.
    int records =
        progress.position - before > Integer.MAX_VALUE ? count : (int) (progress.position - before);
    metrics.applied(partitionId, count, records, progress.position, nanos);
    turns.spent(records, nanos);
    if (sequencer.isLeading()) {
      leader.usage.applied(turns.engine(), nanos);
      leader.holder.applied(turns.engine());
      leader.pace.applied(turns.engine());
    }
    leader.answers.prompt();
    if (sequencer.isLeading()) leader.leadership.continueWork(turns.engine(), withheld::add);
    if (own instanceof Sequencer.Batch batch) {
      sequencer.took(batch, nanos);
      sequencer.applied();
      withheld.add(new EndOfBatch(batch));
    }
    withheld.applied(index);
  }

  private void lookForBackup(long index) {
    long backupId = turns.engine().state().backupMark().backupId();
    if (!leader.backups.notice(backupId) || !sequencer.isLeading()) return;
    // This partition has lost that backup's mark, and may have stored the backup before the
    // recovery.
    if (RecoveryMark.of(turns.engine().state()).stage() == RecoveryMark.Stage.EXCHANGING) return;
    long last = progress.position;
    boolean isRetired = turns.engine().state().scale().get().isRetired();
    withheld.add(() -> leader.backups.take(backupId, index, last, isRetired, progress.log));
    if (leader.shipper != null) withheld.add(leader.shipper::wake);
  }

  private void runOwn(Sequencer.Batch batch) {
    int i = 0;
    try {
      for (; i < batch.commands.size(); i++) {
        Pending pending = batch.commands.get(i);
        Outcome outcome = run(pending.command(), batch.stamp, i);
        leader.spans.publish(outcome);
        leader.answers.conclude(pending, batch.stamp.firstRequest() + i, outcome);
      }
    } finally {
      batch.ran(i);
    }
  }

  /// The last effect of an entry that this broker has proposed.
  private final class EndOfBatch implements Effect {
    private final Sequencer.Batch batch;

    EndOfBatch(Sequencer.Batch batch) {
      this.batch = batch;
    }

    @Override
    public void release() {
      sequencer.answered(batch);
      metrics.inFlight(partitionId, sequencer.inFlight(), log.limit.current());
    }

    @Override
    public void withdraw() {
      sequencer.withdrawn(batch);
    }
  }

  private void checkLogicVersion(LogCodec.Batch batch, long index) {
    if (batch.logicVersion() > Engine.LOGIC_VERSION) {
      throw new IllegalStateException(
          "Expected log entry %d of partition %d to need logic version %d at most, but it needs %d: start a newer version of Skep"
              .formatted(index, partitionId, Engine.LOGIC_VERSION, batch.logicVersion()));
    }
  }

  private Outcome run(Command command, LogCodec.Batch stamp, int i) {
    running = command;
    runningStamp = stamp;
    runningAt = i;
    turns.engine().limitTo(stamp.heapMegabytes());
    DirectoryTable directory = turns.engine().state().directory();
    Directory before = directory.current();
    log.watch.commandIn(turns.engine());
    Outcome outcome =
        turns
            .engine()
            .process(
                command,
                stamp.logicVersion(),
                stamp.timeMs(),
                stamp.seedOf(i),
                stamp.firstRequest() + i);
    log.watch.commandIn(null);
    progress.outcomes.add(outcome.events(), turns.engine().position());
    if (recordSink.isOpen()) {
      // Copy the list, because the engine reuses it.
      List<Record> records = List.copyOf(outcome.records());
      withheld.add(() -> recordSink.accept(partitionId, records));
    }
    leader.recentAnswers.ran(command, stamp.firstRequest() + i, outcome);
    if (notes != null) notes.ran(turns.engine().state(), outcome.events());
    history.publisher.turn(outcome, stamp.logicVersion());
    turns.large().turn(command, outcome.events());
    history.changes.turn(outcome);
    history.clockMoves.turn(turns.engine());
    leader.directory.ran(before, directory.current(), outcome.events(), withheld);
    leader.inbound.ran(turns.engine().state(), withheld);
    // Only the leader counts, so that sums over all brokers include each event once.
    if (sequencer.isLeading()) {
      leader.observer.observe(outcome);
      if (outcome.hasMail()) leader.mail.wake();
    }
    if (outcome.fault() != null) {
      operatorLog.error(
          "Partition %d rolled back a step of a %s after an internal engine error"
              .formatted(partitionId, command.itself().getClass().getSimpleName()),
          outcome.fault());
    }
    running = null;
    return outcome;
  }
}
