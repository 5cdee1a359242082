package io.skep.adapter.rest.privacy;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ChangeFilter;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.admin.erasure.ErasureMark;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.ErasureReceipt;
import io.skep.port.in.Erasures;
import io.skep.port.in.Erasures.Left;
import io.skep.port.in.Erasures.Result;
import io.skep.port.in.Erasures.Status;
import io.skep.port.in.Erasures.Target;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.ExpectedCount;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Routes that erase personal data, and report what is masked and what remains.
public final class PersonalDataRoutes implements RouteTable.Source {
  /// What scripts print for a value that they lack, and what stored JSON has for no person.
  private static final Set<String> PLACEHOLDERS =
      Set.of("null", "NULL", "None", "undefined", "<nil>", "[object Object]", "true", "false");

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
    Target target = target(request);
    return erasures
        .erase(request.tenants(), request.caller(), target, expected(request))
        .thenApply(
            result -> {
              String counts =
                  "instances erased: %d, documents erased: %d%s"
                      .formatted(
                          result.extent().instances(),
                          result.documents(),
                          result.extent().others());
              if (result.receipt().isDeletionPending()) counts += ", deletion not finished yet";
              counts += target.tenants();
              request.audit(
                  List.of(AuditAction.ERASURE.on(Long.toString(result.batchKey()), counts)));
              return response(result);
            })
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedStage(
                    failure.getCause() instanceof Erasures.IncompleteException incomplete
                        ? reported(request, target, incomplete)
                        : failure));
  }

  /// Both the caller and the audit log must learn that data may be gone.
  private static Problem reported(
      Request request, Target target, Erasures.IncompleteException failure) {
    request.auditFailure(
        AuditAction.ERASURE.on(
            "", "incomplete, " + failure.extent().selected() + target.tenants()));
    RuntimeException cause = ReadCall.problem(requireNonNull(failure.getCause()));
    String detail =
        "The erasure is incomplete, and may have removed only a part of the data. Repeat it. ";
    if (!(cause instanceof Problem problem)) return new Problem(500, "INTERNAL", detail + cause);
    // Clients would conclude from 503 that nothing has run.
    return problem.status() == 503
        ? new Problem(504, "DEADLINE_EXCEEDED", detail + problem.detail())
        : new Problem(problem.status(), problem.title(), detail + problem.detail());
  }

  private CompletionStage<Response> tryOut(Request request) {
    Target target = target(request);
    ExpectedCount expected = expected(request);
    return erasures
        .tryOut(request.tenants(), target)
        .thenApply(
            tried -> {
              Erasures.Extent extent = tried.extent();
              String counts =
                  "ended instances: %d, running instances: %d%s"
                      .formatted(extent.instances(), extent.running(), extent.others());
              Act entry = AuditAction.ERASURE_DRY_RUN.on("", counts + target.tenants());
              request.audit(List.of(entry));
              // Rejecting a wrong expected count reveals the actual count, so that is audited too.
              request.auditFailure(entry);
              expected.check(extent.instances());
              JsonWriter body = opened(extent).number("erasedDocuments", extent.documents());
              return Response.json(ChangeFilter.withMatches(body, tried.matches()).close());
            });
  }

  private static ExpectedCount expected(Request request) {
    return ChangeFilter.expectedCount(requireNonNull(ReadCall.body(request)));
  }

  private static Target target(Request request) {
    JsonNode body = ReadCall.body(request);
    if (body == null || !body.has("values"))
      return new Target.Filter(ChangeFilter.ofErasure(body).condition());
    if (body.size() > (body.has(ChangeFilter.EXPECTED_COUNT) ? 2 : 1))
      throw Problem.invalid(
          "Expected 'values' alone, but the request also has a filter or another property");
    JsonNode list = body.get("values");
    if (!list.isArray() || list.isEmpty() || list.size() > SearchedValues.MAX_VALUES)
      throw Problem.invalid(
          "Expected 'values' to be a list of 1 to %d strings".formatted(SearchedValues.MAX_VALUES));
    var values = new ArrayList<String>();
    for (JsonNode value : list) {
      String problem =
          value.isTextual() ? SearchedValues.problemOf(value.asText()) : "it is no string";
      if (problem != null)
        throw Problem.invalid(
            "Expected values[%d] to be a string of %d to %d characters, but %s"
                .formatted(
                    values.size(), SearchedValues.MIN_LENGTH, SearchedValues.MAX_LENGTH, problem));
      if (PLACEHOLDERS.contains(value.asText()))
        throw Problem.invalid(
            "Expected values[%d] to identify a person, but it is '%s', which the data of other people contains too"
                .formatted(values.size(), value.asText()));
      values.add(value.asText());
    }
    return new Target.Values(new SearchedValues(values));
  }

  private static JsonWriter opened(Erasures.Extent extent) {
    return new JsonWriter()
        .open()
        .number("erasedInstances", extent.instances())
        .number("runningInstances", extent.running())
        .number("parentInstances", extent.parents())
        .number("sharedDocuments", extent.sharedDocuments())
        .number("erasedDecisionInstances", extent.decisions())
        .number("erasedMessages", extent.messages());
  }

  private static Response response(Result result) {
    ErasureReceipt receipt = result.receipt();
    JsonWriter body =
        opened(result.extent())
            .key("batchOperationKey", result.batchKey())
            .number("erasedDocuments", result.documents())
            .time("erasedAt", result.atMs())
            .time("filesGoneBy", result.atMs() + ErasureMark.WITHIN_MS)
            .number("searchedValues", receipt.searchedValues())
            .texts("tenantIds", receipt.tenantIds())
            .openArray("remaining");
    for (ErasureReceipt.Remaining each : receipt.remaining()) {
      body.open()
          .text("place", each.place())
          .number("count", each.count())
          .texts("keys", each.keys())
          .text("reason", each.reason().name())
          .text("explanation", each.reason().explanation());
      time("until", each.untilMs(), body);
      body.close();
    }
    return Response.json(body.closeArray().texts("notSearched", receipt.notSearched()).close());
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
    for (long id : status.backupIds())
      body.open()
          .number("backupId", id)
          .bool("hasShippedLog", status.shippedLogIds().contains(id))
          .close();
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
