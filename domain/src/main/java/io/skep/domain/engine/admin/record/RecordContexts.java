package io.skep.domain.engine.admin.record;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.record.RecordContext.Activation;
import io.skep.domain.engine.operation.modification.ModificationEvent;
import io.skep.domain.engine.process.compensation.CompensationEvent;
import io.skep.domain.engine.process.condition.ConditionEvent;
import io.skep.domain.engine.process.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.engine.process.instance.InstanceEvent;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.process.signal.SignalEvent;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.engine.process.variable.VariableEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Looks up the [RecordContext] of an event in the state. It must never throw: other replicas may
/// not produce records, and all replicas must reach the same state.
public final class RecordContexts {
  private final State state;

  /// Caches the contexts of call activities for this turn, by element instance key, because calls
  /// can be deeply nested.
  private final Map<Long, RecordContext> callers = new HashMap<>();

  public RecordContexts(State state) {
    this.state = state;
  }

  /// Clears the cache, because the state may have changed since the previous turn.
  public void beginTurn() {
    if (!callers.isEmpty()) callers.clear();
  }

  /// Returns the context of an event. Call it before the event is applied, while the entities that
  /// the event removes still exist.
  ///
  /// @return `null` if the event concerns no process instance
  public RecordContext of(Event event) {
    return switch (event) {
      case ElementEvent.ElementMigrated migrated -> {
        callers.clear();
        yield of(migrated.place(), true, null);
      }
      case ElementEvent.LifeEvent life -> of(life.place(), true, null);
      case ElementEvent.FlowTaken taken -> of(taken.place(), true, null);
      case VariableEvent.Assignment variable -> ofElement(variable.scopeKey());
      case JobEvent job -> of(job.origin().place(), false, activation(job.key()));
      case ElementEvent.EventTriggered triggered -> ofElement(triggered.key());
      case IncidentEvent incident -> of(incident.place(), true, null);
      case UserTaskEvent task -> of(task.place(), false, null);
      case TimerEvent timer -> of(timer.place(), false, null);
      case ProcessSubscriptionEvent message -> of(message.place(), false, null);
      case SignalEvent.SubscriptionCreated signal -> of(signal.place(), false, null);
      case SignalEvent.SubscriptionDeleted signal -> of(signal.place(), false, null);
      case ConditionEvent.OfSubscription condition -> of(condition.place(), false, null);
      case CompensationEvent compensation -> of(compensation.place(), false, null);
      case DecisionEvaluated(_, _, Place place) when place != null -> of(place, false, null);
      case VariableEvent.VariablesSet set -> ofElement(set.scopeKey());
      case InstanceEvent.BusinessIdAssigned assigned -> of(assigned.place(), false, null);
      case InstanceEvent.ResultGiven given -> ofElement(given.key());
      case ModificationEvent change -> ofElement(change.key());
      default -> null;
    };
  }

  private RecordContext ofElement(long key) {
    ElementInstance element = state.elements().get(key);
    return element == null ? null : of(element.place(), false, null);
  }

  private Activation activation(long jobKey) {
    Job job = state.jobs().get(jobKey);
    if (job == null) return null;
    long deadlineMs = job.state() == JobState.ACTIVATED ? job.dueAtMs() : 0;
    return new Activation(job.retries(), job.worker(), deadlineMs);
  }

  private RecordContext of(Place place, boolean hasPath, Activation activation) {
    ElementInstance root = state.elements().get(place.processInstanceKey());
    InstanceDetails details = root == null ? InstanceDetails.NONE : root.details();
    RecordContext caller = root == null ? null : caller(root.callerKey());
    return new RecordContext(
        place,
        hasPath ? scopes(place) : List.of(),
        details,
        caller,
        activation,
        root == null ? null : root.trace());
  }

  private RecordContext caller(long key) {
    if (key == 0) return null;
    // Iterates, because calls can be nested too deeply for recursion.
    var unknown = new ArrayDeque<ElementInstance>();
    RecordContext context = null;
    for (long next = key; next != 0; ) {
      context = callers.get(next);
      ElementInstance caller = context == null ? state.elements().get(next) : null;
      if (caller == null) break;
      unknown.push(caller);
      ElementInstance root = state.elements().get(caller.processInstanceKey());
      next = root == null ? 0 : root.callerKey();
    }
    for (ElementInstance caller : unknown) {
      ElementInstance root = state.elements().get(caller.processInstanceKey());
      InstanceDetails details = root == null ? InstanceDetails.NONE : root.details();
      context =
          new RecordContext(caller.place(), scopes(caller.place()), details, context, null, null);
      callers.put(caller.key(), context);
    }
    return context;
  }

  private List<Long> scopes(Place place) {
    if (place.scopeKey() == 0) return List.of(place.key());
    if (place.scopeKey() == place.processInstanceKey())
      return List.of(place.scopeKey(), place.key());
    var keys = new ArrayList<Long>();
    keys.add(place.key());
    for (long key = place.scopeKey(); key != 0; ) {
      keys.add(key);
      ElementInstance scope = state.elements().get(key);
      key = scope == null ? 0 : scope.scopeKey();
    }
    return keys.reversed();
  }

  /// Completes the context of a process instance's first records. They are written before the
  /// instance exists, and before its caller and details are known. Call it when an event is
  /// applied.
  ///
  /// @param records the records so far; those of the current step are at the end
  public void complete(ElementEvent event, List<Record> records) {
    long instanceKey =
        switch (event) {
          case ElementActivating(Place place, _, _) when place.scopeKey() == 0 -> place.key();
          case ElementEvent.ProcessCalled called -> called.calledKey();
          case ElementEvent.DetailsGiven given -> given.key();
          case ElementEvent.TraceGiven given -> given.key();
          default -> 0;
        };
    ElementInstance instance = instanceKey == 0 ? null : state.elements().get(instanceKey);
    if (instance == null) return;
    RecordContext context = of(instance.place(), true, null);
    for (int i = records.size() - 1; i >= 0; i--) {
      Record record = records.get(i);
      if (record.content() instanceof Command) return;
      if (isFirstOf(instanceKey, record.content())) records.set(i, record.in(context));
    }
  }

  private static boolean isFirstOf(long instanceKey, Object event) {
    return switch (event) {
      case ElementActivating activating -> activating.key() == instanceKey;
      case VariableEvent.Assignment variable -> variable.scopeKey() == instanceKey;
      default -> false;
    };
  }
}
