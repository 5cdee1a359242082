package io.skep.domain.engine;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Slots;
import io.skep.domain.encoding.SealedForm;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.audit.Audit;
import io.skep.domain.engine.admin.audit.AuditCommand;
import io.skep.domain.engine.admin.backup.BackupCommand;
import io.skep.domain.engine.admin.backup.Backups;
import io.skep.domain.engine.admin.clock.ClockCommand;
import io.skep.domain.engine.admin.clock.Clocks;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand;
import io.skep.domain.engine.admin.clustervariable.ClusterVariables;
import io.skep.domain.engine.admin.directory.Directories;
import io.skep.domain.engine.admin.directory.DirectoryCommand;
import io.skep.domain.engine.admin.document.DocumentCommand;
import io.skep.domain.engine.admin.document.Documents;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.admin.envelope.CommandContext;
import io.skep.domain.engine.admin.envelope.Envelope;
import io.skep.domain.engine.admin.envelope.IdempotentCommand;
import io.skep.domain.engine.admin.envelope.NumberedCommand;
import io.skep.domain.engine.admin.erasure.ErasureCommand;
import io.skep.domain.engine.admin.erasure.Erasures;
import io.skep.domain.engine.admin.export.ExportCommand;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand;
import io.skep.domain.engine.admin.idempotency.IdempotencyKeys;
import io.skep.domain.engine.admin.listener.GlobalListeners;
import io.skep.domain.engine.admin.purge.PurgeCommand;
import io.skep.domain.engine.admin.purge.Purges;
import io.skep.domain.engine.admin.scale.ScaleCommand;
import io.skep.domain.engine.admin.scale.Scaling;
import io.skep.domain.engine.admin.setting.ClusterSettings;
import io.skep.domain.engine.admin.setting.SettingCommand;
import io.skep.domain.engine.admin.slot.SlotCommand;
import io.skep.domain.engine.admin.slot.SlotMoves;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.outbox.OutboxCommand;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.RefuseMessage;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.TakeMessage;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.domain.engine.kernel.store.ArchiveException;
import io.skep.domain.engine.operation.batch.BatchCommand;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.EndBatchItem;
import io.skep.domain.engine.operation.batch.Batches;
import io.skep.domain.engine.operation.batch.RunningBatch;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.dryrun.Effects;
import io.skep.domain.engine.operation.migration.Migrations;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.Modifications;
import io.skep.domain.engine.operation.restart.RestartCommand;
import io.skep.domain.engine.operation.restart.Restarts;
import io.skep.domain.engine.operation.transfer.ImportCommand;
import io.skep.domain.engine.operation.transfer.ImportCommand.ReviewReceipt;
import io.skep.domain.engine.operation.transfer.Imports;
import io.skep.domain.engine.process.businessid.BusinessIdCommand;
import io.skep.domain.engine.process.businessid.UniqueIds;
import io.skep.domain.engine.process.condition.ConditionCommand;
import io.skep.domain.engine.process.condition.ConditionalStarts;
import io.skep.domain.engine.process.condition.Conditions;
import io.skep.domain.engine.process.decision.DecisionCommand;
import io.skep.domain.engine.process.decision.Decisions;
import io.skep.domain.engine.process.deployment.DeploymentCommand;
import io.skep.domain.engine.process.deployment.DeploymentCommand.EndDistribution;
import io.skep.domain.engine.process.deployment.DeploymentCommand.NoteDelivery;
import io.skep.domain.engine.process.deployment.Deployments;
import io.skep.domain.engine.process.element.ElementCommand;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsLeft;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsTaken;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcesses;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.limits.StepBudget;
import io.skep.domain.engine.process.element.limits.StepFaults;
import io.skep.domain.engine.process.evaluation.EvaluationCommand;
import io.skep.domain.engine.process.evaluation.Evaluations;
import io.skep.domain.engine.process.incident.IncidentCommand;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.instance.InstanceCommand;
import io.skep.domain.engine.process.instance.Instances;
import io.skep.domain.engine.process.instance.SuspensionGate;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.ReleaseJob;
import io.skep.domain.engine.process.job.JobDecisionCommand;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.jobtype.JobTypeCommand;
import io.skep.domain.engine.process.jobtype.JobTypes;
import io.skep.domain.engine.process.listener.GlobalListenerCommand;
import io.skep.domain.engine.process.message.CatchUpCommand;
import io.skep.domain.engine.process.message.CatchUps;
import io.skep.domain.engine.process.message.CorrelationCommand;
import io.skep.domain.engine.process.message.Correlations;
import io.skep.domain.engine.process.message.MessageCommand;
import io.skep.domain.engine.process.message.MessageCommand.ExpireMessage;
import io.skep.domain.engine.process.message.MessageMoveCommand;
import io.skep.domain.engine.process.message.Messages;
import io.skep.domain.engine.process.message.MovedMessages;
import io.skep.domain.engine.process.message.ProcessSubscriptions;
import io.skep.domain.engine.process.permission.PermissionGate;
import io.skep.domain.engine.process.permission.Permissions;
import io.skep.domain.engine.process.quota.QuotaCommand;
import io.skep.domain.engine.process.quota.Quotas;
import io.skep.domain.engine.process.secret.SecretCommand;
import io.skep.domain.engine.process.secret.Secrets;
import io.skep.domain.engine.process.signal.SignalChains;
import io.skep.domain.engine.process.signal.SignalCommand;
import io.skep.domain.engine.process.signal.Signals;
import io.skep.domain.engine.process.slot.ParkedCommand;
import io.skep.domain.engine.process.timer.DueIndex;
import io.skep.domain.engine.process.timer.TimerCommand;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerStart;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerTimer;
import io.skep.domain.engine.process.timer.Timers;
import io.skep.domain.engine.process.trace.ConfigureTracing;
import io.skep.domain.engine.process.usertask.TaskListenerCommand;
import io.skep.domain.engine.process.usertask.UserTaskCommand;
import io.skep.domain.engine.process.usertask.UserTasks;
import io.skep.domain.engine.process.variable.VariableCommand;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.expression.ProcessReader;
import java.util.ArrayList;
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

  /// How many due timers, jobs and messages one command sees to, each of which may have to be read
  /// from the disk. The others come with the next command.
  private static final int MAX_DUE = 64;

  /// After so many commands and events nothing more that is due begins: one thing may cause as many
  /// follow-ups as a turn may do.
  private static final int MAX_DUE_RECORDS = 2_000;

  /// For an envelope out of its order, or in a message between partitions. No member sends these.
  private static final Rejection MISPLACED_ENVELOPE =
      new Rejection(
          Reason.PROCESSING_ERROR,
          "Expected a command itself, but it comes with a name, tenants or a reference");

  private final State state;
  private final Outcome outcome = new Outcome();
  private final Turn turn;
  private int maxFollowUps = MAX_FOLLOW_UPS;
  private long position;
  private long nowMs;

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
  }

  /// Has a new engine count its keys and positions behind a number.
  ///
  /// @param base see [io.skep.domain.cluster.layout.PartitionLayout#base]
  public void beginBehind(long base) {
    position = base;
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
    return Math.max(position, Routing.counterOf(state.lastKey()));
  }

  public State state() {
    return state;
  }

  /// The position of the last record.
  public long position() {
    return position;
  }

  /// The time of the last turn by the leaders' clocks, epoch milliseconds. Goes back only by
  /// [ClockCommand.ResetTime].
  public long nowMs() {
    return nowMs;
  }

  /// When there is something to do without being asked, epoch milliseconds by the leader's clock;
  /// [Long#MAX_VALUE] if never. To be met by [TriggerDue].
  public long nextDueAtMs() {
    long dueAtMs = state.clock().machineMsAt(state.due().nextAtMs());
    return Math.min(dueAtMs, state.quotas().nextDueAtMs());
  }

  /// Whether [ContinueFollowUps] should be proposed.
  public boolean hasBacklog() {
    return !state.backlog().isEmpty();
  }

  /// Whether [ContinueBatches] should be proposed.
  public boolean hasBatches() {
    return state.batches().next() != null;
  }

  /// For tests, so that small processes are cut into many turns. Every engine of a partition needs
  /// the same bound.
  void limitFollowUps(int maxFollowUps) {
    this.maxFollowUps = maxFollowUps;
  }

  /// @param archive where everything is going to be that checkpoints store
  public void use(Archive archive) {
    state.aggregates().use(archive);
  }

  /// Begins a checkpoint of the state as it is now, between two turns.
  public EngineCheckpoint checkpoint() {
    outcome.dropIfLarge();
    return new EngineCheckpoint(state, position, nowMs);
  }

  void restore(long position, long nowMs) {
    this.position = position;
    this.nowMs = nowMs;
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
    state.acted(logicVersion);
    nowMs = Math.max(nowMs, timeMs);
    outcome.clear();
    if (!(command instanceof NumberedCommand numbered)) dispatch(command, timeMs, seed, request);
    else if (!state.commandNumbers().use(numbered, nowMs))
      outcome.answer = new Answer.NumberRefused();
    else dispatch(numbered.command(), timeMs, seed, request);
    if (state.idempotencyKeys().hasWaiting()) storeReplies(seed);
    return outcome;
  }

  private void dispatch(Command command, long timeMs, long seed, long request) {
    if (command instanceof IdempotentCommand keyed) {
      runOnce(keyed, timeMs, seed, request);
      return;
    }
    CommandContext context = CommandContext.of(command);
    turn.sender().use(context, 0);
    turn.refer(context.operationReference());
    if (AttributedCommand.withoutName(command) instanceof Command.OfEngine own) {
      switch (own) {
        case TriggerDue _ -> triggerDue(seed);
        case ContinueFollowUps proposed -> continueFollowUps(proposed, seed, false);
        case ReceiveMessages delivery -> receiveMessages(delivery, seed);
        case ContinueBatches _ -> continueBatches(seed);
        case SlotCommand.ReleaseParked _ -> releaseParked(seed);
        case ClockCommand.ResetTime reset -> resetTime(reset, timeMs, seed, request);
      }
    } else runOfClient(CommandContext.unwrap(command), seed, request);
  }

  private void runOnce(IdempotentCommand keyed, long timeMs, long seed, long request) {
    long atMs = state.clock().at(nowMs);
    outcome.answer = IdempotencyKeys.answerToRepeat(keyed.request(), state, atMs);
    if (outcome.answer != null) return;
    dispatch(keyed.command(), timeMs, seed, request);
    runAside(IdempotencyKeys.afterRun(keyed.request(), outcome.answer, request, state, atMs), seed);
  }

  /// Stores the answers to earlier commands with their idempotency keys.
  private void storeReplies(long seed) {
    long atMs = state.clock().at(nowMs);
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
    run(step, seed, -1, -1);
    outcome.answer = answer;
  }

  private void resetTime(Command reset, long timeMs, long seed, long request) {
    long beforeMs = nowMs;
    nowMs = timeMs;
    if (run(reset, seed, request, -1)) outcome.answer = new Answer.TimeReset(beforeMs, timeMs);
    else nowMs = beforeMs;
  }

  private void runOfClient(Command own, long seed, long request) {
    Answer redirection = own instanceof Envelope ? null : SlotMoves.redirection(own, turn);
    if (redirection != null) outcome.answer = redirection;
    else if (own instanceof DryRun dryRun) tryOut(dryRun, seed);
    else if (own instanceof Envelope) outcome.answer = MISPLACED_ENVELOPE;
    else run(own, seed, request, -1);
  }

  /// Runs a change as far as one turn goes, and takes the turn back. A bug is not isolated as an
  /// incident here: what an isolating turn has done cannot be taken back.
  private void tryOut(DryRun dryRun, long seed) {
    long lastKey = state.lastKey();
    Answer answer;
    begin(seed, -1, -1);
    try {
      decideIfPermitted(dryRun.isPossible() ? dryRun.change() : dryRun);
      int decided = outcome.events.size();
      drain(null);
      List<Event> events = outcome.events;
      boolean isUnfinished = events.size() > decided && events.getLast() instanceof FollowUpsLeft;
      answer =
          outcome.answer instanceof Rejection || outcome.answer instanceof Answer.ResourcesNeeded
              ? outcome.answer
              : Effects.of(
                  dryRun.processInstanceKey(), events, state, lastKey, isUnfinished, turn.sender());
    } catch (ArchiveException e) {
      throw e;
    } catch (RuntimeException bug) {
      outcome.fault = bug;
      answer =
          new Rejection(
              Reason.PROCESSING_ERROR,
              "Expected to try a change, but met a fault in the engine: %s".formatted(bug));
    }
    state.undoTurn();
    outcome.rollback();
    outcome.availableJobTypes.clear();
    outcome.releasedQueues.clear();
    outcome.hasMail = false;
    outcome.answer = answer;
  }

  /// @param cause position of the command that brought this one about, -1 if none did
  /// @return whether it took effect; a fault in the command's own step leaves nothing of it
  private boolean run(Command command, long seed, long request, long cause) {
    return run(command, seed, request, cause, false);
  }

  private boolean run(Command command, long seed, long request, long cause, boolean isolating) {
    begin(seed, request, cause);
    if (isolating) turn.isolate();
    try {
      Audit audit = Audit.begin(command, turn);
      int begun = outcome.events.size();
      turn.continueTrace(turn.sender().context().trace());
      decideIfPermitted(command);
      turn.continueTrace(null);
      if (audit != null)
        audit.finish(
            turn.isAnswered() ? outcome.answer : new Answer.Done(-1),
            List.copyOf(outcome.events.subList(begun, outcome.events.size())));
      drain(null);
      settleLimits();
      if (!turn.isAnswered()) turn.answer(new Answer.Done(-1));
      position = turn.position();
      return true;
    } catch (ArchiveException e) {
      throw e;
    } catch (RuntimeException bug) {
      state.undoTurn();
      outcome.rollback();
      outcome.fault = bug;
      if (!isolating && turn.has(Feature.FAULTS_AS_INCIDENTS))
        return run(command, seed, request, cause, true);
      outcome.answer = rejection(command, bug);
      return false;
    }
  }

  private void settleLimits() {
    if (!state.quotas().isEmpty()) Quotas.settle(turn);
  }

  private void decideIfPermitted(Command command) {
    Permissions permissions = turn.sender().permissions();
    Answer objection =
        permissions == null ? null : PermissionGate.objection(command, permissions, turn);
    switch (objection) {
      case null -> decide(command);
      case Rejection refusal -> {
        turn.step(command);
        turn.reject(refusal.reason(), refusal.message());
      }
      default -> turn.answer(objection);
    }
  }

  private void begin(long seed, long request, long cause) {
    state.beginTurn();
    state.quotas().beginTurn();
    outcome.mark();
    turn.begin(state.clock(), nowMs, seed, request, position, cause);
  }

  /// @param efforts counts the steps, `null` if nobody does
  private void drain(StepBudget efforts) {
    int left = maxFollowUps;
    for (Command next; (next = turn.nextFollowUp()) != null; ) {
      if (left-- == 0 || turn.isLong()) {
        var rest = new ArrayList<Command>();
        rest.add(next);
        rest.addAll(turn.leaveFollowUps());
        List<Command> goOn = efforts == null ? rest : efforts.settle(rest);
        if (!goOn.isEmpty()) turn.append(new FollowUpsLeft(-1, goOn));
        return;
      }
      if (efforts != null) efforts.begin(next);
      if (turn.isIsolating()) decideApart(next);
      else decide(next);
      if (efforts != null) efforts.end();
    }
    if (efforts != null) efforts.settle(List.of());
  }

  /// A bug in a follow-up stops its process instance, and nothing else.
  private void decideApart(Command step) {
    RuntimeException bug = turn.attempt(() -> decide(step));
    if (bug == null) return;
    outcome.fault = bug;
    turn.noteRejected(step, rejection(step, bug));
    turn.attempt(() -> StepFaults.stop(step, bug, turn));
  }

  private static Rejection rejection(Command command, RuntimeException bug) {
    return new Rejection(
        Reason.PROCESSING_ERROR,
        "Expected to run %s, but met a fault in the engine: %s"
            .formatted(SealedForm.nameOf(command), bug));
  }

  /// Each due thing is a turn of its own: a bug in one keeps none of the others from happening.
  private void triggerDue(long seed) {
    long enough = position + MAX_DUE_RECORDS;
    for (var due : state.due().dueAt(state.clock().at(nowMs), MAX_DUE)) {
      if (position >= enough) break;
      Command command = commandFor(due);
      if (!run(command, seed ^ due.key(), -1, -1))
        run(new TimerCommand.PostponeDue(due), seed, -1, -1);
    }
    for (String queue : state.quotas().dueAt(nowMs, MAX_DUE))
      if (!run(new QuotaCommand.ReviewQuota(queue), seed, -1, -1))
        run(new QuotaCommand.PostponeReview(queue), seed, -1, -1);
    outcome.answer = new Answer.Done(-1);
  }

  /// What sees to a due thing.
  private static Command commandFor(DueIndex.Due due) {
    return switch (due.kind()) {
      case TIMER -> new TriggerTimer(due.key());
      case JOB -> new ReleaseJob(due.key());
      case DEPLOYMENT -> new EndDistribution(due.key());
      case MESSAGE -> new ExpireMessage(due.key());
      case START -> new TriggerStart(due.key());
      case RECEIPT -> new ReviewReceipt(due.key());
      case KEY_PAGE -> new IdempotencyCommand.ExpireKeys(due.key());
    };
  }

  /// Each message is a turn of its own: a bug in one keeps none of the others from taking effect.
  private void receiveMessages(ReceiveMessages delivery, long seed) {
    long cause = position + 1;
    if (!run(delivery, seed, -1, -1) || outcome.answer instanceof Rejection) return;
    long upToNumber = ((Answer.MessagesReceived) outcome.answer).upToNumber();
    for (TakeMessage take : Mail.taken(delivery, state)) {
      upToNumber = take.number();
      if (run(take, seed ^ upToNumber, -1, cause)) continue;
      var refuse =
          new RefuseMessage(
              take.fromPartition(), upToNumber, take.message(), String.valueOf(outcome.fault));
      run(refuse, seed, -1, cause);
    }
    outcome.answer = Mail.received(upToNumber, state.backupMark().backupId());
  }

  /// Each command is a turn of its own, so that none is left in the backlog and overtaken.
  private void releaseParked(long seed) {
    long enough = position + MAX_DUE_RECORDS;
    for (int i = 0; i < MAX_DUE && position < enough && SlotMoves.canRelease(state); i++)
      if (!run(new SlotCommand.ReleaseOldestParked(), seed ^ i, -1, -1)) return;
    outcome.answer = new Answer.Done(-1);
  }

  /// Each item is a turn of its own: one that fails keeps none of the others from being done.
  private void continueBatches(long seed) {
    long enough = position + MAX_DUE_RECORDS;
    for (int i = 0; i < MAX_DUE && position < enough; i++) {
      RunningBatch batch = state.batches().next();
      if (batch == null) break;
      String failure = "";
      long reference = batch.work().operationReference();
      var context =
          new CommandContext(
              batch.username(),
              batch.isClient(),
              batch.audited(),
              "",
              batch.tenantIds(),
              batch.permissions(),
              null,
              reference);
      turn.sender().use(context, batch.key());
      turn.referToBatch(batch.key(), reference);
      for (Command command : Batches.commandsFor(batch, state)) {
        run(command, seed ^ batch.next().key(), -1, -1);
        if (!(outcome.answer instanceof Rejection rejection)) continue;
        failure = rejection.message();
        break;
      }
      turn.sender().use(context.withPermissions(null), batch.key());
      run(new EndBatchItem(batch.key(), failure), seed, -1, -1);
    }
    outcome.answer = new Answer.Done(-1);
  }

  private void continueFollowUps(ContinueFollowUps proposed, long seed, boolean isolating) {
    List<Command> commands = state.backlog().commands();
    begin(seed, -1, -1);
    if (isolating) turn.isolate();
    try {
      turn.step(proposed);
      turn.append(new FollowUpsTaken(-1));
      turn.continueOthers();
      commands.forEach(turn::then);
      drain(turn.has(Feature.RUNAWAY_LIMITS) && !isolating ? new StepBudget(turn) : null);
      settleLimits();
      SignalChains.forgetIfOver(turn);
      position = turn.position();
    } catch (ArchiveException e) {
      throw e;
    } catch (RuntimeException bug) {
      state.undoTurn();
      outcome.rollback();
      if (!isolating && turn.has(Feature.FAULTS_AS_INCIDENTS))
        continueFollowUps(proposed, seed, true);
      else runOneByOne(proposed, commands, seed);
      outcome.fault = bug;
    }
    outcome.answer = new Answer.Done(-1);
  }

  /// One of many has a bug: it alone is left out.
  private void runOneByOne(ContinueFollowUps proposed, List<Command> commands, long seed) {
    long cause = position + 1;
    begin(seed, -1, -1);
    turn.step(proposed);
    turn.append(new FollowUpsTaken(-1));
    position = turn.position();
    for (Command command : commands) run(command, seed, -1, cause);
  }

  private void decide(Command command) {
    turn.step(command);
    if (!state.elements().suspended().isEmpty() && SuspensionGate.stops(command, turn)) return;
    if (Scaling.refuses(command, turn)) return;
    // Nearly all follow-ups are of elements, and bring no variables of a client.
    if (command instanceof ElementCommand step) Elements.process(step, turn);
    else if (command.rules().refusesForSize(command, turn)) return;
    else decideByConcept(command);
    if (!turn.conditions().isEmpty()) Conditions.check(turn);
  }

  private void decideByConcept(Command command) {
    switch (command) {
      case ElementCommand c -> Elements.process(c, turn);
      case AdHocCommand c -> AdHocSubProcesses.process(c, turn);
      case JobCommand c -> Jobs.process(c, turn);
      case SecretCommand c -> Secrets.process(c, turn);
      case JobDecisionCommand c -> Jobs.process(c, turn);
      case JobTypeCommand c -> JobTypes.process(c, turn);
      case QuotaCommand c -> Quotas.process(c, turn);
      case TaskListenerCommand c -> UserTasks.process(c, turn);
      case UserTaskCommand c -> UserTasks.process(c, turn);
      case InstanceCommand c -> Instances.process(c, turn);
      case ModifyProcessInstance c -> Modifications.process(c, turn);
      case MigrateProcessInstance c -> Migrations.process(c, turn);
      case ConditionCommand c -> ConditionalStarts.process(c, turn);
      case VariableCommand c -> Variables.process(c, turn);
      case TimerCommand c -> Timers.process(c, turn);
      case IncidentCommand c -> Incidents.process(c, turn);
      case MessageCommand c -> Messages.process(c, turn);
      case CorrelationCommand c -> Correlations.process(c, turn);
      case CatchUpCommand c -> CatchUps.process(c, turn);
      case SignalCommand c -> Signals.process(c, turn);
      case DeploymentCommand c -> Deployments.process(c, turn);
      case DecisionCommand c -> Decisions.process(c, turn);
      case EvaluationCommand c -> Evaluations.process(c, turn);
      case OutboxCommand c ->
          Mail.process(c, NoteDelivery::new, ProcessSubscriptions::refuse, turn);
      case DryRun _ ->
          turn.reject(
              Reason.INVALID_ARGUMENT,
              "Expected a dry run of a migration or a modification, but it is of something else");
      case ConfigureTracing c -> turn.append(c.change());
      case SettingCommand c -> ClusterSettings.process(c, turn);
      case ClockCommand c -> Clocks.process(c, turn);
      case ClusterVariableCommand c -> ClusterVariables.process(c, turn);
      case DocumentCommand c -> Documents.process(c, turn);
      case DirectoryCommand c -> Directories.process(c, turn);
      case PurgeCommand c -> Purges.process(c, turn);
      case ErasureCommand c -> Erasures.process(c, turn);
      case ImportCommand c -> Imports.process(c, turn);
      case RestartCommand c -> Restarts.process(c, turn);
      case BackupCommand c -> Backups.process(c, turn);
      case AuditCommand c -> Audit.process(c, turn);
      case HistoryCommand c -> HistoryCommand.process(c, turn);
      case IdempotencyCommand c -> IdempotencyKeys.process(c, turn);
      case ScaleCommand c -> Scaling.process(c, turn);
      case SlotCommand c -> SlotMoves.process(c, turn);
      case MessageMoveCommand c -> MovedMessages.process(c, turn);
      case ParkedCommand _ ->
          turn.reject(Reason.PROCESSING_ERROR, "Expected a command itself, but it is parked");
      case BusinessIdCommand c -> UniqueIds.process(c, turn);
      case BatchCommand c -> {
        if (c instanceof EndBatchItem end) IdempotencyKeys.eraseNextItem(end.batchKey(), turn);
        Batches.process(c, turn);
      }
      case GlobalListenerCommand c -> GlobalListeners.process(c, turn);
      case Envelope _ -> turn.reject(MISPLACED_ENVELOPE.reason(), MISPLACED_ENVELOPE.message());
      // Only its record matters.
      case ExportCommand _ -> {}
    }
  }
}
