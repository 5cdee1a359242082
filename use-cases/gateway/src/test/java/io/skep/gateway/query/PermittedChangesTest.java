package io.skep.gateway.query;

import static io.skep.domain.access.PermissionType.CANCEL_PROCESS_INSTANCE;
import static io.skep.domain.access.PermissionType.READ_PROCESS_INSTANCE;
import static io.skep.domain.access.ResourceType.PROCESS_DEFINITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.PermittedCommand;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadForbiddenException;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/// What batches and completions of tasks take for a caller with permissions.
class PermittedChangesTest {
  private static final long K = Routing.key(2, 0);

  private final QueryFixture cluster = new QueryFixture();

  private List<Long> selected(BatchType type, Grants grants) {
    return cluster
        .selection
        .select(TenantScope.OFF.granting(grants), type, Condition.ALWAYS)
        .toCompletableFuture()
        .join()
        .stream()
        .map(BatchItem::key)
        .toList();
  }

  @Test
  void shouldSelectWhatTheCallerMayReadAndDoTheOperationTo() {
    // given
    long key = K;
    for (String id : List.of("read", "both", "cancel", "neither"))
      cluster.with(Entity.PROCESS_INSTANCE, ++key, "processDefinitionId", id, "state", "ACTIVE");
    var read = new Permit(PROCESS_DEFINITION, READ_PROCESS_INSTANCE);
    var cancel = new Permit(PROCESS_DEFINITION, CANCEL_PROCESS_INSTANCE);
    Grants grants =
        new Grants.Builder()
            .on(read, "read")
            .on(read, "both")
            .on(cancel, "both")
            .on(cancel, "cancel")
            .build("ada", List.of());

    // then
    assertEquals(List.of(K + 2), selected(BatchType.CANCEL_PROCESS_INSTANCE, grants));
    assertEquals(List.of(), selected(BatchType.SUSPEND_PROCESS_INSTANCE, grants));
  }

  private Command completion(long key, String assignee) {
    cluster.with(
        Entity.TASK,
        key,
        "implementation",
        "JOB",
        "state",
        "CREATED",
        "processDefinitionId",
        "order",
        "assignee",
        assignee);
    Grants own =
        new Grants.Builder()
            .onTasks(PermissionType.COMPLETE, TaskProperty.ASSIGNEE)
            .build("ada", List.of());
    return cluster
        .tasks
        .completion(TenantScope.OFF.granting(own), key, JsonObject.empty(), List.of(), "ada", false)
        .toCompletableFuture()
        .join();
  }

  @Test
  void shouldHaveTheEngineCheckACompletionAgain() {
    assertEquals("ada", PermittedCommand.in(completion(K + 1, "ada")).permissions().username());
  }

  @Test
  void shouldNotRevealTheAssigneeOfATaskThatTheCallerMayNotComplete() {
    Throwable refusal =
        assertThrows(CompletionException.class, () -> completion(K + 1, "bob")).getCause();
    assertInstanceOf(ReadForbiddenException.class, refusal);
    assertFalse(refusal.getMessage().contains("bob"), refusal.getMessage());
  }
}
