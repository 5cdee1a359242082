package io.skep.adapter.rest.batch;

import static io.skep.adapter.rest.search.SearchFixture.K;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.TestClient;
import io.skep.adapter.rest.search.SearchFixture;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.view.Entity;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeletionRoutesTest {
  private final SearchFixture api = new SearchFixture();

  private String ask(String call, String body) {
    return TestClient.send(api.table, call, body.replace('\'', '"')).answer();
  }

  @Test
  void shouldDeleteAnInstanceThatHasEnded() {
    // given
    api.with(Entity.PROCESS_INSTANCE, K + 1, "state", "COMPLETED", "endDate", 5L)
        .with(Entity.PROCESS_INSTANCE, K + 2, "state", "ACTIVE");

    // then
    assertEquals("204 ", ask("POST /v2/process-instances/%d/deletion".formatted(K + 1), ""));
    assertEquals(List.of(new BatchItem(K + 1, K + 1)), api.batches.getLast().items());
    assertEquals(BatchType.DELETE_PROCESS_INSTANCE, api.batches.getLast().work().type());
    String running =
        ask("POST /v2/process-instances/%d/deletion".formatted(K + 2), "{'operationReference':7}");
    assertTrue(running.startsWith("409 "), running);
    assertTrue(
        ask("POST /v2/process-instances/%d/deletion".formatted(K + 3), "").startsWith("404 "));
  }

  @Test
  void shouldDeleteAllDecisionsOfAnEvaluation() {
    // given
    api.with(Entity.DECISION_INSTANCE, K + 11, "decisionEvaluationKey", 7L)
        .with(
            Entity.DECISION_INSTANCE,
            K + 12,
            "decisionEvaluationKey",
            7L,
            "processInstanceKey",
            K + 3)
        .with(Entity.DECISION_INSTANCE, K + 13, "decisionEvaluationKey", 8L);

    // then
    assertEquals("204 ", ask("POST /v2/decision-instances/7/deletion", "{}"));
    assertEquals(
        List.of(new BatchItem(K + 11, K + 11), new BatchItem(K + 12, K + 3)),
        api.batches.getLast().items());
    assertEquals(BatchType.DELETE_DECISION_INSTANCE, api.batches.getLast().work().type());
    assertTrue(ask("POST /v2/decision-instances/9/deletion", "").startsWith("404 "));
  }

  @Test
  void shouldDeleteDecisionsThatAFilterFinds() {
    // given
    api.with(Entity.DECISION_INSTANCE, K + 11, "decisionDefinitionId", "a")
        .with(Entity.DECISION_INSTANCE, K + 12, "decisionDefinitionId", "b");

    // when
    String answer =
        ask("POST /v2/decision-instances/deletion", "{'filter':{'decisionDefinitionId':'b'}}");

    // then
    assertEquals(
        "200 {\"batchOperationKey\":\"7\",\"batchOperationType\":\"DELETE_DECISION_INSTANCE\"}",
        answer);
    assertEquals(List.of(new BatchItem(K + 12, K + 12)), api.batches.getLast().items());
    assertTrue(ask("POST /v2/decision-instances/deletion", "").startsWith("400 "));
  }
}
