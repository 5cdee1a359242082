package io.skep.adapter.rest;

import io.skep.adapter.rest.http.RouteTable;
import jakarta.inject.Inject;

/// Calls of the API that are not here yet. Each answers 501 with its name, which tells a user more
/// than "not found", and keeps clients from asking again and again.
final class MissingRoutes implements RouteTable.Source {
  private static final String CALLS =
      """
      POST /v2/deployments
      POST /v2/resources/{resourceKey}/deletion
      POST /v2/process-instances
      POST /v2/process-instances/{processInstanceKey}/cancellation
      POST /v2/process-instances/{processInstanceKey}/modification
      POST /v2/process-instances/{processInstanceKey}/migration
      POST /v2/process-instances/{processInstanceKey}/suspension
      POST /v2/process-instances/{processInstanceKey}/resumption
      POST /v2/process-instances/{processInstanceKey}/incident-resolution
      POST /v2/process-instances/{processInstanceKey}/deletion
      POST /v2/jobs/activation
      POST /v2/jobs/{jobKey}/completion
      POST /v2/jobs/{jobKey}/failure
      POST /v2/jobs/{jobKey}/error
      PATCH /v2/jobs/{jobKey}
      POST /v2/messages/publication
      POST /v2/messages/correlation
      POST /v2/signals/broadcast
      PUT /v2/element-instances/{elementInstanceKey}/variables
      POST /v2/element-instances/ad-hoc-activities/{adHocSubProcessInstanceKey}/activation
      POST /v2/incidents/{incidentKey}/resolution
      POST /v2/decision-definitions/evaluation
      POST /v2/conditionals/evaluation
      PUT /v2/clock
      POST /v2/clock/reset
      POST /v2/user-tasks/{userTaskKey}/assignment
      DELETE /v2/user-tasks/{userTaskKey}/assignee
      POST /v2/user-tasks/{userTaskKey}/completion
      PATCH /v2/user-tasks/{userTaskKey}
      GET /v2/user-tasks/{userTaskKey}
      GET /v2/user-tasks/{userTaskKey}/form
      POST /v2/user-tasks/search
      POST /v2/user-tasks/{userTaskKey}/variables/search
      POST /v2/user-tasks/{userTaskKey}/effective-variables/search
      POST /v2/user-tasks/{userTaskKey}/audit-logs/search
      POST /v2/process-instances/cancellation
      POST /v2/process-instances/incident-resolution
      POST /v2/process-instances/migration
      POST /v2/process-instances/modification
      POST /v2/process-instances/deletion
      POST /v2/process-instances/suspension
      POST /v2/process-instances/resumption
      POST /v2/process-instances/search
      GET /v2/process-instances/{processInstanceKey}
      GET /v2/process-instances/{processInstanceKey}/sequence-flows
      GET /v2/process-instances/{processInstanceKey}/statistics/element-instances
      GET /v2/process-instances/{processInstanceKey}/statistics/wait-states
      GET /v2/process-instances/{processInstanceKey}/call-hierarchy
      POST /v2/process-instances/{processInstanceKey}/incidents/search
      POST /v2/element-instances/search
      GET /v2/element-instances/{elementInstanceKey}
      POST /v2/element-instances/{elementInstanceKey}/incidents/search
      POST /v2/element-instances/wait-states/search
      POST /v2/variables/search
      GET /v2/variables/{variableKey}
      POST /v2/incidents/search
      GET /v2/incidents/{incidentKey}
      POST /v2/incidents/statistics/process-instances-by-error
      POST /v2/incidents/statistics/process-instances-by-definition
      POST /v2/jobs/search
      POST /v2/process-definitions/search
      GET /v2/process-definitions/{processDefinitionKey}
      GET /v2/process-definitions/{processDefinitionKey}/xml
      GET /v2/process-definitions/{processDefinitionKey}/form
      POST /v2/process-definitions/{processDefinitionKey}/statistics/element-instances
      POST /v2/process-definitions/statistics/process-instances
      POST /v2/process-definitions/statistics/process-instances-by-version
      POST /v2/message-subscriptions/search
      POST /v2/correlated-message-subscriptions/search
      POST /v2/decision-instances/search
      GET /v2/decision-instances/{decisionEvaluationInstanceKey}
      POST /v2/decision-instances/{decisionEvaluationKey}/deletion
      POST /v2/decision-instances/deletion
      POST /v2/decision-definitions/search
      GET /v2/decision-definitions/{decisionDefinitionKey}
      GET /v2/decision-definitions/{decisionDefinitionKey}/xml
      POST /v2/decision-requirements/search
      GET /v2/decision-requirements/{decisionRequirementsKey}
      GET /v2/decision-requirements/{decisionRequirementsKey}/xml
      POST /v2/batch-operations/search
      GET /v2/batch-operations/{batchOperationKey}
      POST /v2/batch-operations/{batchOperationKey}/cancellation
      POST /v2/batch-operations/{batchOperationKey}/suspension
      POST /v2/batch-operations/{batchOperationKey}/resumption
      POST /v2/batch-operation-items/search
      GET /v2/resources/{resourceKey}
      GET /v2/resources/{resourceKey}/content
      GET /v2/authentication/me
      POST /v2/authentication/me/authorizations/search
      GET /v2/license
      POST /v2/jobs/statistics/time-series
      PUT /v2/users/{username}
      DELETE /v2/users/{username}
      PUT /v2/roles/{roleId}
      DELETE /v2/roles/{roleId}
      PUT /v2/tenants/{tenantId}
      DELETE /v2/tenants/{tenantId}
      """;

  /// Groups of calls that are missing as a whole.
  private static final String GROUPS =
      """
      users
      groups
      roles
      tenants
      authorizations
      mapping-rules
      setup
      audit-logs
      system
      """;

  @Inject
  MissingRoutes() {}

  @Override
  public void addTo(RouteTable table) {
    CALLS.lines().map(call -> call.split(" ", 2)).forEach(call -> table.notBuilt(call[0], call[1]));
    for (String group : GROUPS.lines().toList()) {
      for (String method : new String[] {"GET", "POST", "PUT", "PATCH", "DELETE"})
        table.notBuilt(method, "/v2/" + group + "/{rest...}");
    }
  }
}
