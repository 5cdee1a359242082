package io.skep.adapter.rest.privacy;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.FilterReader;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.admin.erasure.ErasureMark;
import io.skep.domain.engine.process.audit.AuditAction;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.Erasures;
import io.skep.port.in.Erasures.Begun;
import io.skep.port.in.Erasures.Left;
import io.skep.port.in.Erasures.Status;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Routes that erase ended process instances, and tell what is masked and what is left.
public final class PersonalDataRoutes implements RouteTable.Source {
  private final Erasures erasures;

  @Inject
  PersonalDataRoutes(Erasures erasures) {
    this.erasures = erasures;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.ERASE_INSTANCES)
        .post("/v2/process-instances/erasure", ReadCall.of(this::erase))
        .requiring(Operation.TRY_ERASURE)
        .post("/v2/process-instances/erasure/dry-run", ReadCall.of(this::tryOut))
        .requiring(Operation.READ_ERASURE)
        .get(
            "/v2/personal-data/erasure",
            ReadCall.of(_ -> erasures.status().thenApply(PersonalDataRoutes::response)))
        .requiring(Operation.IDENTIFIED)
        .get(
            "/v2/personal-data/masks",
            (request, client) -> client.answer(response(request.tenants())));
  }

  private CompletionStage<Response> erase(Request request) {
    return erasures
        .erase(request.tenants(), request.caller(), filter(request))
        .thenApply(
            begun -> {
              String counts =
                  "instances erased: %d, documents erased: %d"
                      .formatted(begun.extent().instances(), begun.documents());
              request.audit(
                  List.of(AuditAction.ERASURE.on(Long.toString(begun.batchKey()), counts)));
              return response(begun);
            });
  }

  private CompletionStage<Response> tryOut(Request request) {
    return erasures
        .tryOut(request.tenants(), filter(request))
        .thenApply(
            extent -> {
              String counts =
                  "ended instances: %d, running instances: %d"
                      .formatted(extent.instances(), extent.running());
              request.audit(List.of(AuditAction.ERASURE_DRY_RUN.on("", counts)));
              return Response.json(opened(extent).close());
            });
  }

  private static Condition filter(Request request) {
    return FilterReader.selection(Entity.PROCESS_INSTANCE, ReadCall.body(request));
  }

  private static JsonWriter opened(Erasures.Extent extent) {
    return new JsonWriter()
        .open()
        .number("erasedInstances", extent.instances())
        .number("runningInstances", extent.running())
        .number("parentInstances", extent.parents())
        .number("sharedDocuments", extent.sharedDocuments());
  }

  private static Response response(Begun begun) {
    return Response.json(
        opened(begun.extent())
            .key("batchOperationKey", begun.batchKey())
            .number("erasedDocuments", begun.documents())
            .time("erasedAt", begun.atMs())
            .time("filesGoneBy", begun.atMs() + ErasureMark.WITHIN_MS)
            .close());
  }

  private static Response response(Status status) {
    var body = new JsonWriter().open();
    boolean isErased = status.erasedAtMs() > 0;
    time("erasedAt", status.erasedAtMs(), body);
    time("filesGoneBy", isErased ? status.erasedAtMs() + ErasureMark.WITHIN_MS : 0, body);
    body.openArray("files");
    for (Left left : status.left())
      body.open()
          .number("brokerId", left.nodeId())
          .number("partitionId", left.partitionId())
          .text("what", left.what())
          .close();
    body.closeArray().openArray("backups");
    for (long id : status.backupIds()) body.open().number("backupId", id).close();
    body.closeArray();
    time("backupsGoneBy", status.backupIds().isEmpty() ? 0 : status.backupsGoneByMs(), body);
    return Response.json(body.textOrNull("backupsProblem", status.backupsProblem()).close());
  }

  private static void time(String name, long epochMs, JsonWriter body) {
    if (epochMs == 0) body.nothing(name);
    else body.time(name, epochMs);
  }

  private static Response response(TenantScope scope) {
    return Response.json(
        new JsonWriter()
            .open()
            .texts("variables", scope.masked().patterns())
            .text("mask", MaskedVariables.MASK)
            .text("overwrite", scope.guard().overwrite().name())
            .close());
  }
}
