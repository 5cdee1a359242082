package io.skep.adapter.rest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.TestClient;
import io.skep.adapter.rest.search.SearchFixture;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchRoutesTest {
  private final SearchFixture api = new SearchFixture();

  private String post(String command, String body) {
    return TestClient.send(api.table, "POST /v2/process-instances/" + command, body).answer();
  }

  @Test
  void shouldAnswerWithTheKeyOfTheBatch() {
    assertEquals(
        "200 {\"batchOperationKey\":\"7\",\"batchOperationType\":\"CANCEL_PROCESS_INSTANCE\"}",
        post("cancellation", "{\"filter\":{}}"));
  }

  @Test
  void shouldRefuseAStateThatTheCommandDoesNotApplyTo() {
    String answer = post("deletion", "{\"filter\":{\"state\":\"ACTIVE\"}}");

    assertTrue(answer.startsWith("400 "), answer);
    assertTrue(answer.contains("[COMPLETED, TERMINATED]"), answer);
    assertEquals(List.of(), api.batches);
  }

  @Test
  void shouldSuspendAndResumeUnderTheReferenceOfTheClient() {
    String body = "{\"filter\":{},\"operationReference\":42}";

    post("suspension", body);
    post("resumption", body);

    assertEquals(
        List.of(
            BatchWork.of(BatchType.SUSPEND_PROCESS_INSTANCE).referenced(42),
            BatchWork.of(BatchType.RESUME_PROCESS_INSTANCE).referenced(42)),
        api.batches.stream().map(RecordedBatches.Begun::work).toList());
  }
}
