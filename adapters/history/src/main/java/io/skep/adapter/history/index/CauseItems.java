package io.skep.adapter.history.index;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.TurnCause;
import io.skep.domain.engine.TurnCause.ClusterVariablesRead;
import io.skep.domain.engine.TurnCause.CommandRun;
import io.skep.domain.engine.TurnCause.RandomDrawn;
import io.skep.domain.engine.TurnCause.SignalReceived;
import io.skep.domain.engine.TurnCause.SignalStarted;
import io.skep.domain.engine.TurnCause.SignalThrown;
import io.skep.domain.engine.TurnCause.StartEventOccurred;
import io.skep.domain.engine.TurnCause.ValueRepeated;
import io.skep.domain.engine.admin.notification.NotificationCommand.StartNotification;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.process.condition.ConditionEvent.ConditionTriggered;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.InstanceEvent;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.secret.SecretCommand;
import io.skep.domain.engine.process.message.HeldMessage;
import io.skep.domain.engine.process.message.MessageEvent.InstanceStarted;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent.MessageCorrelated;
import io.skep.domain.engine.process.queue.Moment;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.variable.VariableEvent;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.CauseType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/// Indexes the causes of instances, and the fields that order other items among them. A command has
/// one row for each instance that it changes, and another for each further message, signal, timer
/// or condition that reaches the instance. See ADR 93.
final class CauseItems {
  private static final int INSTANCE_PLACE = Table.of(Entity.PROCESS_INSTANCE).placeColumn();

  private final Batch batch;
  private final ElementDictionary places;
  private final StoredItems stored;

  /// Those of the log command that is being indexed; empty during a survey, and for older logic.
  private List<TurnCause> inputs = List.of();

  /// When the messages were published that this command's catch-ups hold, by message key.
  private final Map<Long, Long> publishedMs = new HashMap<>();

  private int nextInput;
  private int logicVersion;
  private long timeMs;
  private long firstNumber;

  /// The current turn of that command, with its causes so far.
  private @Nullable CommandRun run;

  private final List<PendingCause> pending = new ArrayList<>();
  private final Long2ObjectHashMap<PendingCause> latestByInstance = new Long2ObjectHashMap<>();

  /// When the causes of the current turn have occurred, by the keys of the delayed root instances.
  private final Map<Long, Moment> moments = new HashMap<>();

  private long firedTimerKey;
  private long highestKey;
  private boolean hasEvents;
  private boolean hasCaughtUp;
  private boolean hasFailed;

  CauseItems(Batch batch, ElementDictionary places, StoredItems stored) {
    this.batch = batch;
    this.places = places;
    this.stored = stored;
  }

  /// See [Indexer#begin].
  void begin(List<TurnCause> inputs, int logicVersion, long timeMs, long firstNumber) {
    reset();
    this.inputs = inputs;
    this.logicVersion = logicVersion;
    this.timeMs = timeMs;
    this.firstNumber = firstNumber;
    nextInput = 0;
    publishedMs.clear();
  }

  /// Takes the inputs that came before the event with this number.
  void advanceTo(long number) {
    while (nextInput < inputs.size() && firstNumber + inputs.get(nextInput).firstEvent() <= number)
      take(inputs.get(nextInput++));
  }

  /// Marks the causes of the current turn as unknown, because one of its events was not indexed.
  void fail() {
    hasFailed = true;
  }

  /// Writes the remaining causes, after the last event.
  void end() {
    try {
      advanceTo(Long.MAX_VALUE);
      flush();
    } finally {
      inputs = List.of();
      reset();
    }
  }

  private void take(TurnCause input) {
    long number = firstNumber + input.firstEvent();
    switch (input) {
      case CommandRun next -> start(next, number);
      case StartEventOccurred occurred -> {
        PendingCause cause = causeOf(occurred.instance().key(), number);
        if (cause.type == null) cause.describe(CauseType.EVENT_START, occurred.variables());
        cause.place = occurred.instance();
        cause.event = occurred.event();
      }
      case SignalReceived signal -> {
        PendingCause latest = latestByInstance.get(signal.holder().processInstanceKey());
        if (latest != null
            && latest.type == CauseType.SIGNAL
            && latest.targetKey == signal.signalKey()) return;
        open(signal.holder(), signal.event(), signal.signalKey(), number)
            .describe(CauseType.SIGNAL, signal.variables())
            .text("name", signal.name());
      }
      case SignalStarted(_, long instanceKey, long signalKey) ->
          causeOf(instanceKey, number).targetKey = signalKey;
      case SignalThrown(_, long instanceKey, long signalKey) ->
          causeOf(instanceKey, number).addThrownSignal(signalKey);
      case TurnCause.Delayed(_, long rootKey, Moment moment) -> moments.put(rootKey, moment);
      case TurnCause.TimerFired(_, long timerKey) -> firedTimerKey = timerKey;
      case ValueRepeated value -> {
        PendingCause cause = latestByInstance.get(value.processInstanceKey());
        if (cause != null) cause.match(value, number - 1);
      }
      case ClusterVariablesRead read -> causeOf(read.processInstanceKey(), number).add(read);
      case RandomDrawn drawn -> {
        if (drawn.processInstanceKey() != 0) causeOf(drawn.processInstanceKey(), number).add(drawn);
      }
    }
  }

  private void start(CommandRun next, long number) {
    flush();
    run = next;
    if (next.command() instanceof FireTimer fire) firedTimerKey = fire.timerKey();
    Place target = next.target();
    if (target == null || !CommandCauses.has(next.command())) return;
    long targetKey = next.targetKey() == target.key() ? 0 : next.targetKey();
    CommandCauses.describe(next.command(), open(target, -1, targetKey, number));
  }

  /// Begins another cause of an instance, for an input.
  private PendingCause open(Place receiver, int event, long targetKey, long number) {
    PendingCause cause = add(receiver.processInstanceKey(), number);
    cause.place = receiver;
    cause.stepKey = receiver.key();
    cause.event = event;
    cause.targetKey = targetKey;
    return cause;
  }

  private PendingCause causeOf(long instanceKey, long number) {
    if (!pending.isEmpty() && pending.getLast().instanceKey == instanceKey)
      return pending.getLast();
    PendingCause latest = latestByInstance.get(instanceKey);
    return latest == null ? add(instanceKey, number) : latest;
  }

  private PendingCause add(long instanceKey, long number) {
    // An expression may be evaluated before the event of another instance that has this number.
    long key = pending.isEmpty() ? number : Math.max(number, pending.getLast().key + 1);
    var cause = new PendingCause(key, instanceKey, latestByInstance.get(instanceKey));
    // The variables of a new instance come before the event of its creation.
    if (pending.isEmpty()
        && (command() instanceof CreateProcessInstance
            || command() instanceof StartNotification
            || command() instanceof RestartProcessInstance))
      CommandCauses.describe(command(), cause);
    pending.add(cause);
    latestByInstance.put(instanceKey, cause);
    return cause;
  }

  /// Takes an event, after its own rows were changed.
  void apply(Event event, long number) {
    if (run == null) return;
    hasEvents = true;
    if (event instanceof ElementEvent.MessageHeld(_, HeldMessage held) && held != null)
      publishedMs.put(held.messageKey(), held.publishedAtMs());
    if (event instanceof InstanceEvent.InstanceCreated created
        && command() instanceof CreateProcessInstance create
        && create.webhook() != null
        && create.webhook().candidateKey() == created.definition().key())
      causeOf(created.processInstanceKey(), number).replacePayload(created.variables());
    Place place = ChangedPlaces.of(event);
    if (place != null) changed(event, place, number);
    else if (event instanceof Assignment assignment) assigned(assignment, number);
    else if (event instanceof JobEvent.JobActivated)
      batch.change(Entity.JOB, event.key()).set(JobFields.ACTIVATION_NUMBER, number);
    else if (event instanceof ElementEvent.ProcessCalled call)
      causeOf(call.calledKey(), number).type = CauseType.CALL;
    else if (event instanceof InstanceStarted started) {
      PendingCause cause = causeOf(started.processInstanceKey(), number);
      cause.targetKey = started.messageKey();
      cause
          .details()
          .text("name", started.content().name())
          .text("correlationKey", started.content().correlationKey());
    } else hasCaughtUp |= event instanceof ElementEvent.CatchUpEnded;
  }

  private Command command() {
    return requireNonNull(run).command();
  }

  private void changed(Event event, Place place, long number) {
    if (!(event instanceof ElementEvent)) openIfInput(event, place, number);
    PendingCause cause = causeOf(place.processInstanceKey(), number);
    if (cause.place == null) {
      cause.place = place;
      if (cause.type == null) describeByFirstEvent(cause, event);
    }
    if (event instanceof TimerEvent timer && timer.key() == cause.targetKey)
      cause.event = timer.start().element();
    cause.stepKey = place.key();
    noteKey(cause, event.key());
    boolean ends =
        event instanceof ElementEvent.ElementCompleted
            || event instanceof ElementEvent.ElementTerminated;
    if (ends && place.scopeKey() != 0)
      batch
          .change(Entity.ELEMENT_INSTANCE, place.key())
          .set(ElementInstanceFields.END_NUMBER, number);
  }

  private void openIfInput(Event event, Place place, long number) {
    if (event instanceof MessageCorrelated message) {
      CauseDetails details =
          open(place, message.start().event(), message.messageKey(), number)
              .describe(CauseType.MESSAGE, message.variables())
              .text("name", message.start().messageName())
              .text("correlationKey", message.start().correlationKey());
      Long atMs = publishedMs.get(message.messageKey());
      if (atMs != null) details.date("publishedDate", atMs);
    } else if (event instanceof TimerEvent.TimerTriggered timer) {
      open(place, timer.start().element(), timer.key(), number)
          .describe(CauseType.TIMER)
          .date("dueDate", Math.min(timer.start().dueAtMs(), TimerChange.LATEST_MS))
          .flag("isManual", firedTimerKey == timer.key());
    } else if (event instanceof ConditionTriggered condition) {
      open(place, condition.start().event(), condition.key(), number).type = CauseType.CONDITION;
    }
  }

  /// For commands that name no element instance, or several.
  private void describeByFirstEvent(PendingCause cause, Event event) {
    Command command = command();
    if (command instanceof JobCommand.ReleaseJob(long jobKey)) {
      cause.type =
          event instanceof JobEvent.JobRecurred ? CauseType.JOB_BACKOFF_END : CauseType.JOB_TIMEOUT;
      cause.targetKey = jobKey;
    } else if (command instanceof JobCommand.HandOutJobs || command instanceof SecretCommand) {
      cause.type = CauseType.JOB_ACTIVATION;
      cause.targetKey = event instanceof IncidentCreated incident ? incident.jobKey() : event.key();
    } else if (command instanceof ImportInstance imported && pending.size() == 1) {
      cause.describe(CauseType.IMPORT).text("suspension", imported.options().suspension().name());
      cause.importedInstance = imported.instance();
    } else if (event instanceof IncidentCreated && !(command instanceof ContinueFollowUps)) {
      // A message or signal was too large for the instance, or the engine had a fault.
      cause.type = CauseType.UNKNOWN;
    }
  }

  private void assigned(Assignment assignment, long number) {
    PendingCause cause = causeOf(assignment.processInstanceKey(), number);
    cause.hasAssigned = true;
    if (assignment instanceof VariableEvent.ItemUpdated) return;
    if (assignment instanceof VariableEvent.VariableCreated) {
      setKey(
          batch.change(Entity.VARIABLE, assignment.key()),
          VariableFields.CREATED_BY_KEY,
          cause.stepKey);
      noteKey(cause, assignment.key());
    } else {
      Row former = batch.get(Entity.VARIABLE_VALUE, number);
      if (former != null)
        setKey(former, VariableValueFields.REPLACED_BY_KEY, cause.stepKey)
            .set(VariableValueFields.REPLACED_AFTER_KEY, highestKey);
    }
    if (assignment.document().length(assignment.member()) > ValueRepeated.LONG_BYTES)
      cause.match(
          new ValueRepeated(
              0,
              cause.instanceKey,
              assignment.scopeKey(),
              assignment.key(),
              assignment.document(),
              assignment.member()),
          number);
  }

  private void noteKey(PendingCause cause, long key) {
    cause.lastKey = Math.max(cause.lastKey, key);
    highestKey = Math.max(highestKey, key);
  }

  private void flush() {
    // Without an event, the command has no number, and has changed nothing.
    for (int i = 0; hasEvents && i < pending.size(); i++) {
      PendingCause cause = pending.get(i);
      // An expression was evaluated without any effect.
      if (cause.type == null && cause.place == null && !cause.hasAssigned) continue;
      write(
          cause,
          hasFailed ? CauseType.UNKNOWN : cause.type == null ? typeWithoutInput(i) : cause.type);
    }
    reset();
  }

  private CauseType typeWithoutInput(int index) {
    if (command() instanceof ContinueFollowUps) return CauseType.CONTINUATION;
    if (hasCaughtUp) return CauseType.CATCH_UP;
    return index > 0 ? CauseType.RELATED_INSTANCE : CauseType.UNKNOWN;
  }

  private void write(PendingCause cause, CauseType type) {
    CommandRun turn = requireNonNull(run);
    Place place = cause.place;
    long commandKey = pending.getFirst().key;
    Row row =
        batch
            .begin(Entity.CAUSE, cause.key)
            .setPlace(placeOf(cause))
            .set(CauseFields.TYPE, type)
            .set(CauseFields.TIMESTAMP, timeMs)
            .set(CauseFields.PROCESS_INSTANCE_KEY, cause.instanceKey)
            .set(CauseFields.ELEMENT_INSTANCE_KEY, place == null ? cause.instanceKey : place.key())
            .set(CauseFields.LOGIC_VERSION, logicVersion);
    setKey(row, CauseFields.TARGET_KEY, cause.targetKey);
    setKey(row, CauseFields.LAST_KEY, cause.lastKey);
    setKey(row, CauseFields.COMMAND_KEY, commandKey == cause.key ? 0 : commandKey);
    if (turn.nowMs() != timeMs) row.set(CauseFields.PROCESS_TIME, turn.nowMs());
    // The next activation replaces the number in the job's row.
    if (type == CauseType.JOB_FAILURE
        || type == CauseType.JOB_ERROR
        || type == CauseType.JOB_TIMEOUT)
      cause
          .details()
          .key(
              "activationNumber",
              stored.number(Entity.JOB, cause.targetKey, JobFields.ACTIVATION_NUMBER));
    if (!moments.isEmpty()) describeDelay(cause);
    cause.writeTexts(row, batch);
  }

  private void describeDelay(PendingCause cause) {
    long rootKey =
        stored.number(
            Entity.PROCESS_INSTANCE,
            cause.instanceKey,
            ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY);
    Moment moment = moments.get(rootKey == 0 ? cause.instanceKey : rootKey);
    if (moment == null) return;
    cause
        .details()
        .date("occurredDate", moment.atMs())
        .text("occurredKey", Long.toString(moment.key()))
        .flag("isAfterKey", moment.isAfterKey());
  }

  private long placeOf(PendingCause cause) {
    Place place = cause.place;
    if (place == null)
      return stored.number(Entity.PROCESS_INSTANCE, cause.instanceKey, INSTANCE_PLACE);
    return cause.event < 0 ? places.of(place) : places.of(place.definition(), cause.event);
  }

  /// Clears the field for 0 instead of omitting it, so that rows share one statement.
  private static Row setKey(Row row, TypedField<Long> field, long key) {
    return key == 0 ? row.clear(field) : row.set(field, key);
  }

  private void reset() {
    // Clearing the map would take as long as the largest turn so far needed room.
    for (int i = 0; i < pending.size(); i++) latestByInstance.remove(pending.get(i).instanceKey);
    pending.clear();
    moments.clear();
    firedTimerKey = 0;
    run = null;
    highestKey = 0;
    hasEvents = false;
    hasCaughtUp = false;
    hasFailed = false;
  }
}
