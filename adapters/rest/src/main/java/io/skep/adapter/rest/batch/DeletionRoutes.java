package io.skep.adapter.rest.batch;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ChangeFilter;
import io.skep.adapter.rest.search.ChangeFilterReader;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.view.Entity;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.BatchSelection;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;

/// Routes that delete ended process instances and evaluated decisions from the history.
public final class DeletionRoutes implements RouteTable.Source {
  private static final BatchWork OF_INSTANCES = BatchWork.of(BatchType.DELETE_PROCESS_INSTANCE);
  private static final BatchWork OF_DECISIONS = BatchWork.of(BatchType.DELETE_DECISION_INSTANCE);

  private final BatchSelection selection;
  private final BatchStart start;

  @Inject
  public DeletionRoutes(BatchSelection selection, BatchStart start) {
    this.selection = selection;
    this.start = start;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.DELETE_INSTANCE)
        .post("/v2/process-instances/{key}/deletion", ReadCall.of(this::deleteInstance))
        .requiring(Operation.DELETE_DECISION_INSTANCE)
        .post("/v2/decision-instances/{key}/deletion", ReadCall.of(this::deleteDecision))
        .requiring(Operation.BATCH_DELETE_DECISION_INSTANCES)
        .post(
            "/v2/decision-instances/deletion",
            ReadCall.of(request -> start.run(request, OF_DECISIONS, decisions(request))))
        .post(
            "/v2/decision-instances/deletion/dry-run",
            ReadCall.of(request -> start.preview(request, OF_DECISIONS, decisions(request))));
  }

  private CompletionStage<Response> deleteInstance(Request request) {
    BatchStart.refuseAllButReference(request);
    return selection
        .endedInstance(request.tenants(), request.key("key"))
        .thenCompose(items -> start.begin(request, OF_INSTANCES, items))
        .thenApply(_ -> Response.done());
  }

  private CompletionStage<Response> deleteDecision(Request request) {
    BatchStart.refuseAllButReference(request);
    return selection
        .decisionsOf(request.tenants(), request.key("key"))
        .thenCompose(items -> start.begin(request, OF_DECISIONS, items))
        .thenApply(_ -> Response.done());
  }

  private ChangeFilter decisions(Request request) {
    return ChangeFilterReader.read(Entity.DECISION_INSTANCE, request);
  }
}
