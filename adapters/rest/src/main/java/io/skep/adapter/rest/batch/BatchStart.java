package io.skep.adapter.rest.batch;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ChangeFilter;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.adapter.rest.search.SearchReader;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.Batches;
import io.skep.port.in.query.BatchSelection;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Starts a batch operation on behalf of a request's caller.
public final class BatchStart {
  private final BatchSelection selection;
  private final Batches batches;

  @Inject
  public BatchStart(BatchSelection selection, Batches batches) {
    this.selection = selection;
    this.batches = batches;
  }

  /// For what a filter finds. Answers with the key of the batch.
  CompletionStage<Response> run(Request request, BatchWork work, ChangeFilter filter) {
    return selection
        .select(request.tenants(), work.type(), filter.condition(), filter.expected())
        .thenCompose(items -> begin(request, work, items));
  }

  /// Answers with what [#run] would select, and changes nothing.
  CompletionStage<Response> preview(Request request, BatchWork work, ChangeFilter filter) {
    return selection
        .preview(request.tenants(), work.type(), filter.condition())
        .thenApply(filter::response);
  }

  /// Like [#preview], and adds the summary of the incidents that the change would take.
  CompletionStage<Response> previewIncidents(Request request, BatchType type, ChangeFilter filter) {
    return selection
        .preview(request.tenants(), type, filter.condition())
        .thenApply(filter::begin)
        .thenCompose(
            out ->
                incidents(request, type, filter)
                    .thenCompose(items -> selection.summarize(request.tenants(), items))
                    .thenApply(
                        summary -> Response.json(ConfirmedIncidents.write(summary, out).close())));
  }

  /// Selects incidents, and fails unless they are those that the request expects.
  CompletionStage<List<BatchItem>> incidents(Request request, BatchType type, ChangeFilter filter) {
    return selection
        .select(request.tenants(), type, filter.condition(), filter.expected())
        .thenApply(items -> ConfirmedIncidents.checked(request, items));
  }

  /// For items that are selected already. Answers with the key of the batch.
  CompletionStage<Response> begin(Request request, BatchWork work, List<BatchItem> items) {
    long reference = request.body().number("operationReference", 0);
    return batches
        .create(work.referenced(reference), items, request.tenants(), request.caller())
        .thenApply(
            key ->
                Response.json(
                    new JsonWriter()
                        .open()
                        .key("batchOperationKey", key)
                        .text("batchOperationType", work.type().name())
                        .close()));
  }

  /// The path names what is meant. A filter in the body would be passed over, so it is refused.
  static void refuseAllButReference(Request request, String... others) {
    var names = new HashSet<>(List.of(others));
    names.add("operationReference");
    JsonNode body = ReadCall.body(request);
    if (body != null && !body.isNull()) SearchReader.checkNames(body, names, "");
  }
}
