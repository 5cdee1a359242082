package io.skep.adapter.rest.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ChangeFilter;
import io.skep.adapter.rest.search.ChangeFilterReader;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.batch.NextJob;
import io.skep.domain.engine.operation.batch.VariableUpdate;
import io.skep.domain.limit.DeploymentLimits;
import io.skep.domain.limit.Limit;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.IncidentVariables;
import io.skep.port.in.IncidentVariables.Change;
import io.skep.port.in.IncidentVariables.Failure;
import io.skep.port.in.IncidentVariables.Trial;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.BatchSelection;
import io.skep.port.in.query.IncidentSummary;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Routes for batch operations on exactly the incidents that a filter finds.
public final class IncidentBatchRoutes implements RouteTable.Source {
  private static final String CURRENT_INPUTS = "withCurrentInputs";

  /// The type whose filter is on incidents. A resolution needs the same permission on each.
  private static final BatchType SELECTED_AS = BatchType.UPDATE_VARIABLE;

  private final BatchSelection selection;
  private final BatchStart start;
  private final IncidentVariables variables;

  @Inject
  public IncidentBatchRoutes(
      BatchSelection selection, BatchStart start, IncidentVariables variables) {
    this.selection = selection;
    this.start = start;
    this.variables = variables;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.BATCH_RESOLVE_INCIDENTS)
        .post("/v2/incidents/resolution", ReadCall.of(this::resolve))
        .post("/v2/incidents/resolution/dry-run", ReadCall.of(this::tryResolution))
        .post("/v2/incidents/variable-update", ReadCall.of(this::update))
        .post("/v2/incidents/variable-update/dry-run", ReadCall.of(this::tryUpdate));
  }

  private CompletionStage<Response> resolve(Request request) {
    ChangeFilter filter = filterOfResolution(request);
    BatchWork work = BatchWork.resolving(request.body().bool(CURRENT_INPUTS, false));
    return select(request, filter).thenCompose(items -> begin(request, work, items));
  }

  private CompletionStage<Response> tryResolution(Request request) {
    return start.previewIncidents(request, SELECTED_AS, filterOfResolution(request));
  }

  private CompletionStage<Response> update(Request request) {
    ChangeFilter filter = filterOfUpdate(request);
    return updateOf(request)
        .thenCompose(
            update ->
                select(request, filter)
                    .thenCompose(items -> begin(request, BatchWork.setting(update), items)));
  }

  private CompletionStage<Response> tryUpdate(Request request) {
    ChangeFilter filter = filterOfUpdate(request);
    return updateOf(request)
        .thenCompose(
            update -> select(request, filter).thenCompose(items -> tryOut(request, update, items)));
  }

  private CompletionStage<Response> tryOut(
      Request request, VariableUpdate update, List<BatchItem> items) {
    return variables
        .tryOut(request.tenants(), update, items)
        .thenCompose(
            trial ->
                selection
                    .summarize(request.tenants(), items)
                    .thenApply(summary -> write(summary, trial)));
  }

  private CompletionStage<Response> begin(Request request, BatchWork work, List<BatchItem> items) {
    JsonNode body = requireNonNull(ReadCall.body(request));
    return selection
        .summarize(request.tenants(), items)
        .thenApply(incidents -> work.described(RepairDescription.of(work, incidents, body)))
        .thenCompose(described -> start.begin(request, described, items));
  }

  private CompletionStage<List<BatchItem>> select(Request request, ChangeFilter filter) {
    return start.incidents(request, SELECTED_AS, filter);
  }

  private ChangeFilter filterOfResolution(Request request) {
    return ChangeFilterReader.readOfIncidents(request, ConfirmedIncidents.EXPECTED, CURRENT_INPUTS);
  }

  private ChangeFilter filterOfUpdate(Request request) {
    return ChangeFilterReader.readOfIncidents(
        request, ConfirmedIncidents.EXPECTED, "name", "value", "expression", "retry");
  }

  /// A stage, because only the rejection of a stage is reported to the audit log.
  private CompletionStage<VariableUpdate> updateOf(Request request) {
    JsonBody body = request.body();
    String name = body.neededText("name");
    Limit.VARIABLE_NAME.check(name.length());
    // A value may be null.
    boolean hasValue = body.names().contains("value");
    if (hasValue == body.has("expression"))
      throw Problem.invalid(
          "Expected either a value or an expression, but got " + (hasValue ? "both" : "neither"));
    byte[] json = body.value("value");
    String value = json != null ? new String(json, UTF_8) : hasValue ? "null" : "";
    String expression = hasValue ? "" : expressionOf(body);
    boolean retries = body.bool("retry", false);
    return CompletableFuture.completedFuture(request.tenants())
        .thenApply(scope -> variables.prepare(scope, name, value, expression, retries));
  }

  private static String expressionOf(JsonBody body) {
    String text = body.neededText("expression").strip();
    DeploymentLimits.checkExpression(text, Runtime.getRuntime().maxMemory());
    return text.startsWith("=") ? text : "=" + text;
  }

  private static Response write(IncidentSummary summary, Trial trial) {
    JsonWriter out =
        new JsonWriter()
            .open()
            .number("selectedCount", summary.count())
            .number("triedCount", trial.tried())
            .number("failedCount", trial.failed())
            .number("sharedCount", trial.shared())
            .openArray("changes");
    for (Change each : trial.changes()) {
      out.open()
          .key("incidentKey", each.incident().key())
          .key("processInstanceKey", each.incident().processInstanceKey())
          .key("scopeKey", each.scopeKey())
          .text("scopeElementId", each.scopeElementId())
          .text("oldValue", each.oldValue())
          .text("newValue", each.newValue())
          .texts("warnings", each.warnings());
      write(each.job(), out).close();
    }
    out.closeArray().openArray("failures");
    for (Failure each : trial.failures())
      out.open()
          .text("message", each.message())
          .texts("details", each.details())
          .number("count", each.count())
          .texts(
              "processInstanceKeys",
              each.processInstanceKeys().stream().map(String::valueOf).toList())
          .close();
    return Response.json(ConfirmedIncidents.write(summary, out.closeArray()).close());
  }

  private static JsonWriter write(@Nullable NextJob job, JsonWriter out) {
    if (job == null) return out;
    out.open("job")
        .text("type", job.type())
        .text("elementId", job.elementId())
        .number("omittedVariables", job.omitted())
        .openArray("variables");
    for (NextJob.Variable each : job.variables())
      out.open()
          .text("name", each.name())
          .text("value", each.value())
          .bool("isChanged", each.isChanged())
          .close();
    return out.closeArray().close();
  }
}
