package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Permission;
import io.skep.adapter.rest.http.Problem;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Response;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.engine.batch.BatchType;
import io.skep.domain.engine.batch.BatchWork;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.port.in.Batches;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Has the history forget what has ended: a process instance, decisions that were evaluated.
final class DeletionRoutes implements RouteTable.Source {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;
  private static final Entity DECISION = Entity.DECISION_INSTANCE;
  private static final Field INSTANCE_OF_DECISION = DECISION.field("processInstanceKey");
  private static final String REFERENCE = "operationReference";

  private final Lookups lookups;
  private final BatchStart start;

  @Inject
  DeletionRoutes(Lookups lookups, Batches batches) {
    this.lookups = lookups;
    start = new BatchStart(lookups, batches);
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Permission.OPERATE)
        .post("/v2/process-instances/{key}/deletion", ReadCall.of(this::deleteInstance))
        .post("/v2/decision-instances/{key}/deletion", ReadCall.of(this::deleteDecision))
        .post("/v2/decision-instances/deletion", ReadCall.of(this::deleteDecisions));
  }

  private CompletionStage<Response> deleteInstance(Request request) {
    long key = request.key("key");
    refuseAllBut(Set.of(REFERENCE), ReadCall.body(request));
    return lookups
        .of(request)
        .one(INSTANCE, "process instance", key)
        .thenCompose(
            found -> {
              Object state = found.value(INSTANCE.field("state"));
              if (found.value(INSTANCE.field("endDate")) == null) {
                throw new Problem(
                    409,
                    "INVALID_STATE",
                    "Expected process instance '%d' to have ended, but it is %s"
                        .formatted(key, state));
              }
              return start.begin(
                  request,
                  BatchWork.of(BatchType.DELETE_PROCESS_INSTANCE),
                  List.of(BatchStart.item(found, INSTANCE.key())));
            })
        .thenApply(_ -> Response.done());
  }

  /// Those that were evaluated together.
  private CompletionStage<Response> deleteDecision(Request request) {
    long key = request.key("key");
    refuseAllBut(Set.of(REFERENCE), ReadCall.body(request));
    return lookups
        .of(request)
        .all(DECISION, Condition.equal(DECISION, "decisionEvaluationKey", key), false)
        .thenCompose(
            found -> {
              if (found.isEmpty()) throw ReadCall.notFound("decision evaluation", key);
              return start.begin(
                  request,
                  BatchWork.of(BatchType.DELETE_DECISION_INSTANCE),
                  found.stream().map(hit -> BatchStart.item(hit, INSTANCE_OF_DECISION)).toList());
            })
        .thenApply(_ -> Response.done());
  }

  private CompletionStage<Response> deleteDecisions(Request request) {
    return start.run(
        request,
        BatchWork.of(BatchType.DELETE_DECISION_INSTANCE),
        DECISION,
        FilterReader.selection(DECISION, ReadCall.body(request)),
        INSTANCE_OF_DECISION);
  }

  private static void refuseAllBut(Set<String> names, JsonNode body) {
    if (body != null) SearchReader.checkNames(body, names, "");
  }
}
