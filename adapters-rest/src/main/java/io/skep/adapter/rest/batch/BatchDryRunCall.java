package io.skep.adapter.rest.batch;

import io.skep.adapter.rest.http.Request;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.view.field.Condition;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.BatchDryRuns;
import io.skep.port.in.BatchDryRuns.EffectCount;
import io.skep.port.in.BatchDryRuns.Refusal;
import io.skep.port.in.BatchDryRuns.Summary;
import io.skep.port.in.query.BatchSelection;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;

/// Reports what a batch operation would do to the instances that it selects.
public final class BatchDryRunCall {
  private final BatchSelection selection;
  private final BatchDryRuns dryRuns;

  @Inject
  public BatchDryRunCall(BatchSelection selection, BatchDryRuns dryRuns) {
    this.selection = selection;
    this.dryRuns = dryRuns;
  }

  CompletionStage<Response> run(Request request, BatchWork work, Condition filter) {
    return selection
        .select(request.tenants(), work.type(), filter)
        .thenCompose(items -> dryRuns.tryOut(work, items, request.tenants()))
        .thenApply(summary -> write(work, summary));
  }

  private static Response write(BatchWork work, Summary summary) {
    JsonWriter out =
        new JsonWriter()
            .open()
            .text("batchOperationType", work.type().name())
            .number("selectedCount", summary.accepted() + summary.refused())
            .number("acceptedCount", summary.accepted())
            .number("refusedCount", summary.refused())
            .number("completedCount", summary.completed())
            .number("terminatedCount", summary.terminated())
            .number("withNewIncidentsCount", summary.withNewIncidents())
            .number("incompleteCount", summary.incomplete())
            .openArray("effects");
    for (EffectCount each : summary.effects())
      out.open()
          .text("subject", each.subject().name())
          .text("action", each.action().name())
          .number("count", each.count())
          .close();
    out.closeArray().openArray("refusals");
    for (Refusal each : summary.refusals())
      out.open()
          .text("reason", each.reason().name())
          .text("message", each.message())
          .number("count", each.count())
          .texts(
              "processInstanceKeys",
              each.processInstanceKeys().stream().map(String::valueOf).toList())
          .close();
    return Response.json(out.closeArray().close());
  }
}
