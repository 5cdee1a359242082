package io.skep.domain.engine;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Slots;
import io.skep.domain.engine.admin.clock.ClockCommand;
import io.skep.domain.engine.admin.envelope.CommandContext;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.admin.idempotency.IdempotencyKeys;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.admin.recovery.Recoveries;
import io.skep.domain.engine.admin.slot.SlotCommand;
import io.skep.domain.engine.admin.slot.SlotMoves;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceivePiece;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.TryVariableUpdate;
import io.skep.domain.engine.operation.batch.Batches;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.process.deployment.UpgradeOrigin;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.queue.QueueCommand.TakeTurns;
import io.skep.domain.engine.process.queue.Restraints;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.domain.expression.ProcessReader;
import java.util.List;

/// A partition: a deterministic state machine. Takes one command at a time and runs it to the end
/// of everything it causes without waiting. Two engines that are given the same commands, times and
/// seeds end in the same state.
///
/// Not safe for use by several threads.
public final class Engine {
  /// The newest behaviour that this program knows. Commands in a log of before run as they ran
  /// then: where that differs, deciders ask [Turn#has].
  public static final int LOGIC_VERSION = Feature.newestLogic();

  /// How many follow-ups one turn may do. What exceeds them goes on in a later log entry. In the
  /// worst case each third of them reads an instance from the disk, which takes 0.06 ms there, and
  /// the partition should not stop for more than 10 ms.
  static final int MAX_FOLLOW_UPS = 500;

  private final State state;
  private final Outcome outcome = new Outcome();
  private final Turn turn;
  private final TurnRunner runner;
  private final BackgroundWork background;
  private final ProcessTurns processes;

  /// @param partitionCount how many partitions the cluster began with
  /// @param recording whether outcomes hold records
  public Engine(int partitionId, int partitionCount, ProcessReader reader, boolean recording) {
    this(new State(partitionId), partitionCount, reader, recording);
  }

  /// @param state as new
  Engine(State state, int partitionCount, ProcessReader reader, boolean recording) {
    this.state = state;
    state.use(reader);
    turn = new Turn(state, reader, partitionCount, outcome, recording);
    runner = new TurnRunner(turn, outcome);
    background = new BackgroundWork(turn, outcome, runner);
    processes = new ProcessTurns(turn, runner, background);
  }

  /// Has a new engine count its keys and positions behind a number.
  ///
  /// @param base see [io.skep.domain.cluster.layout.PartitionLayout#base]
  public void beginBehind(long base) {
    runner.continueAfter(base);
    state.restoreLastKey(Routing.key(state.partitionId(), base));
  }

  /// How many partitions there are, as far as this one has been told.
  public int partitionCount() {
    return turn.partitionCount();
  }

  /// The slots of correlation keys and business IDs.
  public Slots slots() {
    return turn.slots();
  }

  /// The last key that was given out.
  public long lastKey() {
    return state.lastKey();
  }

  /// The highest position or key counter that was used. Keys are ahead of positions if slots have
  /// come from a partition with higher keys.
  public long highestNumber() {
    return Math.max(position(), Routing.counterOf(state.lastKey()));
  }

  public State state() {
    return state;
  }

  /// The events of the command that is running, so far, or of the last one.
  public List<Event> events() {
    return outcome.events();
  }

  /// The position of the last record.
  public long position() {
    return runner.position();
  }

  /// The time of the last turn by the leaders' clocks, epoch milliseconds. Goes back only by
  /// [ClockCommand.ResetTime].
  public long nowMs() {
    return runner.nowMs();
  }

  /// When there is something to do without being asked, epoch milliseconds by the leader's clock;
  /// [Long#MAX_VALUE] if never. To be met by [TriggerDue].
  public long nextDueAtMs() {
    long dueAtMs =
        Restraints.exist(state)
            ? state.due().nextAtMs((key, kind) -> Restraints.allowsTimer(key, kind, state))
            : state.due().nextAtMs();
    long reviewAtMs = Math.min(state.quotas().nextDueAtMs(), state.guards().nextDueAtMs());
    return Math.min(state.clock().machineMsAt(dueAtMs), reviewAtMs);
  }

  /// Whether [ContinueFollowUps] should be proposed.
  public boolean hasBacklog() {
    return state.hasRunnableSteps();
  }

  /// Whether [ContinueBatches] should be proposed.
  public boolean hasBatches() {
    return Batches.runnable(state) != null;
  }

  /// For tests, so that small processes are cut into many turns. Every engine of a partition needs
  /// the same bound.
  void limitFollowUps(int maxFollowUps) {
    runner.limitFollowUps(maxFollowUps);
  }

  /// @param archive where everything is going to be that checkpoints store
  public void use(Archive archive) {
    state.aggregates().use(archive);
  }

  /// Begins a checkpoint of the state as it is now, between two turns.
  public EngineCheckpoint checkpoint() {
    outcome.dropIfLarge();
    turn.evaluator().clearCache();
    return new EngineCheckpoint(state, position(), nowMs());
  }

  void restore(long position, long nowMs) {
    runner.continueAfter(position);
    runner.setTime(nowMs);
  }

  /// Says what the leader has stamped on the entry whose commands are run next.
  ///
  /// @param heapMegabytes its heap; 0 if the entry does not say
  public void limitTo(int heapMegabytes) {
    turn.limitTo(heapMegabytes);
  }

  /// Says which entry of the log has the commands that are run next.
  public void enter(long logIndex) {
    turn.enter(logIndex);
    state.loads().beginEntry();
  }

  /// The element that the engine is running or has run last, `null` if the current turn has none
  /// yet. Any thread may ask without a lock, and may then get an earlier one.
  public Place runningElement() {
    return turn.running();
  }

  /// Runs a command by the newest behaviour.
  public Outcome process(Command command, long timeMs, long seed, long request) {
    return process(command, LOGIC_VERSION, timeMs, seed, request);
  }

  /// Runs a command.
  ///
  /// @param logicVersion of its log entry, [#LOGIC_VERSION] at most
  /// @param timeMs the leader's time, epoch milliseconds
  /// @param seed where randomness starts
  /// @param request by which the sender can be answered later
  /// @return valid until the next call
  public Outcome process(Command command, int logicVersion, long timeMs, long seed, long request) {
    turn.follow(logicVersion);
    Command origin =
        turn.replays(Replayed.RULES_BY_ENTRY) ? null : UpgradeOrigin.report(state.logicVersion());
    state.acted(logicVersion);
    runner.setTime(Math.max(nowMs(), timeMs));
    outcome.clear();
    // Without a log, each command counts as an entry.
    if (turn.logIndex() == 0) state.loads().beginEntry();
    runAside(origin, seed);
    if (state.commandNumbers().use(command, nowMs()))
      dispatch(Envelopes.withoutNumber(command), timeMs, seed, request);
    else outcome.answer = new Answer.NumberRefused();
    if (state.idempotencyKeys().hasWaiting()) storeReplies(seed);
    return outcome;
  }

  private void dispatch(Command command, long timeMs, long seed, long request) {
    CommandContext context = CommandContext.of(command);
    if (context.number() != null) {
      outcome.answer = Deciders.MISPLACED_ENVELOPE;
      return;
    }
    KeyedRequest key = context.key();
    if (key != null) {
      runOnce(Envelopes.withoutKey(command), key, timeMs, seed, request);
      return;
    }
    turn.sender().use(context, 0);
    turn.refer(context.operationReference());
    if (Envelopes.withoutName(command) instanceof Command.OfEngine own) {
      switch (own) {
        case TriggerDue _ -> triggerDue(List.of(), seed);
        case ContinueFollowUps _ -> continueSteps(List.of(), seed);
        case TakeTurns(boolean isForTimers, var busy) -> {
          if (isForTimers) triggerDue(busy, seed);
          else continueSteps(busy, seed);
        }
        case ReceiveMessages delivery -> background.receiveMessages(delivery, seed);
        case ReceivePiece piece -> background.receivePiece(piece, seed);
        case ContinueBatches _ -> background.continueBatches(seed);
        case SlotCommand.ReleaseParked _ -> background.releaseParked(seed);
        case ClockCommand.ResetTime reset -> resetTime(reset, timeMs, seed, request);
      }
    } else runOfClient(CommandContext.unwrap(command), seed, request);
  }

  private void triggerDue(List<ProcessName> busy, long seed) {
    if (turn.replays(Replayed.ONE_BACKLOG)) background.triggerDue(seed);
    else processes.triggerDue(busy, seed);
    background.reviewQuotas(seed);
    background.reviewGuards(seed);
    outcome.answer = new Answer.Done(-1);
  }

  private void continueSteps(List<ProcessName> busy, long seed) {
    if (turn.replays(Replayed.ONE_BACKLOG)) runner.continueBacklog(seed);
    else processes.continueSteps(busy, seed);
    outcome.answer = new Answer.Done(-1);
  }

  private void runOnce(Command command, KeyedRequest key, long timeMs, long seed, long request) {
    long atMs = state.clock().at(nowMs());
    outcome.answer = IdempotencyKeys.answerToRepeat(key, state, atMs);
    if (outcome.answer != null) return;
    dispatch(command, timeMs, seed, request);
    runAside(IdempotencyKeys.afterRun(key, outcome.answer, request, state, atMs), seed);
  }

  /// Stores the answers to earlier commands with their idempotency keys.
  private void storeReplies(long seed) {
    long atMs = state.clock().at(nowMs());
    for (int i = 0; i < outcome.replies.size(); i++) {
      Outcome.Reply reply = outcome.replies.get(i);
      runAside(IdempotencyKeys.afterReply(reply.request(), reply.answer(), state, atMs), seed);
    }
    for (int i = 0; i < outcome.abandoned.size(); i++)
      runAside(IdempotencyKeys.afterReply(outcome.abandoned.get(i), null, state, atMs), seed);
  }

  /// Runs a step, unless it is `null`, in a turn of its own that leaves the answer as it is.
  private void runAside(Command step, long seed) {
    if (step == null) return;
    Answer answer = outcome.answer;
    turn.sender().use(CommandContext.NONE, 0);
    turn.refer(0);
    runner.run(step, seed, -1, -1);
    outcome.answer = answer;
  }

  private void resetTime(Command reset, long timeMs, long seed, long request) {
    long beforeMs = nowMs();
    runner.setTime(timeMs);
    if (runner.run(reset, seed, request, -1))
      outcome.answer = new Answer.TimeReset(beforeMs, timeMs);
    else runner.setTime(beforeMs);
  }

  private void runOfClient(Command own, long seed, long request) {
    Answer redirection = Envelopes.isWrapped(own) ? null : SlotMoves.redirection(own, turn);
    if (redirection != null) outcome.answer = redirection;
    else if (Recoveries.delays(own, state))
      outcome.answer = new Answer.Redirected(state.partitionId());
    else if (own instanceof DryRun dryRun) runner.tryOut(dryRun, seed);
    else if (own instanceof TryVariableUpdate repair
        && !turn.replays(Replayed.REPAIRS_IN_TWO_STEPS)) background.tryRepair(repair, seed);
    else if (Envelopes.isWrapped(own)) outcome.answer = Deciders.MISPLACED_ENVELOPE;
    else runner.run(own, seed, request, -1);
    if (own instanceof ResumeProcessInstance(long key)
        && outcome.answer instanceof Answer.Done done) {
      turn.sender().use(CommandContext.NONE, 0);
      turn.refer(0);
      processes.continueResumed(key, seed);
      outcome.answer = done;
    }
  }
}
