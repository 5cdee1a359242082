package io.skep.adapter.rest.instance;

import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.limit.DeploymentLimits;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.InstanceExplanations;
import io.skep.port.in.query.InstanceExplanations.Cause;
import io.skep.port.in.query.InstanceExplanations.Change;
import io.skep.port.in.query.InstanceExplanations.Evaluated;
import io.skep.port.in.query.InstanceExplanations.ExplainedElement;
import io.skep.port.in.query.InstanceExplanations.Fact;
import io.skep.port.in.query.InstanceExplanations.Input;
import io.skep.port.in.query.InstanceExplanations.Read;
import io.skep.port.in.query.InstanceExplanations.Step;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;

/// Routes that explain the expressions, incidents and steps of a process instance.
public final class InstanceExplanationRoutes implements RouteTable.Source {
  private final InstanceExplanations explanations;

  @Inject
  InstanceExplanationRoutes(InstanceExplanations explanations) {
    this.explanations = explanations;
  }

  @Override
  public void addTo(RouteTable table) {
    String instance = "/v2/process-instances/{key}";
    table
        .requiring(Operation.READ_INSTANCE)
        .get(instance + "/explanation", ReadCall.of(this::explain))
        .get(instance + "/steps", ReadCall.of(this::steps))
        .requiring(Operation.EVALUATE_EXPRESSION)
        .post(instance + "/expression/evaluation", ReadCall.of(this::evaluate));
  }

  private CompletionStage<Response> explain(Request request) {
    String element = requireNonNullElse(request.query("elementInstanceKey"), "0");
    if (!element.matches("\\d{1,18}"))
      throw Problem.invalid(
          "Expected elementInstanceKey to be a key, but got '%s'".formatted(element));
    return explanations
        .explain(request.tenants(), request.key("key"), Long.parseLong(element))
        .thenApply(
            explanation -> {
              var out = new JsonWriter().open().openArray("items");
              for (ExplainedElement each : explanation.elements()) write(each, out);
              return Response.json(
                  out.closeArray().bool("isTruncated", explanation.isTruncated()).close());
            });
  }

  private CompletionStage<Response> steps(Request request) {
    return explanations
        .steps(request.tenants(), request.key("key"))
        .thenApply(
            steps -> {
              var out = new JsonWriter().open().openArray("items");
              for (Step each : steps) write(each, out);
              return Response.json(out.closeArray().close());
            });
  }

  private CompletionStage<Response> evaluate(Request request) {
    JsonBody body = request.body();
    String expression = body.neededText("expression");
    DeploymentLimits.checkExpression(expression, Runtime.getRuntime().maxMemory());
    int step = body.smallNumber("step", -1);
    if (body.has("step") && step < 0) throw body.unreadable("step", "a number of 0 or more");
    return explanations
        .evaluate(
            request.tenants(),
            request.key("key"),
            body.key("elementInstanceKey", 0),
            step,
            expression)
        .thenApply(evaluated -> Response.json(write(evaluated, new JsonWriter())));
  }

  private static void write(ExplainedElement element, JsonWriter out) {
    out.open()
        .key("elementInstanceKey", element.elementInstanceKey())
        .text("elementId", element.elementId())
        .text("elementName", element.elementName())
        .openArray("incidents");
    for (Cause cause : element.incidents()) {
      out.open()
          .key("incidentKey", cause.incidentKey())
          .text("errorType", cause.errorType().name())
          .text("cause", cause.text())
          .texts("flowIds", cause.flowIds())
          .bool("coversMessage", cause.coversMessage())
          .openArray("facts");
      for (Fact fact : cause.facts())
        out.open().text("name", fact.name()).text("value", fact.value()).close();
      out.closeArray().close();
    }
    out.closeArray().openArray("expressions");
    for (Evaluated each : element.expressions()) write(each, out);
    out.closeArray().texts("notes", element.notes()).openArray("inputs");
    for (Input input : element.inputs())
      out.open()
          .text("name", input.name())
          .key("scopeKey", input.scopeKey())
          .text("elementId", input.elementId())
          .text("elementName", input.elementName())
          .text("state", input.state().name())
          .textOrNull("value", input.value())
          .textOrNull("currentValue", input.currentValue())
          .texts("changedSources", input.changedSources())
          .textOrNull("problem", input.problem())
          .close();
    out.closeArray().bool("canRetryWithCurrentInputs", element.canRetryWithCurrentInputs()).close();
  }

  private static JsonWriter write(Evaluated evaluated, JsonWriter out) {
    out.open()
        .text("label", evaluated.label())
        .text("expression", evaluated.text())
        .text("outcome", evaluated.outcome().name())
        .textOrNull("result", evaluated.result())
        .textOrNull("problem", evaluated.problem())
        .openArray("reads");
    for (Read read : evaluated.reads())
      out.open()
          .text("name", read.name())
          .text("state", read.state().name())
          .textOrNull("value", read.value())
          .textOrNull("closestName", read.closestName())
          .close();
    return out.closeArray()
        .texts("notes", evaluated.notes())
        .bool("isOutdated", evaluated.isOutdated())
        .close();
  }

  private static void write(Step step, JsonWriter out) {
    out.open().text("kind", step.kind().name());
    if (step.timeMs() == 0) out.nothing("time");
    else out.time("time", step.timeMs());
    out.key("elementInstanceKey", step.elementInstanceKey())
        .text("elementId", step.elementId())
        .textOrNull("actor", step.actor())
        .texts("flowIds", step.flowIds())
        .textOrNull(
            "incidentKey", step.incidentKey() == 0 ? null : Long.toString(step.incidentKey()))
        .texts(
            "resolvedIncidentKeys",
            step.resolvedIncidentKeys().stream().map(String::valueOf).toList())
        .openArray("changes");
    for (Change change : step.changes())
      out.open()
          .key("variableKey", change.variableKey())
          .key("scopeKey", change.scopeKey())
          .text("name", change.name())
          .text("value", change.value())
          .bool("isInferred", change.isInferred())
          .close();
    out.closeArray().close();
  }
}
