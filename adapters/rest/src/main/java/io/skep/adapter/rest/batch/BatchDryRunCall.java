package io.skep.adapter.rest.batch;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.instance.MigrationJobs;
import io.skep.adapter.rest.search.ChangeFilter;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.BatchDryRuns;
import io.skep.port.in.BatchDryRuns.EffectCount;
import io.skep.port.in.BatchDryRuns.Refusal;
import io.skep.port.in.BatchDryRuns.Summary;
import io.skep.port.in.query.BatchSelection;
import io.skep.port.in.query.Preview;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Reports what a batch operation would do to the instances that it selects.
public final class BatchDryRunCall {
  /// The property of a body that is false if the caller needs only the selection.
  static final String SIMULATE = "simulate";

  private final BatchSelection selection;
  private final BatchDryRuns dryRuns;

  @Inject
  public BatchDryRunCall(BatchSelection selection, BatchDryRuns dryRuns) {
    this.selection = selection;
    this.dryRuns = dryRuns;
  }

  CompletionStage<Response> run(Request request, BatchWork work, ChangeFilter filter) {
    boolean simulates = request.body().bool(SIMULATE, true);
    return selection
        .preview(request.tenants(), work.type(), filter.condition())
        .thenCompose(
            preview -> {
              filter.expected().check(preview.count());
              if (simulates) return simulate(request, work, filter, preview);
              var unknown =
                  new Summary(0, 0, 0, 0, 0, preview.count(), List.of(), List.of(), List.of());
              return completedFuture(write(work, preview, unknown));
            });
  }

  private CompletionStage<Response> simulate(
      Request request, BatchWork work, ChangeFilter filter, Preview preview) {
    return selection
        .select(request.tenants(), work.type(), filter.condition())
        .thenCompose(items -> dryRuns.tryOut(work, items, request.tenants()))
        .thenApply(
            summary -> {
              var tried = new Preview(summary.accepted() + summary.refused(), preview.matches());
              return write(work, tried, summary);
            });
  }

  private static Response write(BatchWork work, Preview preview, Summary summary) {
    JsonWriter out =
        new JsonWriter()
            .open()
            .text("batchOperationType", work.type().name())
            .number("selectedCount", preview.count())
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
    MigrationJobs.write(summary.outdatedJobs(), out.closeArray());
    return Response.json(ChangeFilter.withMatches(out, preview.matches()).close());
  }
}
