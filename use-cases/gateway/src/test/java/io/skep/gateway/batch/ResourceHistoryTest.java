package io.skep.gateway.batch;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.view.Entity;
import io.skep.gateway.query.QueryFixture;
import io.skep.port.in.Batches;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadingException;
import io.skep.port.in.query.ResourceHistory.Deletion;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ResourceHistoryTest {
  private final List<Integer> sizes = new ArrayList<>();
  private Entity kept = Entity.PROCESS_INSTANCE;
  private int count;
  private Reply failure;

  private Optional<Deletion> delete() {
    var cluster = new QueryFixture();
    cluster.withMany(kept, count);
    cluster.refusal = failure;
    return new ResourceHistoryUseCase(cluster.queries, new Begun())
        .delete(7, 0, TenantScope.OFF, Caller.ANYBODY)
        .toCompletableFuture()
        .join();
  }

  @Test
  void shouldDeleteMoreInstancesThanFitIntoOneBatch() {
    count = Batches.MAX_ITEMS + 5;

    assertEquals(Optional.of(new Deletion(1, BatchType.DELETE_PROCESS_INSTANCE)), delete());
    assertEquals(List.of(Batches.MAX_ITEMS, 5), sizes);
  }

  @Test
  void shouldDeleteTheEvaluationsOfDecisions() {
    kept = Entity.DECISION_INSTANCE;
    count = 2;

    assertEquals(Optional.of(new Deletion(1, BatchType.DELETE_DECISION_INSTANCE)), delete());
  }

  @Test
  void shouldBeginNoBatchWithoutHistory() {
    assertEquals(Optional.empty(), delete());

    failure = new Reply.Answered(new Rejection(Rejection.Reason.INVALID_STATE, "none is kept"));
    assertEquals(Optional.empty(), delete());
  }

  @Test
  void shouldNotSayThatNothingWasRunSinceTheResourceIsDeleted() {
    failure = new Reply.Refused(Reply.Reason.UNREACHABLE, "down", -1);

    Reply reply = ReadingException.replyOf(assertThrows(CompletionException.class, this::delete));

    assertFalse(((Reply.Refused) reply).reason().isCertainlyNotRun());
  }

  @Test
  void shouldDeleteWhatTheCallerMayDeleteAlsoIfItMayNotBeRead() {
    var cluster = new QueryFixture();
    for (String id : List.of("a", "b"))
      cluster.with(
          Entity.DECISION_INSTANCE,
          Routing.key(1, id.charAt(0)),
          "decisionRequirementsKey",
          7L,
          "decisionDefinitionId",
          id);
    var permit =
        new Permit(ResourceType.DECISION_DEFINITION, PermissionType.DELETE_DECISION_INSTANCE);
    Grants grants = new Grants.Builder().on(permit, "a").build("ada", List.of());

    new ResourceHistoryUseCase(cluster.queries, new Begun())
        .delete(7, 0, TenantScope.OFF.granting(grants), Caller.ANYBODY)
        .toCompletableFuture()
        .join();

    assertEquals(List.of(1), sizes);
  }

  /// Gives batches keys from 1.
  private final class Begun implements Batches {
    @Override
    public CompletionStage<Long> create(
        BatchWork work, List<BatchItem> items, TenantScope scope, Caller caller) {
      sizes.add(items.size());
      return completedFuture((long) sizes.size());
    }

    @Override
    public CompletionStage<Void> change(
        long batchKey, BatchStatus status, List<String> tenantIds, Caller caller) {
      throw new UnsupportedOperationException();
    }
  }
}
