package io.skep.adapter.rest.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.TestClient;
import io.skep.domain.engine.batch.BatchItem;
import io.skep.domain.engine.batch.BatchStatus;
import io.skep.domain.engine.batch.BatchType;
import io.skep.domain.engine.batch.BatchWork;
import io.skep.domain.search.Entity;
import io.skep.port.in.Batches;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class DeletionRoutesTest {
  private final Asked api = new Asked();
  private final List<BatchItem> items = new ArrayList<>();
  private BatchType type;

  private String ask(String call, String body) {
    var table = new RouteTable();
    new DeletionRoutes(api.lookups, new Recorded()).addTo(table);
    return TestClient.send(table, call, body.replace('\'', '"')).answer();
  }

  @Test
  void shouldDeleteAnInstanceThatHasEnded() {
    // given
    api.with(Entity.PROCESS_INSTANCE, 1, "state", "COMPLETED", "endDate", 5L)
        .with(Entity.PROCESS_INSTANCE, 2, "state", "ACTIVE");

    // then
    assertEquals("204 ", ask("POST /v2/process-instances/1/deletion", ""));
    assertEquals(List.of(new BatchItem(1, 1)), items);
    assertEquals(BatchType.DELETE_PROCESS_INSTANCE, type);
    String running = ask("POST /v2/process-instances/2/deletion", "{'operationReference':7}");
    assertTrue(running.startsWith("409 "), running);
    assertTrue(ask("POST /v2/process-instances/3/deletion", "").startsWith("404 "));
  }

  @Test
  void shouldDeleteAllDecisionsOfAnEvaluation() {
    // given
    api.with(Entity.DECISION_INSTANCE, 11, "decisionEvaluationKey", 7L)
        .with(Entity.DECISION_INSTANCE, 12, "decisionEvaluationKey", 7L, "processInstanceKey", 3L)
        .with(Entity.DECISION_INSTANCE, 13, "decisionEvaluationKey", 8L);

    // then
    assertEquals("204 ", ask("POST /v2/decision-instances/7/deletion", "{}"));
    assertEquals(List.of(new BatchItem(11, 11), new BatchItem(12, 3)), items);
    assertEquals(BatchType.DELETE_DECISION_INSTANCE, type);
    assertTrue(ask("POST /v2/decision-instances/9/deletion", "").startsWith("404 "));
  }

  @Test
  void shouldDeleteDecisionsThatAFilterFinds() {
    // given
    api.with(Entity.DECISION_INSTANCE, 11, "decisionDefinitionId", "a")
        .with(Entity.DECISION_INSTANCE, 12, "decisionDefinitionId", "b");

    // when
    String answer =
        ask("POST /v2/decision-instances/deletion", "{'filter':{'decisionDefinitionId':'b'}}");

    // then
    assertEquals(
        "200 {\"batchOperationKey\":\"7\",\"batchOperationType\":\"DELETE_DECISION_INSTANCE\"}",
        answer);
    assertEquals(List.of(new BatchItem(12, 12)), items);
    assertTrue(ask("POST /v2/decision-instances/deletion", "").startsWith("400 "));
  }

  private final class Recorded implements Batches {
    @Override
    public CompletionStage<Long> create(
        BatchWork work, List<BatchItem> some, List<String> tenantIds, String caller) {
      items.addAll(some);
      type = work.type();
      return CompletableFuture.completedFuture(7L);
    }

    @Override
    public CompletionStage<Void> change(
        long batchKey, BatchStatus status, List<String> tenantIds, String caller) {
      throw new UnsupportedOperationException();
    }
  }
}
