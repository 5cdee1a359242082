package io.skep.domain.engine.operation.dryrun;

import io.skep.domain.engine.Answer.ChangeTried;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Sender;
import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.operation.dryrun.Effect.Action;
import io.skep.domain.engine.operation.dryrun.Effect.Subject;
import io.skep.domain.engine.process.compensation.CompensationEvent;
import io.skep.domain.engine.process.condition.ConditionEvent;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementEvent.ElementMigrated;
import io.skep.domain.engine.process.element.ElementEvent.MovedEvent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.process.signal.SignalEvent;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.engine.process.variable.VariableEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Converts the events of a turn that is about to be rolled back into the result of a [DryRun].
public final class Effects {
  /// The most effects that an answer lists. It only counts the rest.
  public static final int MAX_LISTED = 1_000;

  /// Characters of an incident's message or a correlation key.
  private static final int MAX_DETAIL = 1_000;

  private final State state;
  private final long instanceKey;
  private final long lastKeyBefore;
  private final Sender sender;
  private final Map<Long, String> jobDetails;
  private final List<Effect> listed = new ArrayList<>();

  /// The places of element instances, which may be gone from the state when the turn ends.
  private final Map<Long, Place> places = new HashMap<>();

  private int omitted;
  private int incidents;
  private boolean isUnfinished;
  private @Nullable InstanceFate ended;

  private Effects(
      State state,
      long instanceKey,
      long lastKeyBefore,
      Sender sender,
      Map<Long, String> jobDetails) {
    this.jobDetails = jobDetails;
    this.sender = sender;
    this.state = state;
    this.instanceKey = instanceKey;
    this.lastKeyBefore = lastKeyBefore;
  }

  /// Builds the answer to a dry run.
  ///
  /// @param state after the events were applied
  /// @param lastKeyBefore higher keys were assigned in this turn, and will be assigned again
  /// @param isUnfinished whether the turn has left steps for a later turn
  /// @param sender sees no effects in processes that it may not change, such as a parent
  /// @param jobDetails by the keys of migrated jobs
  public static ChangeTried of(
      long processInstanceKey,
      List<Event> events,
      State state,
      long lastKeyBefore,
      boolean isUnfinished,
      Sender sender,
      Map<Long, String> jobDetails) {
    var effects = new Effects(state, processInstanceKey, lastKeyBefore, sender, jobDetails);
    effects.isUnfinished = isUnfinished;
    for (Event event : events)
      if (event instanceof ElementEvent.LifeEvent life)
        effects.places.put(life.key(), life.place());
    events.forEach(effects::read);
    return effects.answer();
  }

  private ChangeTried answer() {
    return new ChangeTried(
        instanceKey, fate(), List.copyOf(listed), omitted, incidents, isUnfinished);
  }

  private InstanceFate fate() {
    if (ended != null) return ended;
    ElementInstance root = state.elements().get(instanceKey);
    if (root.state() == ElementState.TERMINATING) return InstanceFate.TERMINATING;
    return root.isSuspended() ? InstanceFate.SUSPENDED : InstanceFate.ACTIVE;
  }

  private void read(Event event) {
    switch (event) {
      case ElementEvent.LifeEvent life -> element(life);
      case JobEvent.JobCreated job -> job(Action.CREATED, job);
      case JobEvent.JobCanceled job -> job(Action.CANCELED, job);
      case UserTaskEvent task -> userTask(task);
      case TimerEvent.TimerCreated timer -> timer(Action.CREATED, timer);
      case TimerEvent.TimerCanceled timer -> timer(Action.CANCELED, timer);
      case ProcessSubscriptionEvent.SubscriptionOpening opened -> message(Action.CREATED, opened);
      case ProcessSubscriptionEvent.MessageCorrelated taken -> message(Action.TRIGGERED, taken);
      case ProcessSubscriptionEvent.SubscriptionClosed closed -> message(Action.CANCELED, closed);
      case SignalEvent signal -> signal(signal);
      case ConditionEvent.OfSubscription condition -> condition(condition);
      case CompensationEvent compensation -> compensation(compensation);
      case IncidentEvent incident -> incident(incident);
      case VariableEvent.Assignment variable -> variable(variable);
      default -> {}
    }
  }

  private void element(ElementEvent.LifeEvent event) {
    switch (event) {
      case ElementMigrated migrated -> migrated(migrated);
      case ElementEvent.ElementActivating _ -> element(Action.ACTIVATED, event.place(), "");
      case ElementEvent.ElementCompleted _ -> {
        element(Action.COMPLETED, event.place(), "");
        if (event.key() == instanceKey) ended = InstanceFate.COMPLETED;
      }
      case ElementEvent.ElementTerminated _ -> {
        element(Action.TERMINATED, event.place(), "");
        if (event.key() == instanceKey) ended = InstanceFate.TERMINATED;
      }
      case ElementEvent.ElementTerminating _ when state.elements().get(event.key()) != null ->
          element(Action.TERMINATING, event.place(), "");
      default -> {}
    }
  }

  private void element(Action action, Place place, String sourceId) {
    list(
        isShown(place),
        new Effect(
            Subject.ELEMENT,
            action,
            known(place.key()),
            known(place.processInstanceKey()),
            place.element().id(),
            sourceId,
            place.element().type().name(),
            "",
            0));
  }

  /// Parts that end later in the same turn are reported only as ended, not as migrated.
  private void migrated(ElementMigrated event) {
    Place place = event.place();
    element(Action.MIGRATED, place, event.before().element().id());
    for (long key : event.jobKeys()) {
      var job = state.jobs().get(key);
      if (job != null)
        at(place, Subject.JOB, Action.MIGRATED, key)
            .named(job.type(), jobDetails.getOrDefault(key, ""));
    }
    if (event.userTaskKey() != 0)
      at(place, Subject.USER_TASK, Action.MIGRATED, event.userTaskKey()).named("");
    for (MovedEvent moved : event.events()) migrated(place, moved.subscriptionKey(), moved.event());
  }

  private void migrated(Place place, long key, int event) {
    var timer = state.timers().get(key);
    var message = state.processSubscriptions().get(key);
    var signal = state.signalSubscriptions().get(key);
    if (timer != null)
      at(place, event, Subject.TIMER, Action.MIGRATED, key).due(timer.start().dueAtMs());
    else if (message != null)
      at(place, event, Subject.MESSAGE_SUBSCRIPTION, Action.MIGRATED, key)
          .named(message.start().messageName(), message.start().correlationKey());
    else if (signal != null)
      at(place, event, Subject.SIGNAL_SUBSCRIPTION, Action.MIGRATED, key)
          .named(signal.start().signalName());
    else if (state.conditions().get(key) != null)
      at(place, event, Subject.CONDITIONAL_SUBSCRIPTION, Action.MIGRATED, key).named("");
    else if (state.compensations().get(key) != null)
      at(place, event, Subject.COMPENSATION_SUBSCRIPTION, Action.MIGRATED, key).named("");
  }

  private void job(Action action, JobEvent job) {
    at(job.origin().place(), Subject.JOB, action, job.key()).named(job.origin().type());
  }

  private void userTask(UserTaskEvent task) {
    switch (task.step()) {
      case CREATING -> at(task.place(), Subject.USER_TASK, Action.CREATED, task.key()).named("");
      case CANCELING -> at(task.place(), Subject.USER_TASK, Action.CANCELED, task.key()).named("");
      default -> {}
    }
  }

  private void timer(Action action, TimerEvent timer) {
    at(timer.place(), timer.start().element(), Subject.TIMER, action, timer.key())
        .due(timer.start().dueAtMs());
  }

  private void message(Action action, ProcessSubscriptionEvent event) {
    at(event.place(), event.start().event(), Subject.MESSAGE_SUBSCRIPTION, action, event.key())
        .named(event.start().messageName(), event.start().correlationKey());
  }

  private void signal(SignalEvent event) {
    switch (event) {
      case SignalEvent.SubscriptionCreated(long key, _, var start, Place place) ->
          at(place, start.event(), Subject.SIGNAL_SUBSCRIPTION, Action.CREATED, key)
              .named(start.signalName());
      case SignalEvent.SubscriptionDeleted(long key, _, var start, Place place) ->
          at(place, start.event(), Subject.SIGNAL_SUBSCRIPTION, Action.CANCELED, key)
              .named(start.signalName());
      case SignalEvent.SignalBroadcast signal ->
          new Line(Subject.SIGNAL, Action.BROADCAST, 0, 0, "", sender.permissions() == null)
              .named(signal.name());
    }
  }

  private void condition(ConditionEvent.OfSubscription event) {
    Action action =
        switch (event) {
          case ConditionEvent.ConditionCreated _ -> Action.CREATED;
          case ConditionEvent.ConditionTriggered _ -> Action.TRIGGERED;
          case ConditionEvent.ConditionDeleted _ -> Action.CANCELED;
        };
    at(event.place(), event.start().event(), Subject.CONDITIONAL_SUBSCRIPTION, action, event.key())
        .named("");
  }

  private void compensation(CompensationEvent event) {
    Action action =
        switch (event) {
          case CompensationEvent.CompensationCreated _ -> Action.CREATED;
          case CompensationEvent.CompensationTriggered _ -> Action.TRIGGERED;
          case CompensationEvent.CompensationCompleted _ -> Action.COMPLETED;
          case CompensationEvent.CompensationDeleted _ -> Action.CANCELED;
        };
    at(event.place(), event.event(), Subject.COMPENSATION_SUBSCRIPTION, action, event.key())
        .named("");
  }

  private void incident(IncidentEvent event) {
    switch (event) {
      case IncidentEvent.IncidentCreated(long key, var type, var message, _, _, var place, _) -> {
        if (state.incidents().get(key) != null) incidents++;
        at(place, Subject.INCIDENT, Action.CREATED, key).named(type.name(), message);
      }
      case IncidentEvent.IncidentMigrated(long key, var type, String message, _, _, Place place) ->
          at(place, Subject.INCIDENT, Action.MIGRATED, key).named(type.name(), message);
      case IncidentEvent.IncidentResolved(long key, var type, String message, _, _, Place place) ->
          at(place, Subject.INCIDENT, Action.RESOLVED, key).named(type.name(), message);
    }
  }

  private void variable(VariableEvent.Assignment event) {
    Place scope = places.get(event.scopeKey());
    if (scope == null) scope = state.elements().get(event.scopeKey()).place();
    boolean isNew = event instanceof VariableEvent.VariableCreated;
    at(scope, Subject.VARIABLE, isNew ? Action.CREATED : Action.UPDATED, event.key())
        .named(event.name());
  }

  private Line at(Place place, Subject subject, Action action, long key) {
    return at(place, place.element().index(), subject, action, key);
  }

  private Line at(Place place, int element, Subject subject, Action action, long key) {
    String id = place.definition().model().element(element).id();
    return new Line(
        subject, action, known(key), known(place.processInstanceKey()), id, isShown(place));
  }

  private boolean isShown(Place place) {
    Permissions permissions = sender.permissions();
    return permissions == null || permissions.hasAny(place.definition().bpmnProcessId());
  }

  private long known(long key) {
    return key > lastKeyBefore ? 0 : key;
  }

  private void list(boolean isShown, Effect effect) {
    if (isShown && listed.size() < MAX_LISTED) listed.add(effect);
    else omitted++;
  }

  /// A partly built effect, which is listed once its name or due time is set.
  private final class Line {
    private final Subject subject;
    private final Action action;
    private final long key;
    private final long instance;
    private final String elementId;
    private final boolean isShown;

    Line(
        Subject subject,
        Action action,
        long key,
        long instance,
        String elementId,
        boolean isShown) {
      this.isShown = isShown;
      this.subject = subject;
      this.action = action;
      this.key = key;
      this.instance = instance;
      this.elementId = elementId;
    }

    void named(String name) {
      named(name, "");
    }

    void named(String name, String detail) {
      String cut = detail.length() <= MAX_DETAIL ? detail : detail.substring(0, MAX_DETAIL) + "...";
      list(isShown, new Effect(subject, action, key, instance, elementId, "", name, cut, 0));
    }

    void due(long atMs) {
      list(isShown, new Effect(subject, action, key, instance, elementId, "", "", "", atMs));
    }
  }
}
