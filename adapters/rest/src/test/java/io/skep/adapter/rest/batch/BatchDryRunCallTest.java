package io.skep.adapter.rest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.rest.search.SearchFixture;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.view.Entity;
import io.skep.port.in.BatchDryRuns.Refusal;
import io.skep.port.in.BatchDryRuns.Summary;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchDryRunCallTest {
  private final SearchFixture api = new SearchFixture();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "migration | 'migrationPlan':{'targetProcessDefinitionKey':'9','mappingInstructions':[]}",
        "modification | 'moveInstructions':[{'sourceElementId':'a','targetElementId':'b'}]"
      })
  void shouldTryWhatTheBatchWouldTakeOfTheCallersTenantsAndBeginNone(String call, String plan) {
    // given
    api.with(Entity.PROCESS_INSTANCE, SearchFixture.K + 1, "state", "ACTIVE", "tenantId", "red")
        .with(Entity.PROCESS_INSTANCE, SearchFixture.K + 2, "state", "COMPLETED", "tenantId", "red")
        .with(Entity.PROCESS_INSTANCE, SearchFixture.K + 3, "state", "ACTIVE", "tenantId", "blue");
    api.dryRuns =
        (_, items, scope) -> {
          List<Long> keys = items.stream().map(BatchItem::processInstanceKey).toList();
          var refusal =
              new Refusal(Reason.INVALID_STATE, scope.tenantIds().toString(), keys.size(), keys);
          return CompletableFuture.completedFuture(
              new Summary(0, keys.size(), 0, 0, 0, 0, List.of(), List.of(refusal), List.of()));
        };

    // when
    var answer =
        api.by("red")
            .json("POST /v2/process-instances/" + call + "/dry-run", "{'filter':{}," + plan + "}");

    // then
    assertEquals(1, answer.path("selectedCount").asInt());
    assertEquals(
        "[{\"reason\":\"INVALID_STATE\",\"message\":\"[red]\",\"count\":1,\"processInstanceKeys\":[\"%d\"]}]"
            .formatted(SearchFixture.K + 1),
        answer.path("refusals").toString());
    assertEquals(List.of(), api.batches);
  }
}
