package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.Fields;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.Stored;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.kernel.trace.InstanceTrace;
import io.skep.domain.engine.kernel.trace.OpenSpan;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.rollout.RolloutMark;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.limits.ElementAllowance;
import io.skep.domain.engine.process.element.limits.StepUsage;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.instance.note.Note;
import io.skep.domain.engine.process.queue.CauseQueue;
import io.skep.domain.engine.process.queue.Delay;
import io.skep.domain.engine.process.usertask.TaskSummary;
import io.skep.domain.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// One visit to an element. A container's instance is a scope: it knows its children, as a linked
/// list in the order in which they were entered, and the tokens on their way in it.
public final class ElementInstance extends Row implements Stored {
  private static final RecordForm<CatchUp> CATCH_UP = RecordForm.of(CatchUp.class);

  private transient Place place;

  /// Place of its [ElementState] in the enum: two bytes instead of two references keep each copy 8
  /// bytes smaller, and there are ten for each task.
  private transient byte state = (byte) ElementState.ACTIVATING.ordinal();

  transient long firstChild;
  transient long lastChild;
  transient long previousSibling;
  transient long nextSibling;

  /// Tokens that have left an element of this scope and have not entered the next.
  public int tokens;

  /// See [#startedAtMs()].
  long startedAtMs;

  /// Most have one part, a job, so there is room for it here. Place of its [PartKind] in the enum,
  /// from 1 on; 0 if there is none.
  private transient byte firstPartKind;

  private transient long firstPartKey;
  private transient Attachments attachments = Attachments.NONE;

  ElementInstance(Place place) {
    this.place = place;
  }

  @Override
  protected ElementInstance copy() {
    var copy = (ElementInstance) super.copy();
    if (attachments != Attachments.NONE) copy.attachments = attachments.copy();
    return copy;
  }

  @Override
  protected long weigh() {
    return Weight.ELEMENT + (attachments == Attachments.NONE ? 0 : attachments.weigh());
  }

  @Override
  public void fields(Fields fields) {
    become(fields.choice(1, state(), ElementState.ALL));
    tokens = fields.integer(2, tokens);
    attachments = attachments.fields(fields);
    startedAtMs = fields.laterNumber(100, startedAtMs);
    String starter = fields.text(101, attachments.startedBy);
    if (starter != null && attachments.startedBy == null) attach().startedBy = starter;
    byte[] places = fields.bytes(110, attachments.secretPlaces);
    if (places != null && attachments.secretPlaces == null) attach().secretPlaces = places;
    String source = fields.text(120, attachments.source);
    if (source != null && attachments.source == null) attach().source = source;
    String sourceId = fields.text(121, attachments.sourceId);
    if (sourceId != null && attachments.sourceId == null) attach().sourceId = sourceId;
    byte[] span = fields.bytes(115, attachments.span == null ? null : attachments.span.toBytes());
    if (span != null && attachments.span == null) attach().span = OpenSpan.of(span);
    byte[] catchUp = fields.bytes(122, catchUp() == null ? null : CATCH_UP.toBytes(catchUp()));
    if (catchUp != null && catchUp() == null)
      attach().catchUp = CATCH_UP.read(new StateReader(catchUp));
    JsonObject kept = fields.object(123, attachments.keptVariables);
    if (kept != null && attachments.keptVariables == null) attach().keptVariables = kept;
    byte[] notes = fields.bytes(124, Note.toBytes(attachments.notes));
    if (notes != null && attachments.notes.isEmpty()) attach().notes = Note.listOf(notes);
    JsonObject postponed = fields.object(129, attachments.taskPostponements);
    if (postponed != null && attachments.taskPostponements == null)
      attach().taskPostponements = postponed;
    byte[] summary = fields.bytes(130, attachments.taskSummary);
    if (summary != null && attachments.taskSummary == null) attach().taskSummary = summary;
    long rolloutId = fields.laterNumber(131, attachments.rolloutId);
    if (rolloutId != attachments.rolloutId) attach().rolloutId = rolloutId;
    byte[] queued = fields.bytes(132, queuedSteps() == null ? null : queuedSteps().toBytes());
    if (queued != null && queuedSteps() == null) attach().queued = HeldSteps.of(queued);
    long[] allowed =
        fields.numbers(133, allowance() == null ? Attachments.NO_KEYS : allowance().numbers());
    if (allowed.length > 0 && allowance() == null)
      attach().allowance = ElementAllowance.of(allowed);
    if (fields.laterInteger(135, isQueueRestrained() ? 1 : 0) == 1 && !isQueueRestrained())
      attach().isQueueRestrained = true;
    long[] choices = fields.numbers(136, attachments.releaseChoices);
    if (choices.length > attachments.releaseChoices.length) attach().releaseChoices = choices;
    byte[] marks = fields.bytes(140, RolloutMark.toBytes(attachments.rolloutMarks));
    if (marks != null && rolloutMarks().isEmpty())
      attach().rolloutMarks = RolloutMark.listOf(marks);
    byte[] delay = fields.bytes(150, delay() == null ? null : Delay.FORM.toBytes(delay()));
    if (delay != null && delay() == null) attach().delay = Delay.FORM.read(new StateReader(delay));
    byte[] later = fields.bytes(151, laterCauses().isEmpty() ? null : laterCauses().toBytes());
    if (later != null && laterCauses().isEmpty()) attach().laterCauses = CauseQueue.of(later);
  }

  /// The deployment keys of the releases that a root instance has chosen, and the negated keys of
  /// those that it has declined. An instance of a member process stores none.
  public List<Long> releaseChoices() {
    long[] choices = attachments.releaseChoices;
    return choices.length == 0 ? List.of() : LongStream.of(choices).boxed().toList();
  }

  /// What else it has, for reading.
  Attachments attachments() {
    return attachments;
  }

  /// What else it has, for changing.
  Attachments attach() {
    if (attachments == Attachments.NONE) attachments = new Attachments();
    return attachments;
  }

  /// Whether the modification that terminates it has passed this variable.
  public boolean keepsVariable(String name) {
    return attachments.keptVariables != null && attachments.keptVariables.indexOf(name) >= 0;
  }

  /// The summary of its user task; [TaskSummary#NONE] for other elements.
  public TaskSummary taskSummary() {
    return attachments.taskSummary == null
        ? TaskSummary.NONE
        : TaskSummary.of(attachments.taskSummary);
  }

  /// See [io.skep.domain.engine.process.usertask.TaskPostponements]; empty for other elements.
  public JsonObject taskPostponements() {
    return attachments.taskPostponements == null
        ? JsonObject.empty()
        : attachments.taskPostponements;
  }

  /// It goes on by another definition.
  void move(Place to) {
    place = to;
  }

  public long key() {
    return place.key();
  }

  public Place place() {
    return place;
  }

  public long processInstanceKey() {
    return place.processInstanceKey();
  }

  public long scopeKey() {
    return place.scopeKey();
  }

  public ProcessDefinition definition() {
    return place.definition();
  }

  public Element element() {
    return place.element();
  }

  public ElementState state() {
    return ElementState.ALL[state];
  }

  void become(ElementState to) {
    state = (byte) to.ordinal();
  }

  public boolean isActive() {
    return state == ElementState.ACTIVATED.ordinal();
  }

  public boolean isCompleting() {
    return state == ElementState.COMPLETING.ordinal();
  }

  /// Whether nothing lives in this scope and nothing is on its way.
  public boolean isEmpty() {
    return firstChild == 0 && tokens == 0;
  }

  /// Whether nothing is on its way in this scope and nothing waits at a join.
  public boolean hasNoTokens() {
    return tokens == 0;
  }

  public boolean hasChildren() {
    return firstChild != 0;
  }

  /// 0 if there is none.
  public long firstChild() {
    return firstChild;
  }

  /// The one entered next in the same scope, 0 if this is the last.
  public long nextSibling() {
    return nextSibling;
  }

  /// How many jobs, timers, incidents and so on it has.
  public int partCount() {
    return firstPartKind == 0 ? 0 : 1 + attachments.partCount();
  }

  public long partKey(int i) {
    return i == 0 ? firstPartKey : attachments.partKey(i - 1);
  }

  public PartKind partKind(int i) {
    return i == 0 ? PartKind.ALL[firstPartKind - 1] : attachments.partKind(i - 1);
  }

  /// Its first part of a kind, 0 if there is none.
  public long part(PartKind kind) {
    for (int i = 0; i < partCount(); i++) if (partKind(i) == kind) return partKey(i);
    return 0;
  }

  /// All its parts of a kind, in the order in which they came.
  public long[] parts(PartKind kind) {
    return IntStream.range(0, partCount())
        .filter(i -> partKind(i) == kind)
        .mapToLong(this::partKey)
        .toArray();
  }

  void addPart(PartKind kind, long key) {
    if (firstPartKind == 0) {
      firstPartKind = (byte) (kind.ordinal() + 1);
      firstPartKey = key;
    } else {
      attach().addPart(kind, key);
    }
  }

  void removePart(long key) {
    int i = 0;
    while (partKey(i) != key) i++;
    if (i > 0) {
      attach().removePart(i - 1);
    } else if (attachments.partCount() == 0) {
      firstPartKind = 0;
      firstPartKey = 0;
    } else {
      firstPartKind = (byte) (attachments.partKind(0).ordinal() + 1);
      firstPartKey = attachments.partKey(0);
      attach().removePart(0);
    }
  }

  /// Ends one of its parts.
  public void end(long partKey, Turn turn) {
    for (int i = 0; i < partCount(); i++) {
      if (partKey(i) != partKey) continue;
      partKind(i).end(partKey, this, turn);
      return;
    }
  }

  /// Flows by which tokens wait at joins, and how many, in pairs.
  public List<Long> countedTokens() {
    return Arrays.stream(attachments.countedTokens).boxed().toList();
  }

  /// Whether all tokens in this scope wait at joins.
  public boolean hasOnlyCountedTokens() {
    return tokens == attachments.countedTokens();
  }

  /// The event that has ended it, or is about to; -1 if there is none.
  public int endedBy() {
    return isInterrupted() ? -1 : attachments.endedBy;
  }

  /// The event within this scope with which it goes on once everything else in it has ended. Only
  /// if it is interrupted.
  public int interruptedBy() {
    return attachments.endedBy;
  }

  /// Whether an event within this scope has taken it over, and everything else in it has to end.
  public boolean isInterrupted() {
    return attachments.endedBy >= 0
        && definition().model().element(attachments.endedBy).node().scope() == element().index();
  }

  /// What this scope does once the elements that are terminated in it have ended.
  public AfterEndings afterEndings() {
    if (!isInterrupted()) return attachments.afterEndings;
    Element by = definition().model().element(attachments.endedBy);
    // A completion condition names the element in which the activities run.
    boolean isDone =
        by.endsScope() || by instanceof AdHocActivation || element() instanceof MultiInstance;
    return isDone ? AfterEndings.COMPLETE : AfterEndings.ENTER_EVENT;
  }

  /// Whether a modification has left nothing in this scope, so that its termination comes next.
  public boolean isEmptied() {
    return attachments.afterEndings == AfterEndings.TERMINATE && isActive();
  }

  /// Whether it is being terminated, or a modification has left nothing in it.
  public boolean isTerminating() {
    return state == ElementState.TERMINATING.ordinal() || isEmptied();
  }

  /// Whether this activity has applied its outputs and does not count as completed yet.
  public boolean isUncounted() {
    return attachments.isUncounted;
  }

  public JsonObject endedWith() {
    return attachments.endedWith;
  }

  /// The process instance that this call activity waits for, 0 if there is none.
  public long calledKey() {
    return attachments.calledKey;
  }

  /// The call activity's instance that has made this process instance, 0 if none has.
  public long callerKey() {
    return attachments.callerKey;
  }

  /// What it lives in: its scope, or the call activity's instance that has made the process
  /// instance; 0 if nothing is around it.
  public long aroundKey() {
    return scopeKey() == 0 ? callerKey() : scopeKey();
  }

  /// When it was entered, epoch milliseconds by the leader's clock; 0 if that was with
  /// [io.skep.domain.engine.Replayed#UNKNOWN_STARTS].
  public long startedAtMs() {
    return startedAtMs;
  }

  /// The user who has created this process instance, `null` if that is not known.
  public String startedBy() {
    return attachments.startedBy;
  }

  /// The system from which this process instance was imported, `null` if it was not.
  public String source() {
    return attachments.source;
  }

  /// What its [#source] calls it; empty if that is not known.
  public String sourceId() {
    return attachments.sourceId == null ? "" : attachments.sourceId;
  }

  /// What the guards of rollouts have counted of this process instance.
  public List<RolloutMark> rolloutMarks() {
    return attachments.rolloutMarks;
  }

  /// The rollout for which the next incident of this process instance counts, if it started with
  /// [io.skep.domain.engine.Replayed#GUARD_WITHOUT_COMPARISON]; 0 if there is none.
  public long rolloutId() {
    return attachments.rolloutId;
  }

  /// The notes of this process instance and of its incidents and tasks, oldest first.
  public List<Note> notes() {
    return attachments.notes;
  }

  /// What this process instance was given when it was created.
  public InstanceDetails details() {
    return attachments.details == null ? InstanceDetails.NONE : attachments.details;
  }

  /// What came with the event that this is, if it has occurred before it was entered, else `null`.
  public JsonObject occurredWith() {
    return attachments.occurredWith;
  }

  /// Where secrets go into its inputs, as stored; `null` if none do. Not to be written to.
  public byte[] secretPlaces() {
    return attachments.secretPlaces;
  }

  /// What it keeps for its span, `null` if nothing.
  public OpenSpan span() {
    return attachments.span;
  }

  /// The place of this process instance in a trace, `null` if it has none.
  public InstanceTrace trace() {
    return attachments.span == null ? null : attachments.span.trace();
  }

  /// How many calls this process instance lies in.
  public int callDepth() {
    return attachments.callDepth;
  }

  /// Whether this process instance stands still. Of other elements' instances their process
  /// instance knows.
  public boolean isSuspended() {
    return attachments.held != null;
  }

  /// The catch-up of this process instance, `null` if it has none.
  public CatchUp catchUp() {
    return attachments.catchUp;
  }

  /// Whether this process instance has done too much without waiting, and has steps left.
  public boolean isStopped() {
    return attachments.stopped != null;
  }

  /// What this process instance was kept from since it was suspended, in its order.
  public List<Command> heldSteps() {
    return attachments.held.commands();
  }

  /// The place of the listener that it waits for in [Node#listeners].
  public int listener() {
    return attachments.listener;
  }

  /// Tokens that wait on a flow to a parallel join.
  public int tokensOn(Flow flow) {
    return attachments.tokensOn(flow);
  }

  /// The index of the event that waits for this instance, or all in it, to end; -1 if none does.
  public int awaitedEnding() {
    return attachments.endedBy;
  }

  /// The progress of a multi-instance body or an ad-hoc sub-process, `null` of other elements.
  public Iterations iterations() {
    return attachments.loop;
  }

  /// Which item of a multi-instance activity this is for, from 0 on.
  public int iterationIndex() {
    return attachments.iteration;
  }

  /// Flow index and number of tokens, in pairs, of flows that end at a join. Not to be written to.
  public long[] tokensAtJoins() {
    return attachments.countedTokens;
  }

  /// An incident's key, then indexes of the events that wait for it; or empty. Not to be written
  /// to.
  public long[] deferredEvents() {
    return attachments.deferred;
  }

  /// The steps of a suspended process instance, `null` if it is not suspended.
  public HeldSteps suspendedSteps() {
    return attachments.held;
  }

  /// The steps of a process instance that a limit or a fault has stopped, `null` if none has.
  public HeldSteps stoppedSteps() {
    return attachments.stopped;
  }

  /// The steps that wait for the next turn of a process instance, `null` if there are none.
  public HeldSteps queuedSteps() {
    return attachments.queued;
  }

  /// Whether a hold or a pause has stopped all of the [#queuedSteps].
  public boolean isQueueRestrained() {
    return attachments.isQueueRestrained;
  }

  /// The state of a root instance that has not finished its causes; `null` for all others.
  public Delay delay() {
    return attachments.delay;
  }

  /// The causes of a root instance that wait behind the [#queuedSteps].
  public CauseQueue laterCauses() {
    return attachments.laterCauses;
  }

  /// How far a process instance may grow; `null` unless it has been large.
  public ElementAllowance allowance() {
    return attachments.allowance;
  }

  /// Whether the limit of its size has stopped this process instance.
  public boolean isAtElementLimit() {
    return attachments.allowance != null && attachments.allowance.isExhausted();
  }

  /// The key of the incident that keeps the [#stoppedSteps], 0 if there is none.
  public long stoppedBy() {
    return attachments.stoppedBy;
  }

  /// What an outermost process instance has done since it last waited, `null` if it is not counted.
  public StepUsage effort() {
    return attachments.effort;
  }
}
