package io.skep.domain.engine;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Slots;
import io.skep.domain.encoding.NullCheck;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.admin.record.RecordContext;
import io.skep.domain.engine.admin.record.RecordContexts;
import io.skep.domain.engine.admin.record.RecordOrigin;
import io.skep.domain.engine.admin.recovery.RecoveryMark;
import io.skep.domain.engine.kernel.outbox.OutboxEvent;
import io.skep.domain.engine.kernel.store.ArchiveException;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.businessid.UniqueId;
import io.skep.domain.engine.process.condition.ConditionEvent.ConditionCreated;
import io.skep.domain.engine.process.condition.ConditionWatch;
import io.skep.domain.engine.process.deployment.rollout.InstanceSteps;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.quota.QuotaEvent;
import io.skep.domain.engine.process.queue.CauseGate;
import io.skep.domain.engine.process.queue.Moment;
import io.skep.domain.engine.process.queue.Overwritten;
import io.skep.domain.engine.process.trace.EndedSpan;
import io.skep.domain.engine.process.trace.Spans;
import io.skep.domain.engine.process.usertask.TaskSummaries;
import io.skep.domain.engine.process.variable.VariableEvent;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The run to completion of one command. What deciders see of the world, and what they may do in
/// it.
public final class Turn {
  private static final JsonObject NOTHING = JsonObject.empty();

  /// As much as one expression may take: a few hundred milliseconds.
  static final long LONG_STEPS = 3_000_000;

  /// How many bytes of variables the steps of one turn may make. Less on a small heap, as are keys.
  private static final int LONG_BYTES = 4 << 20;

  /// How many tokens, element instances, variables and so on they may make.
  private static final int LONG_KEYS = 20_000;

  private final State state;
  private final ProcessReader reader;
  private final Slots slots;
  private final Outcome outcome;
  private final ScopeContext context;
  private final Evaluator evaluator;
  private final AvailableJobs availableJobs;
  private final ConditionWatch conditions;
  private final TaskSummaries summaries = new TaskSummaries();
  private final TurnCauses inputs;
  private final Sender sender = new Sender();
  private final Deque<Command> followUps = new ArrayDeque<>();

  /// Positions of the commands that caused them. Only if there are records.
  private final Deque<Long> causes = new ArrayDeque<>();

  private final boolean recording;
  private final RecordContexts contexts;
  private long logIndex;
  private final TurnMeter meter;
  private long machineMs;
  private long nowMs;
  private long request;
  private long position;
  private long source;
  private long cause;
  private boolean answered;
  private boolean continuing;
  private boolean isolating;
  private boolean isDryRun;
  private Map<Long, String> dryRunDetails = Map.of();
  private boolean tracing;
  private TraceContext traceParent;
  private long keyAtBegin;
  private long bytesMade;
  private long bytesShared;
  private RecordOrigin origin = RecordOrigin.NONE;
  private @Nullable CauseGate gate;
  private int logicVersion = Engine.LOGIC_VERSION;

  Turn(State state, ProcessReader reader, int partitionCount, Outcome outcome, boolean recording) {
    this.state = state;
    this.reader = reader;
    this.slots = new Slots(partitionCount);
    this.outcome = outcome;
    this.recording = recording;
    this.contexts = new RecordContexts(state);
    this.inputs = new TurnCauses(state, outcome);
    this.context = new ScopeContext(state, inputs);
    this.evaluator = new Evaluator(context);
    this.availableJobs = new AvailableJobs(state, outcome);
    this.conditions = new ConditionWatch(state);
    this.meter = new TurnMeter(state);
  }

  /// @param machineMs the leader's time, epoch milliseconds
  /// @param cause position of the command that brought this turn about, -1 if none did
  void begin(
      ClockSetting clock, long machineMs, long seed, long request, long position, long cause) {
    this.machineMs = machineMs;
    this.nowMs = clock.at(machineMs);
    this.request = request;
    this.position = position;
    this.cause = cause;
    this.answered = false;
    continuing = false;
    isolating = false;
    isDryRun = false;
    tracing = state.sampling() != null;
    traceParent = null;
    gate = null;
    keyAtBegin = state.lastKey();
    bytesMade = 0;
    bytesShared = 0;
    context.begin(nowMs, seed);
    evaluator.beginTurn();
    conditions.clear();
    summaries.clear();
    followUps.clear();
    causes.clear();
    contexts.beginTurn();
    meter.begin(position, request == -1);
  }

  /// The turn goes on with follow-ups that others have left.
  void continueOthers() {
    continuing = true;
  }

  /// Whether it goes on with follow-ups that others have left.
  public boolean isContinuing() {
    return continuing;
  }

  /// The gate that keeps the order of causes, `null` if no step of this turn can have to wait.
  public @Nullable CauseGate gateIfNeeded() {
    return gate != null || (CauseGate.isNeeded(state) && has(Feature.WHOLE_CAUSES)) ? gate() : null;
  }

  /// The gate, for a turn that has [Feature#WHOLE_CAUSES].
  public CauseGate gate() {
    if (gate == null) gate = new CauseGate(this);
    return gate;
  }

  /// Whether an element instance that this step has created must wait for the end of a pause.
  public boolean stopsBefore(ElementInstance entered) {
    return gate != null && gate.stopsBefore(entered);
  }

  /// The moment of the delayed cause that this turn runs, `null` if the turn is on time.
  public @Nullable Moment lateMoment() {
    return gate == null ? null : gate.lateMoment();
  }

  /// Makes the rest of this turn read some variables with their earlier values.
  public void readAsBefore(List<Overwritten> variables) {
    context.overwritten = variables;
  }

  /// See [#readAsBefore].
  public List<Overwritten> overwritten() {
    return context.overwritten;
  }

  /// When the turn would have run without a delay, epoch milliseconds.
  public long causeMs() {
    Moment late = lateMoment();
    return late == null ? nowMs : Math.min(nowMs, late.atMs());
  }

  /// The turn has met a bug and is run again, such that each follow-up can be taken back alone.
  void isolate() {
    isolating = true;
  }

  /// Whether each follow-up can be taken back alone. Then a decider leaves to follow-ups what it
  /// would do for several process instances in one step.
  public boolean isIsolating() {
    return isolating;
  }

  void markAsDryRun() {
    isDryRun = true;
    dryRunDetails = new HashMap<>();
  }

  /// Gives a dry run a detail about a job that no event has. Only for a turn that [#isDryRun].
  public void describeInDryRun(long jobKey, String detail) {
    dryRunDetails.put(jobKey, detail);
  }

  Map<Long, String> dryRunDetails() {
    return dryRunDetails;
  }

  /// Whether the turn will be rolled back, so that its messages reach no other partition.
  public boolean isDryRun() {
    return isDryRun;
  }

  /// Runs a part of the turn that is taken back if it throws. What came before is kept for good.
  ///
  /// @return the bug that it met, `null` if none
  RuntimeException attempt(Runnable part) {
    state.beginTurn();
    outcome.mark();
    Answer answerBefore = outcome.answer;
    long positionBefore = position;
    long sourceBefore = source;
    int followUpsBefore = followUps.size();
    try {
      part.run();
      return null;
    } catch (ArchiveException e) {
      throw e;
    } catch (RuntimeException bug) {
      state.undoTurn();
      outcome.rollback();
      outcome.answer = answerBefore;
      position = positionBefore;
      source = sourceBefore;
      while (followUps.size() > followUpsBefore) {
        followUps.removeLast();
        if (recording) causes.removeLast();
      }
      conditions.clear();
      contexts.beginTurn();
      traceParent = null;
      return bug;
    }
  }

  /// Runs the first changes of a turn, and takes them back unless they are to stay.
  ///
  /// @param changes says whether they are
  public void tentatively(BooleanSupplier changes) {
    // Not by the outcome's mark: that lies before the record of the command, which stays.
    int eventsBefore = outcome.events.size();
    int causesBefore = outcome.causes.size();
    int recordsBefore = outcome.records.size();
    int spansBefore = outcome.spans.size();
    long positionBefore = position;
    if (changes.getAsBoolean()) return;
    state.undoTurn();
    outcome.events.subList(eventsBefore, outcome.events.size()).clear();
    outcome.causes.subList(causesBefore, outcome.causes.size()).clear();
    outcome.spans.subList(spansBefore, outcome.spans.size()).clear();
    outcome.records.subList(recordsBefore, outcome.records.size()).clear();
    position = positionBefore;
    followUps.clear();
    causes.clear();
    conditions.clear();
    contexts.beginTurn();
  }

  /// By which logic version the next commands are run.
  void follow(int logicVersion) {
    this.logicVersion = logicVersion;
    context.follow(logicVersion);
    inputs.follow(logicVersion);
  }

  void enter(long logIndex) {
    this.logIndex = logIndex;
  }

  /// Of the entry that has this turn's command; 0 if the engine runs without a log.
  public long logIndex() {
    return logIndex;
  }

  void limitTo(int heapMegabytes) {
    context.limitTo(heapMegabytes, partitionCount());
  }

  /// How much memory expressions and instances may take.
  public HeapLimits limits() {
    return context.limits();
  }

  /// Whether the log entry was written under a logic version that has a feature. What is left of an
  /// entry for a later one goes on by the version of that.
  public boolean has(Feature feature) {
    return feature.isIn(logicVersion);
  }

  /// Whether the log entry is one of an earlier release that had a behavior.
  public boolean replays(Replayed behavior) {
    return behavior.isIn(logicVersion);
  }

  /// The rules by which a version of a process or decision runs in this turn.
  ///
  /// @param stored those that the version has stored; `null` if it has none
  public ModelRules rulesOf(@Nullable ModelRules stored) {
    return context.rulesOf(stored);
  }

  /// The logic version of the log entry, for what a file says that it needs. Deciders ask [#has].
  public int logicVersion() {
    return logicVersion;
  }

  /// Takes down for the records whose command is run next.
  ///
  /// @param operationReference what the client calls it; 0 if nothing
  void refer(long operationReference) {
    origin = RecordOrigin.of(operationReference, sender.username());
  }

  /// Takes down for the records that the next commands are an item of a batch operation.
  void referToBatch(long batchKey, long operationReference) {
    origin = new RecordOrigin(operationReference, sender.username(), batchKey);
  }

  /// Takes the inputs that events do not show, for the history.
  public TurnCauses inputs() {
    return inputs;
  }

  /// Who has sent the command that is run.
  public Sender sender() {
    return sender;
  }

  /// Whether the partition traces instances.
  public boolean isTracing() {
    return tracing;
  }

  /// Has the instances that are started next continue a trace.
  ///
  /// @param parent `null` for traces of their own
  /// @return the one that counted so far, to be put back
  public TraceContext continueTrace(TraceContext parent) {
    TraceContext before = traceParent;
    traceParent = parent;
    return before;
  }

  /// The span of the call, message or signal that this step acts for; `null` if there is none.
  public TraceContext traceParent() {
    return traceParent;
  }

  /// Charges the work since the last call to the process of the current step.
  void endStep() {
    meter.endStep(position, context.steps(), context.scopeKey());
  }

  /// See [Engine#runningElement].
  Place running() {
    return meter.running();
  }

  /// Begins the next command within the turn.
  void step(Command command) {
    source = ++position;
    if (recording)
      outcome.records.add(new Record(position, cause, -1, nowMs, command, null, origin));
  }

  /// Of the last record.
  public long position() {
    return position;
  }

  /// The next thing that the turn gave itself to do, or `null` if there is none. [#step] follows.
  Command nextFollowUp() {
    Command next = followUps.poll();
    if (recording && next != null) cause = causes.remove();
    return next;
  }

  /// What the turn gave itself to do and will not.
  List<Command> leaveFollowUps() {
    var left = List.copyOf(followUps);
    followUps.clear();
    causes.clear();
    return left;
  }

  /// Without an answer the sender would wait for ever: the first answer counts, and a follow-up has
  /// none to give.
  boolean isAnswered() {
    return answered;
  }

  public State state() {
    return state;
  }

  public ProcessReader reader() {
    return reader;
  }

  /// How many partitions there are. One that is added is the last, until it hears of more.
  public int partitionCount() {
    int changed = state.scale().get().partitionCount();
    return changed > 0 ? changed : Math.max(slots.initialPartitions(), state.partitionId());
  }

  /// Whether this partition is about to be removed from the cluster.
  public boolean isRetired() {
    return state.scale().get().isRetired();
  }

  /// Whether this partition has ever begun a forced recovery.
  public boolean wasRecovered() {
    return RecoveryMark.of(state).id() != 0;
  }

  /// How many imports and restarts have reserved a business ID on this partition.
  public int reservationsOf(UniqueId id) {
    return state.receipts().reservationsOf(id, nowMs());
  }

  /// The slots of correlation keys and business IDs.
  public Slots slots() {
    return slots;
  }

  /// The time by the leader's clock, epoch milliseconds. Only clocks ask; the time of processes is
  /// [#nowMs].
  public long machineMs() {
    return machineMs;
  }

  /// Epoch milliseconds, as stamped by the leader. Goes back only if a test moves the clock.
  public long nowMs() {
    return nowMs;
  }

  /// The time that the state keeps of what begins in this turn: [#machineMs], as in the history. 0
  /// in entries with [Replayed#UNKNOWN_STARTS].
  public long startTimeMs() {
    return replays(Replayed.UNKNOWN_STARTS) ? 0 : machineMs;
  }

  /// Has the next record get a position behind this one, unless it would anyway.
  public void skipPositionsTo(long last) {
    position = Math.max(position, last);
  }

  /// The time in so many milliseconds. Whoever asks for more than there is gets [Long#MAX_VALUE],
  /// which never comes.
  ///
  /// @param ms any number, as clients may give
  public long after(long ms) {
    return ms > Long.MAX_VALUE - nowMs ? Long.MAX_VALUE : nowMs + ms;
  }

  /// Where randomness starts in this turn: the same on every replica.
  public long seed() {
    return context.seed();
  }

  /// The number by which the sender of this command can be answered later.
  public long request() {
    return request;
  }

  /// A key that was never used. The event that uses it must be appended in this turn.
  public long nextKey() {
    return state.nextKey();
  }

  /// Like [#nextKey], with a higher counter than a key of another partition has.
  public long nextKeyAfter(long otherKey) {
    long least = Routing.key(state.partitionId(), Routing.counterOf(otherKey));
    state.restoreLastKey(Math.max(state.lastKey(), least));
    return state.nextKey();
  }

  /// The last key that was given out: what comes into being from now on has a higher one.
  public long lastKey() {
    return state.lastKey();
  }

  /// States a fact, and applies it.
  public void append(Event event) {
    if (!replays(Replayed.UNCHECKED_VALUES)) Storable.check(event);
    if (gate != null && event instanceof VariableEvent.Assignment set) gate.beforeAssignment(set);
    if (!state.guards().isEmpty()) InstanceSteps.before(event, this);
    RecordContext context = recording ? contexts.of(event) : null;
    EndedSpan ended = tracing ? Spans.endedBy(event, this) : null;
    state.apply(event);
    position++;
    outcome.events.add(event);
    meter.note(event);
    if (recording) record(event, context);
    // Of an element's events, which most are, only three have anything to note.
    if (!(event instanceof ElementEvent)
        || event instanceof ElementEvent.ElementMigrated
        || event instanceof ElementEvent.JobWithheld
        || event instanceof ElementEvent.CatchUpEnded) note(event);
    if (ended != null) outcome.spans.add(ended);
    if (tracing) Spans.note(event, this);
  }

  private void note(Event event) {
    switch (event) {
      case JobEvent job -> availableJobs.note(job.key());
      case IncidentEvent incident -> availableJobs.note(incident.jobKey());
      case QuotaEvent.JobTagged tagged -> availableJobs.note(tagged.jobKey());
      // Workers who may update only the target process have not been told of them.
      case ElementEvent.ElementMigrated migrated -> migrated.jobKeys().forEach(availableJobs::note);
      case ElementEvent.CatchUpEnded ended -> ended.jobKeys().forEach(availableJobs::note);
      case ElementEvent.JobWithheld withheld -> availableJobs.note(withheld.key());
      case OutboxEvent.MessageSent _ -> outcome.hasMail = true;
      case VariableEvent.Assignment change -> {
        conditions.note(change);
        summaries.note(change, this);
      }
      case ConditionCreated condition -> conditions.note(condition);
      default -> {}
    }
  }

  private void record(Event event, RecordContext context) {
    if (event instanceof ElementEvent element) contexts.complete(element, outcome.records);
    outcome.records.add(
        new Record(position, source, event.key(), nowMs, event, null, origin, context));
  }

  /// Has workers told that a limit or a pause may no longer hold back the jobs of a type.
  ///
  /// @param plainQueue see [io.skep.domain.engine.process.job.JobOrigin#plainQueue]
  public void announceJobs(String plainQueue) {
    availableJobs.announce(plainQueue);
  }

  /// What this step has changed that conditions may depend on.
  public ConditionWatch conditions() {
    return conditions;
  }

  /// What this step has changed that the summaries of user tasks may depend on.
  TaskSummaries summaries() {
    return summaries;
  }

  /// Gives the turn something more to do, after all that it has to do already.
  public void then(Command followUp) {
    followUps.add(followUp);
    if (recording) causes.add(source);
  }

  /// Whether the turn has a follow-up of some kind left to do.
  public boolean hasFollowUp(Predicate<Command> kind) {
    return followUps.stream().anyMatch(kind);
  }

  /// Tells the sender of the command.
  public void answer(Answer answer) {
    outcome.answer = checked(answer);
    answered = true;
  }

  /// Fails the step if an answer cannot be encoded, as [Storable] does for an event.
  Answer checked(Answer answer) {
    if (!replays(Replayed.UNCHECKED_VALUES)) NullCheck.of(answer);
    return answer;
  }

  /// Leaves the answer to a later turn.
  public void answerLater() {
    answered = true;
  }

  /// Tells the sender of an earlier command.
  public void reply(long request, Answer answer) {
    outcome.replies.add(new Outcome.Reply(request, checked(answer)));
  }

  /// Gives up the request of an earlier command: what it waits for cannot happen any more.
  public void abandon(long request) {
    outcome.abandoned.add(request);
  }

  /// Refuses the command. Nothing may have been appended for it.
  public void reject(Rejection.Reason reason, String message) {
    reject(new Rejection(reason, message));
  }

  /// Refuses the command with a rejection that may name a code.
  public void reject(Rejection rejection) {
    if (!answered) answer(rejection);
    if (recording) {
      Record command = outcome.records.removeLast();
      outcome.records.add(
          new Record(
              command.position(),
              command.sourcePosition(),
              -1,
              nowMs,
              command.content(),
              rejection,
              origin));
    }
  }

  /// Has it in the record stream that a command which came from within was refused.
  public void noteRejected(Command command, Rejection rejection) {
    position++;
    if (recording)
      outcome.records.add(new Record(position, source, -1, nowMs, command, rejection, origin));
  }

  /// Whether its expressions have taken so long, or it has made so much, that others should have
  /// their turn.
  boolean isLong() {
    return context.steps() > LONG_STEPS
        || ((bytesMade + bytesShared > limits().scaled(LONG_BYTES)
                || lastKey() - keyAtBegin > limits().scaled(LONG_KEYS))
            && !replays(Replayed.UNLIMITED_RUNAWAYS));
  }

  /// Takes down that a step has made variables.
  public void made(int bytes) {
    bytesMade += bytes;
  }

  /// Counts stored values that a step has passed on. They enlarge no instance, but they lengthen
  /// the turn, because its records contain them in full.
  public void shared(int bytes) {
    bytesShared += bytes;
  }

  /// How many bytes of variables its steps have made.
  public long bytesMade() {
    return bytesMade;
  }

  /// How many steps its expressions have taken.
  public long expressionSteps() {
    return context.steps();
  }

  /// Evaluates an expression against what is visible in a scope.
  public Evaluation evaluate(Expression expression, long scopeKey) {
    return evaluator.evaluate(expression, scopeKey);
  }

  /// For mappings, decisions and expressions that see more than a scope.
  public Evaluator evaluator() {
    return evaluator;
  }

  public static JsonObject nothing() {
    return NOTHING;
  }
}
