package io.skep.adapter.history.index;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.condition.ConditionEvent;
import io.skep.domain.engine.process.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.engine.process.instance.InstanceEvent.BusinessIdAssigned;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.process.signal.SignalEvent;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import org.jspecify.annotations.Nullable;

/// Decides which events of element instances need a cause. Activations of jobs, drafts of tasks and
/// confirmations from other partitions do not, because they cannot change the course of an
/// instance.
final class ChangedPlaces {
  private ChangedPlaces() {}

  /// The element instance that an event has changed, or that owns the changed item; else `null`.
  static @Nullable Place of(Event event) {
    // Most events are these, and a type switch is slower.
    if (event instanceof ElementEvent.LifeEvent life) return life.place();
    if (event instanceof ElementEvent)
      return event instanceof ElementEvent.FlowTaken taken ? taken.place() : null;
    return switch (event) {
      case JobEvent.JobActivated _, JobEvent.JobYielded _ -> null;
      case JobEvent job -> job.origin().place();
      case UserTaskEvent task -> task.place();
      case IncidentEvent incident -> incident.place();
      case TimerEvent timer -> timer.place();
      case ProcessSubscriptionEvent.SubscriptionOpened _ -> null;
      case ProcessSubscriptionEvent subscription -> subscription.place();
      case SignalEvent.SubscriptionCreated created -> created.place();
      case SignalEvent.SubscriptionDeleted deleted -> deleted.place();
      case ConditionEvent.OfSubscription condition -> condition.place();
      case DecisionEvaluated(_, _, Place place) -> place;
      case BusinessIdAssigned assigned -> assigned.place();
      default -> null;
    };
  }
}
