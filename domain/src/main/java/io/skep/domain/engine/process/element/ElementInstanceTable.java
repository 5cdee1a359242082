package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.kernel.store.IndexedTable;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.LargeAggregates;
import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.engine.kernel.store.Table;
import io.skep.domain.engine.kernel.trace.OpenSpan;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementEvent.*;
import io.skep.domain.engine.process.element.ElementEvent.Cause;
import io.skep.domain.engine.process.element.ElementEvent.EffortCounted;
import io.skep.domain.engine.process.element.ElementEvent.IterationTerminated;
import io.skep.domain.engine.process.element.ElementEvent.SignalStartsCounted;
import io.skep.domain.engine.process.element.ElementEvent.StepsReleased;
import io.skep.domain.engine.process.element.ElementEvent.StepsStopped;
import io.skep.domain.engine.process.element.lifecycle.DeferredEvents;
import io.skep.domain.engine.process.element.limits.InstanceWeights;
import io.skep.domain.engine.process.element.limits.StepUsage;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.instance.note.NoteEvent;
import io.skep.domain.engine.process.queue.CauseQueue;
import io.skep.domain.engine.process.queue.Delay;
import io.skep.domain.engine.process.queue.ProcessLoads;
import io.skep.domain.engine.process.queue.QueuedCause;
import io.skep.domain.engine.process.queue.QueuedInstances;
import io.skep.domain.engine.process.usertask.TaskSummary;
import io.skep.domain.json.JsonObject;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// All element instances of the partition by key. Only [io.skep.domain.engine.State#apply] calls
/// apply.
public final class ElementInstanceTable implements IndexedTable {
  private final Journal journal;
  private final Aggregates aggregates;
  private final Table<ElementInstance> rows;
  private final Map<PartKind, PartTable<?>> partTables = new EnumMap<>(PartKind.class);
  private final InstanceCounts counts;
  private final SuspendedInstances suspended;
  private final DetailedInstances detailed;
  private final BooleanSupplier storesValuesOnce;
  private final ProcessLoads loads;
  private final InstanceWeights weights;
  private final QueuedInstances queued;
  private final Journal.Undoable counting =
      (by, owner) -> ((Aggregate) owner).addElements((int) -by);

  /// The process instance in memory that was the largest when it last grew or was loaded.
  private Aggregate largest;

  /// @param storesValuesOnce whether all brokers can read held results that share their values
  public ElementInstanceTable(
      Journal journal,
      Aggregates aggregates,
      Fingerprints fingerprints,
      ProcessLoads loads,
      BooleanSupplier storesValuesOnce) {
    this.storesValuesOnce = storesValuesOnce;
    this.journal = journal;
    this.aggregates = aggregates;
    rows = new Table<>(journal, aggregates);
    counts = new InstanceCounts(journal);
    this.loads = loads;
    weights = new InstanceWeights(journal, aggregates);
    queued = new QueuedInstances(journal);
    suspended = new SuspendedInstances(journal);
    detailed = new DetailedInstances(journal, fingerprints, this);
  }

  /// The instance, or `null` if there is none.
  public ElementInstance get(long key) {
    return rows.get(key);
  }

  /// How many are in memory.
  public int size() {
    return rows.size();
  }

  /// How many process instances run by a definition.
  public int countInstances(long processDefinitionKey) {
    return counts.of(processDefinitionKey);
  }

  /// About how many elements the largest process instance in memory has. It differs between
  /// replicas, so no outcome may depend on it.
  public int largestInMemory() {
    return largest == null ? 0 : largest.elements();
  }

  /// The instances that are large on disk.
  public LargeAggregates large() {
    return aggregates.large();
  }

  public InstanceWeights weights() {
    return weights;
  }

  public QueuedInstances queued() {
    return queued;
  }

  public SuspendedInstances suspended() {
    return suspended;
  }

  /// Whether a job or a user task waits until its process instance has caught up.
  public boolean isHeldByCatchUp(Part work) {
    CatchUp catchUp = rows.get(work.place().processInstanceKey()).catchUp();
    return catchUp != null && work.key() > catchUp.heldAfterKey();
  }

  public DetailedInstances detailed() {
    return detailed;
  }

  /// Keys of the definitions of which process instances run, in no order.
  public long[] instantiated() {
    return counts.definitions();
  }

  /// Keys of all instances in memory, ascending.
  public long[] sortedKeys() {
    return rows.sortedKeys();
  }

  // The commonest events need not go through the switch.

  public void apply(ElementActivating event) {
    enter(event);
  }

  public void apply(ElementActivated event) {
    rows.edit(event.place().key()).become(ElementState.ACTIVATED);
  }

  public void apply(ElementCompleting event) {
    rows.edit(event.place().key()).become(ElementState.COMPLETING);
  }

  public void apply(ElementCompleted event) {
    remove(event.place().key());
  }

  public void apply(FlowTaken event) {
    take(event);
  }

  public void apply(ElementEvent event) {
    switch (event) {
      case ElementActivating activating -> enter(activating);
      case ElementActivated(Place place) -> rows.edit(place.key()).become(ElementState.ACTIVATED);
      case ElementCompleting(Place place) -> rows.edit(place.key()).become(ElementState.COMPLETING);
      case ElementTerminating(Place place) -> {
        ElementInstance ending = rows.edit(place.key());
        queued.remove(ending);
        ending.become(ElementState.TERMINATING);
        queued.add(ending);
      }
      case ElementCompleted(Place place) -> remove(place.key());
      case ElementTerminated(Place place) -> remove(place.key());
      case FlowTaken taken -> take(taken);
      case TokensSpent(long scopeKey, var incoming) -> {
        ElementInstance scope = rows.edit(scopeKey);
        for (Flow flow : incoming) {
          scope.attach().changeTokensOn(flow, -1);
          scope.tokens--;
        }
      }
      case EventTriggered(long key, int triggered, boolean ending, JsonObject variables) -> {
        ElementInstance holder = rows.edit(key);
        if (ending) {
          holder.attach().endedBy = triggered;
          holder.attach().endedWith = variables;
        }
        rows.edit(holder.scopeKey()).tokens++;
      }
      case ScopeInterrupted(long key, int by, JsonObject variables) -> {
        ElementInstance scope = rows.edit(key);
        scope.tokens -= scope.attachments().countedTokens();
        scope.attach().interrupt(by, variables);
      }
      case TokenDropped(long key) -> rows.edit(key).tokens--;
      case TokenMade(long key) -> rows.edit(key).tokens++;
      case ScopeCleared(long key) -> rows.edit(key).attach().goOn();
      case EndingsAwaited(long key, AfterEndings then) ->
          rows.edit(key).attach().afterEndings = then;
      case CountDeferred(long key) -> rows.edit(key).attach().isUncounted = true;
      case ElementMigrated migrated -> migrate(migrated);
      case ElementEvent.EndingMigrated(long key, int by) -> rows.edit(key).attach().endedBy = by;
      case ElementEvent.HeldStepsMigrated(long key, List<Command> steps) -> {
        HeldSteps held = HeldSteps.NONE;
        for (Command step : steps) held = held.and(step, storesValuesOnce.getAsBoolean());
        rows.edit(key).attach().held = held;
      }
      case ElementEvent.EventsDeferred deferred ->
          rows.edit(deferred.key()).attach().deferred = DeferredEvents.stored(deferred);
      case OccurrenceKept(long key, JsonObject variables) ->
          rows.edit(key).attach().occurredWith = variables;
      case DetailsGiven(long key, InstanceDetails details) -> {
        ElementInstance root = rows.edit(key);
        detailed.remove(root);
        root.attach().details = details;
        detailed.add(root);
      }
      case ElementEvent.BusinessIdCounted(long key) -> {
        Attachments root = rows.edit(key).attach();
        root.details = root.details.counted();
      }
      case ElementEvent.TraceGiven(long key, var trace) ->
          rows.edit(key).attach().span = new OpenSpan(trace, List.of(), 0);
      case ElementEvent.SpanNoted(long key, var note) -> {
        Attachments holder = rows.edit(key).attach();
        holder.span = (holder.span == null ? OpenSpan.EMPTY : holder.span).and(note);
      }
      case ElementEvent.RolloutMarksChanged(long key, var marks) ->
          rows.edit(key).attach().rolloutMarks = marks;
      case ElementEvent.RolloutMarked(long key, long id) -> rows.edit(key).attach().rolloutId = id;
      case ElementEvent.ReleasesChosen(long key, List<Long> choices) ->
          rows.edit(key).attach().releaseChoices =
              choices.stream().mapToLong(Long::longValue).toArray();
      case ElementEvent.StarterNamed(long key, String username) ->
          rows.edit(key).attach().startedBy = username;
      case ElementEvent.SourceNamed(long key, String source, String id) -> {
        Attachments root = rows.edit(key).attach();
        root.source = source;
        root.sourceId = id;
      }
      case ElementEvent.TaskPostponed(Place place, JsonObject postponements) ->
          rows.edit(place.key()).attach().taskPostponements =
              postponements.isEmpty() ? null : postponements;
      case ElementEvent.TaskSummarized(long key, TaskSummary summary) ->
          rows.edit(key).attach().taskSummary =
              summary.equals(TaskSummary.NONE) ? null : summary.toBytes();
      case ElementEvent.LoopImported(long key, Iterations progress) ->
          rows.edit(key).attach().loop = progress;
      case ElementEvent.IterationImported(long key, int index) ->
          rows.edit(key).attach().iteration = index;
      case ElementEvent.SecretsPlaced(long key, var places) ->
          rows.edit(key).attach().secretPlaces = places.toBytes();
      case ListenerReached(long key, int listener) -> rows.edit(key).attach().listener = listener;
      case InstanceSuspended(Place place) -> {
        rows.edit(place.key()).attach().held = HeldSteps.NONE;
        suspended.add(place.key());
      }
      case InstanceResumed(Place place) -> {
        rows.edit(place.key()).attach().held = null;
        suspended.remove(place.key());
      }
      case StepHeld(long key, Command step) -> {
        Attachments root = rows.edit(key).attach();
        root.held = root.held.and(step, storesValuesOnce.getAsBoolean());
      }
      case ElementEvent.VariablesKept(long key, var names) ->
          rows.edit(key).attach().keptVariables = names;
      case ElementEvent.CatchUpStarted(Place place, CatchUp catchUp) ->
          rows.edit(place.key()).attach().catchUp = catchUp;
      case ElementEvent.CatchUpChanged(long key, CatchUp catchUp) ->
          rows.edit(key).attach().catchUp = catchUp;
      case ElementEvent.CatchUpEnded(long key, _) -> rows.edit(key).attach().catchUp = null;
      case ElementEvent.MessageHeld _, ElementEvent.JobWithheld _, ElementEvent.TimerQueued _ -> {}
      case ElementEvent.DelayChanged(long key, Delay delay) -> {
        ElementInstance root = rows.edit(key);
        queued.remove(root);
        root.attach().delay = delay;
        queued.add(root);
      }
      case ElementEvent.CauseQueued(long key, QueuedCause cause) -> {
        Attachments root = rows.edit(key).attach();
        root.laterCauses = root.laterCauses.with(cause);
      }
      case ElementEvent.CauseTaken(long key) -> {
        Attachments root = rows.edit(key).attach();
        root.laterCauses = root.laterCauses.withoutFirst();
      }
      case ElementEvent.CausesReplaced(long key, List<QueuedCause> causes) ->
          rows.edit(key).attach().laterCauses = CauseQueue.of(causes);
      case EffortCounted(long key, StepUsage effort) -> rows.edit(key).attach().effort = effort;
      case StepsStopped(long key, long incidentKey, List<Command> steps) -> {
        Attachments root = rows.edit(key).attach();
        HeldSteps stopped = root.stopped == null ? HeldSteps.NONE : root.stopped;
        for (Command step : steps) stopped = stopped.and(step, storesValuesOnce.getAsBoolean());
        root.stopped = stopped;
        root.stoppedBy = incidentKey;
      }
      case ElementEvent.StepsQueued(long key, List<Command> steps, boolean areRestrained) -> {
        ElementInstance process = rows.edit(key);
        process.attach().isQueueRestrained =
            areRestrained && (process.queuedSteps() == null || process.isQueueRestrained());
        HeldSteps all = process.queuedSteps() == null ? HeldSteps.NONE : process.queuedSteps();
        for (Command step : steps) all = all.and(step, storesValuesOnce.getAsBoolean());
        process.attach().queued = all;
        queued.add(process);
      }
      case ElementEvent.StepsDequeued(long key) -> {
        ElementInstance process = rows.edit(key);
        queued.remove(process);
        process.attach().queued = null;
        process.attach().isQueueRestrained = false;
        queued.add(process);
      }
      case ElementEvent.AllowanceChanged(long key, var allowance) ->
          rows.edit(key).attach().allowance = allowance;
      case StepsReleased(long key) -> {
        Attachments root = rows.edit(key).attach();
        root.stopped = null;
        root.stoppedBy = 0;
      }
      case LoopStarted(long key, int size, byte[] items) ->
          rows.edit(key).attach().loop = Iterations.of(size, items);
      case IterationStarted(long key, long elementInstanceKey, int index, int nextAt) -> {
        Attachments whole = rows.edit(key).attach();
        whole.loop = whole.loop.withStarted(nextAt);
        rows.edit(elementInstanceKey).attach().iteration = index;
      }
      case IterationEnding(long key, boolean last) -> {
        Attachments whole = rows.edit(key).attach();
        whole.loop = whole.loop.withCompleted(last);
      }
      case IterationTerminated(long key) -> {
        Attachments whole = rows.edit(key).attach();
        whole.loop = whole.loop.withTerminated();
      }
      case ProcessCalled(long key, long calledKey, int depth) -> {
        rows.edit(key).attach().calledKey = calledKey;
        countWaits(rows.get(key), 1);
        Attachments called = rows.edit(calledKey).attach();
        called.callerKey = key;
        called.callDepth = depth;
        weights.called(rows.get(calledKey).owner(), rows.get(key).owner());
      }
      case CalledProcessEnded(long key) -> {
        rows.edit(key).attach().calledKey = 0;
        countWaits(rows.get(key), -1);
      }
      case Escalated _, FollowUpsLeft _, FollowUpsTaken _, SignalStartsCounted _ -> {}
    }
  }

  public void apply(NoteEvent event) {
    Attachments root = rows.edit(event.instance().key()).attach();
    root.notes = event.appliedTo(root.notes);
  }

  private void enter(ElementActivating event) {
    Place place = event.place();
    var entered = new ElementInstance(place);
    entered.startedAtMs = event.atMs();
    rows.insert(place.key(), aggregates.ofInstance(place.processInstanceKey()), entered);
    count(entered, 1);
    if (place.scopeKey() != 0) enterScope(entered, event.cause());
  }

  private void count(ElementInstance instance, int by) {
    boolean isProcess = instance.scopeKey() == 0;
    loads.count(instance.definition().deployed(), isProcess, by);
    if (waitsOf(instance) > 0) countWaits(instance, by * waitsOf(instance));
    if (isProcess) {
      counts.add(instance.definition().key(), by);
      weights.countIn(
          instance.owner(), by > 0 ? loads.weightOf(instance.definition().key()) : null);
      return;
    }
    grow(instance.owner(), by);
    journal.note(counting, by, instance.owner());
  }

  /// See [io.skep.domain.engine.process.queue.ProcessLoad#waits].
  private static int waitsOf(ElementInstance instance) {
    return instance.partCount() + (instance.calledKey() == 0 ? 0 : 1);
  }

  private void countWaits(ElementInstance instance, int by) {
    if (instance.scopeKey() != 0) loads.countWaits(instance.definition().deployed(), by);
  }

  private void grow(Aggregate owner, int by) {
    owner.addElements(by);
    if (owner.elements() > largestInMemory()) largest = owner;
  }

  private void take(FlowTaken event) {
    ElementInstance scope = rows.edit(event.place().scopeKey());
    scope.tokens++;
    if (event.counted()) scope.attach().changeTokensOn(event.flow(), 1);
  }

  private void migrate(ElementMigrated event) {
    Place place = event.place();
    ElementInstance instance = rows.edit(place.key());
    count(instance, -1);
    queued.remove(instance);
    instance.move(place);
    queued.add(instance);
    count(instance, 1);
    if (!event.countedTokens().isEmpty())
      instance.attach().countedTokens =
          event.countedTokens().stream().mapToLong(Long::longValue).toArray();
    for (int i = 0; i < instance.partCount(); i++)
      parts(instance.partKind(i)).move(instance.partKey(i), place);
    for (MovedEvent moved : event.events())
      for (int i = 0; i < instance.partCount(); i++)
        if (instance.partKey(i) == moved.subscriptionKey())
          parts(instance.partKind(i)).move(moved.subscriptionKey(), moved.event());
  }

  /// A table whose rows belong to the same aggregates.
  <R extends Row> Table<R> tableOfParts() {
    return new Table<>(journal, aggregates);
  }

  void register(PartKind kind, PartTable<?> table) {
    partTables.put(kind, table);
  }

  /// Where the parts of a kind are.
  public PartTable<?> parts(PartKind kind) {
    return partTables.get(kind);
  }

  /// An element instance has a part more.
  ///
  /// @return what the instance belongs to
  Aggregate gain(long key, PartKind kind, long partKey) {
    ElementInstance holder = rows.edit(key);
    holder.addPart(kind, partKey);
    countWaits(holder, 1);
    return holder.owner();
  }

  /// An element instance has a part less.
  void lose(long key, long partKey) {
    ElementInstance holder = rows.edit(key);
    holder.removePart(partKey);
    countWaits(holder, -1);
  }

  private void enterScope(ElementInstance child, Cause cause) {
    ElementInstance scope = rows.edit(child.scopeKey());
    if (cause == Cause.TOKEN) scope.tokens--;
    child.previousSibling = scope.lastChild;
    if (scope.lastChild == 0) scope.firstChild = child.key();
    else rows.edit(scope.lastChild).nextSibling = child.key();
    scope.lastChild = child.key();
  }

  private void remove(long key) {
    ElementInstance gone = rows.remove(key);
    count(gone, -1);
    if (gone.scopeKey() == 0) {
      queued.remove(gone);
      suspended.remove(key);
      detailed.remove(gone);
      weights.ended(gone.owner());
      aggregates.end(gone.owner());
      return;
    }
    ElementInstance scope = rows.edit(gone.scopeKey());
    if (gone.previousSibling == 0) scope.firstChild = gone.nextSibling;
    else rows.edit(gone.previousSibling).nextSibling = gone.nextSibling;
    if (gone.nextSibling == 0) scope.lastChild = gone.previousSibling;
    else rows.edit(gone.nextSibling).previousSibling = gone.previousSibling;
  }

  /// Writes an instance and its parts, without what other tables hold of it. Children are written
  /// by the caller, in their order.
  public void write(ElementInstance instance, StateWriter out) {
    out.writeLong(instance.key()).writeInt(instance.element().index()).write(instance);
    out.writeInt(instance.partCount());
    for (int i = 0; i < instance.partCount(); i++) {
      out.writeByte(instance.partKind(i).number());
      parts(instance.partKind(i)).write(instance.partKey(i), out);
    }
  }

  /// Loads an instance and its parts into its scope, behind the children that were loaded before.
  public ElementInstance load(
      StateReader in, Aggregate owner, long scopeKey, ProcessDefinition definition) {
    long key = in.readLong();
    Element element = definition.model().element(in.readInt());
    var place = new Place(key, owner.key(), scopeKey, definition, element);
    ElementInstance instance = in.read(new ElementInstance(place));
    put(instance, owner);
    int count = in.readCount();
    for (int i = 0; i < count; i++) {
      PartKind kind = Numbered.of(in.readByte(), PartKind.ALL);
      instance.addPart(kind, parts(kind).load(place, owner, in));
    }
    return instance;
  }

  /// Puts an instance that was stored into its scope.
  private void put(ElementInstance instance, Aggregate owner) {
    rows.load(instance.key(), owner, instance);
    if (instance.scopeKey() == 0) {
      weights.loading(owner, loads.weightOf(instance.definition().key()));
      return;
    }
    append(instance, rows.get(instance.scopeKey()));
    grow(owner, 1);
  }

  private void append(ElementInstance child, ElementInstance scope) {
    child.previousSibling = scope.lastChild;
    if (scope.lastChild == 0) scope.firstChild = child.key();
    else rows.get(scope.lastChild).nextSibling = child.key();
    scope.lastChild = child.key();
  }

  @Override
  public void writeIndexEntry(long processInstanceKey, StateWriter out) {
    ElementInstance root = rows.get(processInstanceKey);
    out.writeLong(root.definition().key()).writeBoolean(root.isSuspended());
    out.writeInt(root.owner().elements()).writeInt(waitsIn(root));
    QueuedInstances.writeIndexEntry(root, out);
    detailed.writeIndexEntry(root, out);
    writeIndexedParts(root, processInstanceKey, out);
  }

  private int waitsIn(ElementInstance scope) {
    int count = 0;
    for (long key = scope.firstChild; key != 0; ) {
      ElementInstance child = rows.get(key);
      count += waitsOf(child) + waitsIn(child);
      key = child.nextSibling;
    }
    return count;
  }

  private void writeIndexedParts(ElementInstance scope, long processInstanceKey, StateWriter out) {
    for (long key = scope.firstChild; key != 0; ) {
      ElementInstance child = rows.get(key);
      writeIndexedParts(child, processInstanceKey, out);
      key = child.nextSibling;
    }
    for (int i = 0; i < scope.partCount(); i++)
      parts(scope.partKind(i)).writeIndexEntry(scope.partKey(i), processInstanceKey, out);
  }

  @Override
  public void restoreIndexEntry(long processInstanceKey, StateReader in) {
    long definitionKey = in.readLong();
    counts.restore(definitionKey);
    if (in.readBoolean()) suspended.add(processInstanceKey);
    loads.restore(definitionKey, in.readInt(), in.readInt());
    queued.restoreIndexEntry(processInstanceKey, in);
    detailed.restoreIndexEntry(processInstanceKey, in);
    while (!in.atEnd())
      parts(Numbered.of(in.readByte(), PartKind.ALL))
          .restoreIndexEntry(processInstanceKey, definitionKey, in);
  }

  /// Lets go of an instance and its parts because they leave memory.
  public void forget(ElementInstance instance) {
    for (int i = 0; i < instance.partCount(); i++)
      parts(instance.partKind(i)).forget(instance.partKey(i));
    if (largest != null && largest.key() == instance.key()) largest = null;
    rows.forget(instance.key());
  }

  /// Reads what format 5 wrote of an instance itself; its parts follow elsewhere.
  public ElementInstance loadFormat5(
      StateReader in, Aggregate owner, long scopeKey, ProcessDefinition definition) {
    long key = in.readLong();
    Element element = definition.model().element(in.readInt());
    var instance = new ElementInstance(new Place(key, owner.key(), scopeKey, definition, element));
    instance.become(ElementState.ALL[in.readByte()]);
    instance.tokens = in.readInt();
    int endedBy = in.readInt();
    long jobKey = in.readLong();
    long incidentKey = in.readLong();
    long[] countedTokens = new long[in.readCount()];
    for (int i = 0; i < countedTokens.length; i++) countedTokens[i] = in.readInt();
    if (countedTokens.length > 0) instance.attach().countedTokens = countedTokens;
    if (endedBy >= 0) {
      instance.attach().endedBy = endedBy;
      instance.attach().endedWith = JsonObject.ofCanonical(in.readBytes());
    }
    if (jobKey != 0) instance.addPart(PartKind.JOB, jobKey);
    if (incidentKey != 0) instance.addPart(PartKind.INCIDENT, incidentKey);
    addPartsFormat5(instance, PartKind.TIMER, in);
    addPartsFormat5(instance, PartKind.MESSAGE_SUBSCRIPTION, in);
    addPartsFormat5(instance, PartKind.SIGNAL_SUBSCRIPTION, in);
    put(instance, owner);
    return instance;
  }

  private static void addPartsFormat5(ElementInstance instance, PartKind kind, StateReader in) {
    for (int left = in.readCount(); left > 0; left--) instance.addPart(kind, in.readLong());
  }

  /// In format 5 the incident of a job was known to the job only.
  public void loadJobIncidentFormat5(ElementInstance instance, long incidentKey) {
    instance.addPart(PartKind.INCIDENT, incidentKey);
  }
}
