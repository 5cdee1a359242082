package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Places;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.StoredValues;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.batch.BatchEvent;
import io.skep.domain.engine.clustervariable.ClusterVariableEvent;
import io.skep.domain.engine.condition.ConditionEvent;
import io.skep.domain.engine.decision.DecisionEvent;
import io.skep.domain.engine.deployment.DeploymentEvent;
import io.skep.domain.engine.element.ElementEvent;
import io.skep.domain.engine.incident.IncidentEvent;
import io.skep.domain.engine.job.JobEvent;
import io.skep.domain.engine.message.MessageEvent;
import io.skep.domain.engine.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.purge.PurgeEvent;
import io.skep.domain.engine.signal.SignalEvent;
import io.skep.domain.engine.timer.TimerEvent;
import io.skep.domain.engine.usertask.UserTaskEvent;
import io.skep.domain.engine.variable.VariableEvent;

/// Gathers what events say of the things that can be searched for.
public final class Indexer {
  private final Batch batch;
  private final Places places;
  private final Instances instances;
  private final VariableItems variables;
  private final FormerValues formerValues;
  private final IncidentItems incidents;
  private final JobItems jobs;
  private final UserTaskItems userTasks;
  private final SubscriptionItems subscriptions;
  private final DefinitionItems definitions;
  private final DecisionItems decisions;
  private final BatchItems batches;
  private final ClusterVariableItems clusterVariables;
  private final EventItems events;
  private final MigratedItems migrated;

  /// @param batch takes what has changed
  /// @param stored reads what was written before
  public Indexer(Batch batch, Places places, StoredValues stored) {
    this.batch = batch;
    this.places = places;
    var known = new Stored(batch, stored);
    instances = new Instances(batch, places, known);
    variables = new VariableItems(batch);
    formerValues = new FormerValues(batch, known);
    incidents = new IncidentItems(batch, places);
    jobs = new JobItems(batch, places, known);
    userTasks = new UserTaskItems(batch, places);
    subscriptions = new SubscriptionItems(batch, places);
    definitions = new DefinitionItems(batch);
    decisions = new DecisionItems(batch);
    batches = new BatchItems(batch);
    clusterVariables = new ClusterVariableItems(batch);
    events = new EventItems(batch, places);
    migrated = new MigratedItems(batch, places, events);
  }

  /// Says whether some of what was there before is still missing.
  public void surveying(boolean isSurveying) {
    instances.isSurveying = isSurveying;
    jobs.isSurveying = isSurveying;
  }

  /// Takes the next event.
  ///
  /// @param timeMs of its turn, epoch milliseconds
  /// @param number tells it from all others of any partition
  public void apply(Event event, long timeMs, long number) {
    formerValues.apply(event, timeMs, number);
    switch (event) {
      case ElementEvent e -> {
        instances.apply(e, timeMs);
        if (e instanceof ElementEvent.ElementMigrated moved) migrated.apply(moved);
      }
      case VariableEvent e -> variables.apply(e);
      case IncidentEvent e -> {
        incidents.apply(e, timeMs);
        jobs.apply(e);
      }
      case JobEvent e -> jobs.apply(e, timeMs);
      case UserTaskEvent e -> {
        userTasks.apply(e, timeMs);
        jobs.apply(e);
      }
      case ProcessSubscriptionEvent e -> subscriptions.apply(e, timeMs, number);
      case MessageEvent e -> subscriptions.apply(e, timeMs, number);
      case DeploymentEvent e -> definitions.apply(e);
      case PurgeEvent _ -> {
        batch.purge();
        batch.delete(Removal.Kind.ENDED_BY, timeMs);
        places.purge();
      }
      case BatchEvent e -> batches.apply(e, timeMs);
      case ClusterVariableEvent e -> clusterVariables.apply(e);
      case TimerEvent e -> events.apply(e);
      case SignalEvent e -> events.apply(e);
      case ConditionEvent e -> events.apply(e);
      case DecisionEvent e -> decisions.apply(e, timeMs);
      default -> {}
    }
  }
}
