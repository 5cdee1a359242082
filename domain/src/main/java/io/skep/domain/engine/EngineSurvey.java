package io.skep.domain.engine;

import io.skep.domain.engine.admin.clustervariable.ClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableEvent;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.operation.batch.BatchEvent;
import io.skep.domain.engine.operation.batch.RunningBatch;
import io.skep.domain.engine.process.condition.ConditionEvent;
import io.skep.domain.engine.process.condition.ConditionSubscription;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.DeploymentEvent;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.instance.note.Note;
import io.skep.domain.engine.process.instance.note.NoteEvent;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.message.Message;
import io.skep.domain.engine.process.message.MessageEvent;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.process.signal.SignalEvent;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.timer.StartTimer;
import io.skep.domain.engine.process.timer.StartTimerEvent;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.usertask.TaskDraftSaved;
import io.skep.domain.engine.process.usertask.TaskSummary;
import io.skep.domain.engine.process.usertask.UserTask;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.engine.process.usertask.UserTaskEvent.Step;
import io.skep.domain.engine.process.variable.MappedSources;
import io.skep.domain.engine.process.variable.VariableEvent;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;

/// Describes the current state of a partition as synthetic events that could have produced it, for
/// a consumer that has missed the real events. It emits one aggregate at a time while the engine
/// keeps running. All methods must be called between two turns.
///
/// An event with a timestamp carries the entity's start time, or 0 if the state does not store it.
/// The times of the other events are unknown.
///
/// Entities created after the survey began are omitted, because their real events describe them.
public final class EngineSurvey {
  private final State state;
  private final long lastKey;
  private long[] keys;
  private int next;
  private long[] timerKeys = {};
  private int nextTimer;

  public EngineSurvey(Engine engine) {
    this(engine, engine.state().lastKey());
  }

  /// Creates a survey that began earlier.
  ///
  /// @param lastKey the partition's highest key at that time
  EngineSurvey(Engine engine, long lastKey) {
    state = engine.state();
    this.lastKey = lastKey;
  }

  /// Emits the events of the next aggregate.
  ///
  /// @return whether there may be more
  public boolean next(Consumer<Event> events) {
    if (keys == null) {
      keys = state.aggregates().sortedKeys();
      for (ClusterVariable variable : state.clusterVariables().all())
        events.accept(new ClusterVariableEvent.ClusterVariableSet(variable.key(), variable));
      Rollouts rollouts = Rollouts.of(state);
      if (!rollouts.isEmpty()) events.accept(new SettingChanged<>(-1, Rollouts.SETTING, rollouts));
      timerKeys = state.startTimers().keys();
      for (RunningBatch batch : state.batches().all())
        events.accept(new BatchEvent.BatchFound(batch.key(), batch));
    }
    // One at a time, because each loads its definition.
    if (nextTimer < timerKeys.length) {
      StartTimer timer = state.startTimers().get(timerKeys[nextTimer++]);
      if (timer != null && timer.key() <= lastKey)
        events.accept(new StartTimerEvent.StartTimerCreated(timer));
      return true;
    }
    if (next == keys.length) return false;
    state.beginTurn();
    state.aggregates().visit(keys[next++], aggregate -> tell(aggregate, events));
    return true;
  }

  private void tell(Aggregate aggregate, Consumer<Event> events) {
    long key = aggregate.key();
    switch (aggregate.kind()) {
      case DEFINITION -> definition(key, events);
      case RESOURCE -> resource(state.resources().get(key), events);
      case INSTANCE -> instance(state.elements().get(key), events);
      case MESSAGE -> message(state.messages().get(key), events);
      case MESSAGE_SUBSCRIPTION,
          CLAIM,
          RECEIPT,
          KEY_PAGE,
          DIRECTORY_PAGE,
          START_LOCK,
          VALUE,
          FILE -> {}
    }
  }

  private void definition(long key, Consumer<Event> events) {
    var definition = state.processes().resident(key);
    events.accept(new DeploymentEvent.ProcessDeployed(definition));
    int running = state.processes().drainingInstances(key);
    if (running > 0) events.accept(new DeploymentEvent.ProcessDeleted(definition, running));
    for (var start :
        state.startSubscriptions().of(definition.bpmnProcessId(), definition.tenantId()))
      if (start.definition().key() == key)
        events.accept(new DeploymentEvent.StartSubscriptionOpened(start));
  }

  private void message(Message message, Consumer<Event> events) {
    if (message.rowKey() > lastKey) return;
    events.accept(new MessageEvent.MessagePublished(message.key(), message.content()));
    for (String taker : message.takers())
      events.accept(new MessageEvent.MessageMigrated(message.key(), taker));
  }

  private static void resource(DeployedResource resource, Consumer<Event> events) {
    events.accept(new DeploymentEvent.VersionDeployed(resource));
    for (DeployedDecision decision : resource.decisions())
      events.accept(new DeploymentEvent.DecisionDeployed(decision, resource));
  }

  private void instance(ElementInstance instance, Consumer<Event> events) {
    if (instance.key() <= lastKey) {
      element(instance, events);
      variables(instance, events);
      for (Note note : instance.notes())
        if (note.key() <= lastKey) events.accept(new NoteEvent.NoteAdded(instance.place(), note));
      for (int i = 0; i < instance.partCount(); i++)
        if (instance.partKey(i) <= lastKey) part(instance, i, events);
    }
    for (long child = instance.firstChild(); child != 0; ) {
      ElementInstance living = state.elements().get(child);
      instance(living, events);
      child = living.nextSibling();
    }
  }

  private static void element(ElementInstance instance, Consumer<Event> events) {
    long key = instance.key();
    events.accept(
        new ElementEvent.ElementActivating(
            instance.place(), ElementEvent.Cause.START, instance.startedAtMs()));
    if (instance.isActive()) events.accept(new ElementEvent.ElementActivated(instance.place()));
    // Emitted with the called instance: its caller has a lower key, so it was emitted earlier.
    if (instance.callerKey() != 0)
      events.accept(
          new ElementEvent.ProcessCalled(instance.callerKey(), key, instance.callDepth()));
    if (!instance.details().equals(InstanceDetails.NONE))
      events.accept(new ElementEvent.DetailsGiven(key, instance.details()));
    if (instance.trace() != null) events.accept(new ElementEvent.TraceGiven(key, instance.trace()));
    if (instance.source() != null)
      events.accept(new ElementEvent.SourceNamed(key, instance.source(), instance.sourceId()));
    if (!instance.taskSummary().equals(TaskSummary.NONE))
      events.accept(new ElementEvent.TaskSummarized(key, instance.taskSummary()));
    if (!instance.taskPostponements().isEmpty())
      events.accept(new ElementEvent.TaskPostponed(instance.place(), instance.taskPostponements()));
    if (instance.startedBy() != null)
      events.accept(new ElementEvent.StarterNamed(key, instance.startedBy()));
    if (instance.scopeKey() == 0 && instance.isSuspended())
      events.accept(new ElementEvent.InstanceSuspended(instance.place()));
    if (instance.catchUp() != null)
      events.accept(new ElementEvent.CatchUpStarted(instance.place(), instance.catchUp()));
  }

  private void variables(ElementInstance scope, Consumer<Event> events) {
    VariableScope variables = state.variables().get(scope.key());
    if (variables == null) return;
    var names = new ArrayList<String>();
    var values = new ArrayList<byte[]>();
    for (int i = 0; i < variables.size(); i++) {
      names.add(variables.name(i));
      values.add(variables.value(i));
    }
    var document = JsonObject.of(names, values);
    for (int i = 0; i < variables.size(); i++) {
      if (variables.key(i) <= lastKey)
        events.accept(
            new VariableEvent.VariableCreated(
                variables.key(i),
                scope.key(),
                scope.processInstanceKey(),
                document,
                i,
                MappedSources.ofLocal(scope, variables.name(i), state)));
    }
  }

  private void part(ElementInstance holder, int i, Consumer<Event> events) {
    long key = holder.partKey(i);
    switch (holder.partKind(i)) {
      case JOB -> job(state.jobs().get(key), events);
      case INCIDENT -> events.accept(incident(state.incidents().get(key).created(), holder));
      case MESSAGE_SUBSCRIPTION -> {
        ProcessSubscription waiting = state.processSubscriptions().get(key);
        events.accept(
            new ProcessSubscriptionEvent.SubscriptionOpening(
                key, holder.key(), waiting.start(), waiting.place()));
      }
      case USER_TASK -> userTask(state.userTasks().get(key), events);
      case TIMER -> {
        Timer timer = state.timers().get(key);
        events.accept(new TimerEvent.TimerCreated(key, holder.key(), timer.start(), timer.place()));
      }
      case SIGNAL_SUBSCRIPTION -> {
        SignalSubscription waiting = state.signalSubscriptions().get(key);
        events.accept(
            new SignalEvent.SubscriptionCreated(
                key, holder.key(), waiting.start(), waiting.place()));
      }
      case CONDITION -> {
        ConditionSubscription waiting = state.conditions().get(key);
        events.accept(new ConditionEvent.ConditionCreated(key, waiting.place(), waiting.start()));
      }
      case TASK_DRAFT ->
          events.accept(
              new TaskDraftSaved(key, holder.place(), state.userTasks().draft(key).variables()));
      case COMPENSATION -> {}
    }
  }

  /// The state does not have the failed expression, which may have read any variable in scope.
  private Event incident(IncidentCreated created, ElementInstance holder) {
    if (created.jobKey() != 0 || !created.type().mayQuoteVariables()) return created;
    var names = new LinkedHashSet<String>();
    for (long key = holder.key(); key != 0; key = state.elements().get(key).scopeKey()) {
      VariableScope scope = state.variables().get(key);
      for (int i = 0; scope != null && i < scope.size(); i++) names.add(scope.name(i));
    }
    return created.quoting(MappedSources.including(names, holder, state));
  }

  private static void job(Job job, Consumer<Event> events) {
    // A job whose error was caught has ended, even if its element is not terminated yet.
    if (job.state() == JobState.ERROR_THROWN && job.incidentKey() == 0) return;
    events.accept(new JobEvent.JobCreated(job.origin(), job.retries()));
    switch (job.state()) {
      case ACTIVATABLE -> {}
      case ACTIVATED ->
          events.accept(new JobEvent.JobActivated(job.origin(), job.worker(), job.dueAtMs()));
      case FAILED ->
          events.accept(new JobEvent.JobFailed(job.origin(), job.retries(), job.dueAtMs(), ""));
      case ERROR_THROWN -> events.accept(new JobEvent.JobErrorThrown(job.origin(), "", ""));
    }
  }

  private static void userTask(UserTask task, Consumer<Event> events) {
    Place place = task.place();
    // While a listener runs, the task's events carry the pending details.
    var details = task.waiting() == null ? task.details() : task.waiting().to();
    for (Step step : steps(task))
      events.accept(
          new UserTaskEvent(
              task.key(),
              step,
              place,
              "",
              details,
              List.of(),
              JsonObject.empty(),
              task.createdAtMs(),
              "",
              ""));
  }

  /// The steps that lead to the state of a task, which may wait for a listener.
  private static List<Step> steps(UserTask task) {
    if (task.waiting() == null) return List.of(Step.CREATING, Step.CREATED);
    return switch (task.waiting().event()) {
      case CREATING_LISTENER -> List.of(Step.CREATING);
      case ASSIGNING_LISTENER -> List.of(Step.CREATING, Step.CREATED, Step.ASSIGNING);
      case UPDATING_LISTENER -> List.of(Step.CREATING, Step.CREATED, Step.UPDATING);
      case COMPLETING_LISTENER -> List.of(Step.CREATING, Step.CREATED, Step.COMPLETING);
      case CANCELING_LISTENER -> List.of(Step.CREATING, Step.CREATED, Step.CANCELING);
      default -> List.of(Step.CREATING, Step.CREATED);
    };
  }
}
