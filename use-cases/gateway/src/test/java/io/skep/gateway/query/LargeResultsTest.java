package io.skep.gateway.query;

import static io.skep.domain.view.Entity.BATCH_OPERATION;
import static io.skep.domain.view.Entity.INCIDENT;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static io.skep.port.in.TenantScope.OFF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.search.Page;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.BatchOperationFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.BatchOperationState;
import io.skep.port.in.Batches;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Nothing is left out where there is more than one page has room for.
class LargeResultsTest {
  private static final long ROOT = Routing.key(2, 1);
  private static final int BEYOND_A_PAGE = Page.MAX_LIMIT + 1;

  private final QueryFixture cluster = new QueryFixture();

  private static <T> T await(CompletionStage<T> answer) {
    return answer.toCompletableFuture().join();
  }

  @Test
  @Tag("slow")
  void shouldResolveTheIncidentOfTheLastOfManyCalledInstances() {
    // given: the last one has called another
    cluster.with(PROCESS_INSTANCE, ROOT);
    for (int i = 1; i <= BEYOND_A_PAGE; i++)
      cluster.with(PROCESS_INSTANCE, ROOT + i, "parentProcessInstanceKey", ROOT);
    long innermost = ROOT + BEYOND_A_PAGE + 1;
    cluster.with(PROCESS_INSTANCE, innermost, "parentProcessInstanceKey", innermost - 1);
    cluster.with(INCIDENT, innermost + 1, "processInstanceKey", innermost, "state", "ACTIVE");

    // then
    assertEquals(
        List.of(new BatchItem(innermost + 1, innermost)),
        await(cluster.selection.incidentsOf(OFF, ROOT)));
  }

  @Test
  void shouldGiveAllThoughAnswersEndEarlyByTheirSize() {
    // given
    cluster.withMany(INCIDENT, BEYOND_A_PAGE);
    cluster.maxAnswerBytes = 50_000;

    // when
    List<Hit> all = await(cluster.queries.all(OFF, INCIDENT, Condition.ALWAYS, false));

    // then
    assertEquals(BEYOND_A_PAGE, all.stream().map(Hit::id).distinct().count());
  }

  @Test
  @Tag("slow")
  void shouldGiveAllThoughAPageEndsEarlyByItsSize() {
    // given
    String large = "x".repeat(9 << 20);
    for (int i = 0; i < 5; i++) cluster.with(Entity.RESOURCE, ROOT + i, "content", large);

    // then
    assertEquals(
        5, await(cluster.queries.all(OFF, Entity.RESOURCE, Condition.ALWAYS, true)).size());
  }

  @Test
  void shouldSelectAllThatAFilterFinds() {
    cluster.withMany(PROCESS_INSTANCE, 25_000);

    assertEquals(25_000, await(cancelAll()).stream().distinct().count());
  }

  @Test
  void shouldRefuseMoreThanFitIntoABatchThoughTheTotalIsNotCounted() {
    cluster.withMany(PROCESS_INSTANCE, Batches.MAX_ITEMS + 1);

    Throwable refused =
        assertThrows(CompletionException.class, () -> await(cancelAll())).getCause();

    assertEquals(Rejection.Reason.INVALID_ARGUMENT, ((QueryRejectedException) refused).reason());
    assertTrue(refused.getMessage().contains("at most 100000 items"), refused.getMessage());
  }

  private CompletionStage<List<BatchItem>> cancelAll() {
    return cluster.selection.select(OFF, BatchType.CANCEL_PROCESS_INSTANCE, Condition.ALWAYS);
  }

  @Test
  void shouldCountEachPartOnceThoughAPageEndsWithinABatch() {
    // given
    int batches = Page.MAX_LIMIT / QueryFixture.PARTITIONS + 5;
    for (int partition = 1; partition <= QueryFixture.PARTITIONS; partition++) {
      for (long key = ROOT; key < ROOT + batches; key++) {
        cluster.history.put(
            partition,
            BATCH_OPERATION,
            key,
            Map.of(
                "batchOperationKey", key,
                "state", partition == 2 ? "ACTIVE" : "COMPLETED",
                "operationsTotalCount", 2L,
                "operationsFailedCount", 0L,
                "operationsCompletedCount", 1L));
      }
    }
    Condition active = BatchOperationFields.STATE.equalTo(BatchOperationState.ACTIVE);

    // when
    List<Hit> all = await(cluster.queries.all(OFF, BATCH_OPERATION, active, false));

    // then
    assertEquals(
        Collections.nCopies(batches, 6L),
        all.stream().map(BatchOperationFields.OPERATIONS_TOTAL_COUNT::of).toList());
  }
}
