package io.skep.bootstrap;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which role each call of the REST API needs. Who adds one decides here what it takes.
class RouteRolesTest {
  private static final String ROLES =
      """
      ADMINISTER DELETE /v2/authorizations/{}
      ADMINISTER DELETE /v2/backups/runtime/{}
      ADMINISTER DELETE /v2/global-task-listeners/{}
      ADMINISTER DELETE /v2/groups/{}
      ADMINISTER DELETE /v2/groups/{}/clients/{}
      ADMINISTER DELETE /v2/groups/{}/mapping-rules/{}
      ADMINISTER DELETE /v2/groups/{}/users/{}
      ADMINISTER DELETE /v2/mapping-rules/{}
      ADMINISTER DELETE /v2/roles/{}
      ADMINISTER DELETE /v2/roles/{}/clients/{}
      ADMINISTER DELETE /v2/roles/{}/groups/{}
      ADMINISTER DELETE /v2/roles/{}/mapping-rules/{}
      ADMINISTER DELETE /v2/roles/{}/users/{}
      ADMINISTER DELETE /v2/tenants/{}
      ADMINISTER DELETE /v2/tenants/{}/clients/{}
      ADMINISTER DELETE /v2/tenants/{}/groups/{}
      ADMINISTER DELETE /v2/tenants/{}/mapping-rules/{}
      ADMINISTER DELETE /v2/tenants/{}/roles/{}
      ADMINISTER DELETE /v2/tenants/{}/users/{}
      ADMINISTER DELETE /v2/users/{}
      ADMINISTER GET /v2/authorizations/{}
      ADMINISTER GET /v2/backups/runtime
      ADMINISTER GET /v2/backups/runtime/{}
      ADMINISTER GET /v2/cluster
      ADMINISTER GET /v2/exporting
      ADMINISTER GET /v2/groups/{}
      ADMINISTER GET /v2/mapping-rules/{}
      ADMINISTER GET /v2/roles/{}
      ADMINISTER GET /v2/users/{}
      ADMINISTER POST /v2/authorizations
      ADMINISTER POST /v2/authorizations/search
      ADMINISTER POST /v2/backups/runtime
      ADMINISTER POST /v2/clock/reset
      ADMINISTER POST /v2/exporting/pause
      ADMINISTER POST /v2/exporting/resume
      ADMINISTER POST /v2/global-task-listeners
      ADMINISTER POST /v2/groups
      ADMINISTER POST /v2/groups/search
      ADMINISTER POST /v2/groups/{}/clients/search
      ADMINISTER POST /v2/groups/{}/mapping-rules/search
      ADMINISTER POST /v2/groups/{}/roles/search
      ADMINISTER POST /v2/groups/{}/users/search
      ADMINISTER POST /v2/mapping-rules
      ADMINISTER POST /v2/mapping-rules/search
      ADMINISTER POST /v2/roles
      ADMINISTER POST /v2/roles/search
      ADMINISTER POST /v2/roles/{}/clients/search
      ADMINISTER POST /v2/roles/{}/groups/search
      ADMINISTER POST /v2/roles/{}/mapping-rules/search
      ADMINISTER POST /v2/roles/{}/users/search
      ADMINISTER POST /v2/secrets/resolve
      ADMINISTER POST /v2/tenants
      ADMINISTER POST /v2/tenants/{}/clients/search
      ADMINISTER POST /v2/tenants/{}/groups/search
      ADMINISTER POST /v2/tenants/{}/mapping-rules/search
      ADMINISTER POST /v2/tenants/{}/roles/search
      ADMINISTER POST /v2/tenants/{}/users/search
      ADMINISTER POST /v2/users
      ADMINISTER POST /v2/users/search
      ADMINISTER PUT /v2/authorizations/{}
      ADMINISTER PUT /v2/clock
      ADMINISTER PUT /v2/global-task-listeners/{}
      ADMINISTER PUT /v2/groups/{}
      ADMINISTER PUT /v2/groups/{}/clients/{}
      ADMINISTER PUT /v2/groups/{}/mapping-rules/{}
      ADMINISTER PUT /v2/groups/{}/users/{}
      ADMINISTER PUT /v2/mapping-rules/{}
      ADMINISTER PUT /v2/roles/{}
      ADMINISTER PUT /v2/roles/{}/clients/{}
      ADMINISTER PUT /v2/roles/{}/groups/{}
      ADMINISTER PUT /v2/roles/{}/mapping-rules/{}
      ADMINISTER PUT /v2/roles/{}/users/{}
      ADMINISTER PUT /v2/tenants/{}
      ADMINISTER PUT /v2/tenants/{}/clients/{}
      ADMINISTER PUT /v2/tenants/{}/groups/{}
      ADMINISTER PUT /v2/tenants/{}/mapping-rules/{}
      ADMINISTER PUT /v2/tenants/{}/roles/{}
      ADMINISTER PUT /v2/tenants/{}/users/{}
      ADMINISTER PUT /v2/users/{}
      IDENTIFIED GET /v2/authentication/me
      IDENTIFIED GET /v2/history/status
      IDENTIFIED GET /v2/personal-data/masks
      IDENTIFIED POST /v2/authentication/me/authorizations/search
      IDENTIFIED POST /v2/authorizations/explanation
      LOOK GET /v2/audit-logs/{}
      LOOK GET /v2/batch-operations/{}
      LOOK GET /v2/changes
      LOOK GET /v2/cluster-variables/global/{}
      LOOK GET /v2/cluster-variables/tenants/{}/{}
      LOOK GET /v2/decision-definitions/{}
      LOOK GET /v2/decision-definitions/{}/xml
      LOOK GET /v2/decision-instances/{}
      LOOK GET /v2/decision-requirements/{}
      LOOK GET /v2/decision-requirements/{}/xml
      LOOK GET /v2/deployed-files/{}
      LOOK GET /v2/deployed-files/{}/content
      LOOK GET /v2/element-instances/{}
      LOOK GET /v2/forms/{}
      LOOK GET /v2/global-task-listeners/{}
      LOOK GET /v2/incidents/{}
      LOOK GET /v2/job-types
      LOOK GET /v2/jobs/statistics/global
      LOOK GET /v2/messages/{}
      LOOK GET /v2/messages/{}/diagnosis
      LOOK GET /v2/process-definitions/{}
      LOOK GET /v2/process-definitions/{}/form
      LOOK GET /v2/process-definitions/{}/xml
      LOOK GET /v2/process-instances/{}
      LOOK GET /v2/process-instances/{}/call-hierarchy
      LOOK GET /v2/process-instances/{}/export
      LOOK GET /v2/process-instances/{}/sequence-flows
      LOOK GET /v2/process-instances/{}/statistics/element-instances
      LOOK GET /v2/process-instances/{}/statistics/wait-states
      LOOK GET /v2/process-instances/{}/trace
      LOOK GET /v2/resources/{}
      LOOK GET /v2/resources/{}/content
      LOOK GET /v2/resources/{}/content/binary
      LOOK GET /v2/system/usage-metrics
      LOOK GET /v2/tenants/{}
      LOOK GET /v2/variable-values/{}
      LOOK GET /v2/variables/{}
      LOOK GET /v2/webhooks
      LOOK GET /v2/workers
      LOOK POST /v2/audit-logs/search
      LOOK POST /v2/batch-operation-items/search
      LOOK POST /v2/batch-operations/search
      LOOK POST /v2/cluster-variables/search
      LOOK POST /v2/correlated-message-subscriptions/search
      LOOK POST /v2/decision-definitions/search
      LOOK POST /v2/decision-instances/search
      LOOK POST /v2/decision-requirements/search
      LOOK POST /v2/deployed-files/search
      LOOK POST /v2/element-instances/search
      LOOK POST /v2/element-instances/wait-states/search
      LOOK POST /v2/element-instances/{}/incidents/search
      LOOK POST /v2/forms/search
      LOOK POST /v2/global-task-listeners/search
      LOOK POST /v2/incidents/search
      LOOK POST /v2/incidents/statistics/process-instances-by-definition
      LOOK POST /v2/incidents/statistics/process-instances-by-element
      LOOK POST /v2/incidents/statistics/process-instances-by-error
      LOOK POST /v2/incidents/statistics/process-instances-by-error-pattern
      LOOK POST /v2/jobs/search
      LOOK POST /v2/jobs/statistics/by-types
      LOOK POST /v2/jobs/statistics/by-workers
      LOOK POST /v2/jobs/statistics/errors
      LOOK POST /v2/message-start-events/search
      LOOK POST /v2/message-subscriptions/search
      LOOK POST /v2/messages/search
      LOOK POST /v2/process-definitions/search
      LOOK POST /v2/process-definitions/statistics/durations
      LOOK POST /v2/process-definitions/statistics/message-subscriptions
      LOOK POST /v2/process-definitions/statistics/process-instances
      LOOK POST /v2/process-definitions/statistics/process-instances-by-version
      LOOK POST /v2/process-definitions/statistics/throughput
      LOOK POST /v2/process-definitions/{}/statistics/element-instances
      LOOK POST /v2/process-definitions/{}/variable-names/search
      LOOK POST /v2/process-instances/search
      LOOK POST /v2/process-instances/{}/incidents/search
      LOOK POST /v2/resources/search
      LOOK POST /v2/secrets/list
      LOOK POST /v2/tenants/search
      LOOK POST /v2/timers/search
      LOOK POST /v2/variable-values/search
      LOOK POST /v2/variables/search
      LOOK_OR_WORK GET /v2/documents/{}
      LOOK_OR_WORK GET /v2/tasks/{}
      LOOK_OR_WORK GET /v2/tasks/{}/documentation
      LOOK_OR_WORK GET /v2/tasks/{}/documents/{}
      LOOK_OR_WORK GET /v2/tasks/{}/form
      LOOK_OR_WORK GET /v2/user-tasks/{}
      LOOK_OR_WORK GET /v2/user-tasks/{}/form
      LOOK_OR_WORK POST /v2/tasks/search
      LOOK_OR_WORK POST /v2/tasks/variables
      LOOK_OR_WORK POST /v2/tasks/{}/effective-variables/search
      LOOK_OR_WORK POST /v2/user-tasks/search
      LOOK_OR_WORK POST /v2/user-tasks/{}/audit-logs/search
      LOOK_OR_WORK POST /v2/user-tasks/{}/effective-variables/search
      LOOK_OR_WORK POST /v2/user-tasks/{}/variables/search
      OPEN GET /v2/license
      OPEN GET /v2/status
      OPEN GET /v2/topology
      OPERATE DELETE /v2/cluster-variables/global/{}
      OPERATE DELETE /v2/cluster-variables/tenants/{}/{}
      OPERATE DELETE /v2/job-types/{}/limit
      OPERATE DELETE /v2/job-types/{}/pause
      OPERATE DELETE /v2/job-types/{}/retry-policy
      OPERATE DELETE /v2/paused-processes/{}
      OPERATE GET /v2/personal-data/erasure
      OPERATE POST /v2/batch-operations/{}/cancellation
      OPERATE POST /v2/batch-operations/{}/resumption
      OPERATE POST /v2/batch-operations/{}/suspension
      OPERATE POST /v2/cluster-variables/global
      OPERATE POST /v2/cluster-variables/tenants/{}
      OPERATE POST /v2/decision-instances/deletion
      OPERATE POST /v2/decision-instances/{}/deletion
      OPERATE POST /v2/deployments
      OPERATE POST /v2/incidents/{}/resolution
      OPERATE POST /v2/jobs/batch-update
      OPERATE POST /v2/jobs/{}/retry
      OPERATE POST /v2/process-instances/cancellation
      OPERATE POST /v2/process-instances/deletion
      OPERATE POST /v2/process-instances/erasure
      OPERATE POST /v2/process-instances/erasure/dry-run
      OPERATE POST /v2/process-instances/import
      OPERATE POST /v2/process-instances/import/dry-run
      OPERATE POST /v2/process-instances/incident-resolution
      OPERATE POST /v2/process-instances/migration
      OPERATE POST /v2/process-instances/migration/dry-run
      OPERATE POST /v2/process-instances/modification
      OPERATE POST /v2/process-instances/modification/dry-run
      OPERATE POST /v2/process-instances/restart
      OPERATE POST /v2/process-instances/resumption
      OPERATE POST /v2/process-instances/suspension
      OPERATE POST /v2/process-instances/{}/cancellation
      OPERATE POST /v2/process-instances/{}/deletion
      OPERATE POST /v2/process-instances/{}/incident-resolution
      OPERATE POST /v2/process-instances/{}/migration
      OPERATE POST /v2/process-instances/{}/migration/dry-run
      OPERATE POST /v2/process-instances/{}/modification
      OPERATE POST /v2/process-instances/{}/modification/dry-run
      OPERATE POST /v2/process-instances/{}/restart
      OPERATE POST /v2/process-instances/{}/resumption
      OPERATE POST /v2/process-instances/{}/suspension
      OPERATE POST /v2/resources/{}/deletion
      OPERATE POST /v2/start-timers/resumption
      OPERATE POST /v2/start-timers/suspension
      OPERATE POST /v2/timers/rescheduling
      OPERATE POST /v2/timers/trigger
      OPERATE POST /v2/timers/{}/rescheduling
      OPERATE POST /v2/timers/{}/trigger
      OPERATE PUT /v2/cluster-variables/global/{}
      OPERATE PUT /v2/cluster-variables/tenants/{}/{}
      OPERATE PUT /v2/job-types/{}/limit
      OPERATE PUT /v2/job-types/{}/pause
      OPERATE PUT /v2/job-types/{}/retry-policy
      OPERATE PUT /v2/paused-processes/{}
      WORK DELETE /v2/documents/{}
      WORK DELETE /v2/user-tasks/{}/assignee
      WORK PATCH /v2/jobs/{}
      WORK PATCH /v2/user-tasks/{}
      WORK POST /v2/conditionals/evaluation
      WORK POST /v2/decision-definitions/evaluation
      WORK POST /v2/documents
      WORK POST /v2/documents/batch
      WORK POST /v2/documents/{}/links
      WORK POST /v2/element-instances/ad-hoc-activities/{}/activation
      WORK POST /v2/expression/evaluation
      WORK POST /v2/jobs/activation
      WORK POST /v2/jobs/{}/completion
      WORK POST /v2/jobs/{}/error
      WORK POST /v2/jobs/{}/failure
      WORK POST /v2/messages/correlation
      WORK POST /v2/messages/import
      WORK POST /v2/messages/publication
      WORK POST /v2/process-instances
      WORK POST /v2/process-instances/{}/business-id-assignment
      WORK POST /v2/signals/broadcast
      WORK POST /v2/tasks/{}/completion
      WORK POST /v2/tasks/{}/documents
      WORK POST /v2/user-tasks/{}/assignment
      WORK POST /v2/user-tasks/{}/completion
      WORK PUT /v2/element-instances/{}/variables
      """;

  @TempDir Path directory;

  @Test
  void shouldNeedTheRoleThatTheEffectOfACallAsksFor() {
    // given
    var inputs = new Inputs(List.of(), Map.of(), Map.of(), null, directory, directory);
    BrokerConfig config = BrokerConfig.of(Configuration.load(Role.BROKER, inputs));
    var routes = DaggerBrokerComponent.factory().create(config).rest().get().routes();

    // when
    String roles =
        routes.routes().stream()
            .filter(route -> route.isBuilt() && route.path().startsWith("/v2/"))
            .map(
                route ->
                    "%s %s %s\n"
                        .formatted(
                            route.operation().clearance(),
                            route.method(),
                            route.path().replaceAll("\\{\\w+}", "{}")))
            .sorted()
            .collect(joining());

    // then
    assertEquals(ROLES, roles);
  }
}
