package io.skep.gateway.query;

import static io.skep.domain.access.PermissionType.DELETE_DECISION_INSTANCE;
import static io.skep.domain.access.PermissionType.DELETE_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.READ_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.UPDATE_PROCESS_INSTANCE;
import static io.skep.domain.access.ResourceType.DECISION_DEFINITION;
import static io.skep.domain.access.ResourceType.PROCESS_DEFINITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.cluster.Routing;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.Entity;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadForbiddenException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/// What is named by its key is refused for want of the permission, and unknown in other tenants.
class TargetLookupsTest {
  private static final long K = Routing.key(2, 0);

  private final QueryFixture cluster = new QueryFixture();

  private static TenantScope scope(ResourceType type, PermissionType permission, String... ids) {
    var grants = new Grants.Builder();
    for (String id : ids) grants.on(new Permit(type, permission), id);
    return new TenantScope(true, List.of("ours")).granting(grants.build("ada", List.of()));
  }

  private void instance(long key, String processId, String tenantId, Long parent) {
    cluster.with(
        Entity.PROCESS_INSTANCE,
        key,
        "processDefinitionId",
        processId,
        "tenantId",
        tenantId,
        "state",
        "COMPLETED",
        "parentProcessInstanceKey",
        parent);
    cluster.with(
        Entity.INCIDENT,
        key + 100,
        "processDefinitionId",
        processId,
        "tenantId",
        tenantId,
        "state",
        "ACTIVE",
        "processInstanceKey",
        key);
  }

  private static int count(CompletionStage<? extends List<?>> found) {
    return found.toCompletableFuture().join().size();
  }

  private static Throwable failure(CompletionStage<?> found) {
    return assertThrows(CompletionException.class, found.toCompletableFuture()::join).getCause();
  }

  @Test
  void shouldNotRevealThatAKeyExistsInAnotherTenant() {
    // given
    instance(K + 1, "loan", "ours", null);
    instance(K + 2, "loan", "theirs", null);
    TenantScope scope = scope(PROCESS_DEFINITION, READ_PROCESS_INSTANCE, "order");

    // when
    Throwable ours = failure(cluster.queries.one(scope, Entity.PROCESS_INSTANCE, K + 1));
    Throwable theirs = failure(cluster.queries.one(scope, Entity.PROCESS_INSTANCE, K + 2));

    // then
    assertInstanceOf(ReadForbiddenException.class, ours);
    assertInstanceOf(QueryRejectedException.class, theirs);
  }

  @Test
  void shouldFindAnInstanceToDeleteByThatPermissionAlone() {
    // given
    instance(K + 1, "order", "ours", null);
    TenantScope deleting = scope(PROCESS_DEFINITION, DELETE_PROCESS_INSTANCE, "order");
    TenantScope reading = scope(PROCESS_DEFINITION, READ_PROCESS_INSTANCE, "order");

    // when, then
    assertEquals(1, count(cluster.selection.endedInstance(deleting, K + 1)));
    assertInstanceOf(
        ReadForbiddenException.class, failure(cluster.selection.endedInstance(reading, K + 1)));
  }

  @Test
  void shouldTakeTheIncidentsOfProcessesThatTheCallerMayUpdate() {
    // given
    instance(K + 1, "order", "ours", null);
    instance(K + 2, "loan", "ours", K + 1);
    instance(K + 3, "claim", "ours", K + 1);
    TenantScope scope = scope(PROCESS_DEFINITION, UPDATE_PROCESS_INSTANCE, "order", "loan");

    // when, then
    assertEquals(2, count(cluster.selection.incidentsOf(scope, K + 1)));
    assertInstanceOf(
        ReadForbiddenException.class, failure(cluster.selection.incidentsOf(scope, K + 3)));
  }

  @Test
  void shouldDeleteAnEvaluationOnlyAsAWhole() {
    // given
    for (String id : List.of("a", "b"))
      cluster.with(
          Entity.DECISION_INSTANCE,
          K + id.charAt(0),
          "decisionEvaluationKey",
          7L,
          "decisionDefinitionId",
          id,
          "tenantId",
          "ours");
    TenantScope both = scope(DECISION_DEFINITION, DELETE_DECISION_INSTANCE, "a", "b");
    TenantScope one = scope(DECISION_DEFINITION, DELETE_DECISION_INSTANCE, "a");

    // when, then
    assertEquals(2, count(cluster.selection.decisionsOf(both, 7)));
    assertInstanceOf(ReadForbiddenException.class, failure(cluster.selection.decisionsOf(one, 7)));
  }
}
