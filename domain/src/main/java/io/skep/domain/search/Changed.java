package io.skep.domain.search;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.batch.BatchEvent;
import io.skep.domain.engine.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.deployment.DeploymentEvent;
import io.skep.domain.engine.element.ElementEvent;
import io.skep.domain.engine.element.Place;
import io.skep.domain.engine.incident.IncidentEvent;
import io.skep.domain.engine.job.JobEvent;
import io.skep.domain.engine.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.usertask.UserTaskEvent;
import io.skep.domain.engine.variable.VariableEvent;

/// What searches find other than before an event.
///
/// @param processInstanceKey 0 if it is in none
/// @param tenantId `null` if the event does not say
public record Changed(Entity entity, long processInstanceKey, String tenantId) {

  /// @return `null` if no search tells it from before
  public static Changed by(Event event) {
    return switch (event) {
      case ElementEvent.LifeEvent life -> {
        boolean isRoot = life.place().scopeKey() == 0;
        yield in(isRoot ? Entity.PROCESS_INSTANCE : Entity.ELEMENT_INSTANCE, life.place());
      }
      case JobEvent job -> in(Entity.JOB, job.origin().place());
      case VariableEvent.Assignment variable ->
          new Changed(Entity.VARIABLE, variable.processInstanceKey(), null);
      case IncidentEvent incident -> in(Entity.INCIDENT, incident.place());
      case UserTaskEvent task -> in(Entity.USER_TASK, task.place());
      case ProcessSubscriptionEvent message -> in(Entity.MESSAGE_SUBSCRIPTION, message.place());
      case DecisionEvaluated(var result, _, Place place) ->
          place == null
              ? new Changed(Entity.DECISION_INSTANCE, 0, result.requirements().tenantId())
              : in(Entity.DECISION_INSTANCE, place);
      case DeploymentEvent.ProcessDeployed(var definition) ->
          new Changed(Entity.PROCESS_DEFINITION, 0, definition.tenantId());
      case DeploymentEvent.ProcessDeleted(var definition, _) ->
          new Changed(Entity.PROCESS_DEFINITION, 0, definition.tenantId());
      case DeploymentEvent.DecisionDeployed(_, var requirements) ->
          new Changed(Entity.DECISION_DEFINITION, 0, requirements.tenantId());
      case DeploymentEvent.DecisionDeleted(_, var requirements) ->
          new Changed(Entity.DECISION_DEFINITION, 0, requirements.tenantId());
      case BatchEvent _ -> new Changed(Entity.BATCH_OPERATION, 0, null);
      default -> null;
    };
  }

  private static Changed in(Entity entity, Place place) {
    return new Changed(entity, place.processInstanceKey(), place.definition().tenantId());
  }
}
