package io.skep.adapter.rest.draft;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.expression.EvaluatedDecision;
import io.skep.domain.json.JsonObject;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.draft.DraftFiles;
import io.skep.port.in.draft.DraftRuns;
import io.skep.port.in.draft.DraftRuns.Action;
import io.skep.port.in.draft.DraftRuns.Evaluation;
import io.skep.port.in.draft.DraftRuns.EvaluationWarning;
import io.skep.port.in.draft.DraftRuns.Reached;
import io.skep.port.in.draft.DraftRuns.Result;
import io.skep.port.in.draft.DraftRuns.Script;
import io.skep.port.in.draft.DraftRuns.Step;
import io.skep.port.in.draft.DraftRuns.Wait;
import io.skep.port.in.query.InstanceExplanations.Cause;
import io.skep.port.in.query.InstanceExplanations.Fact;
import jakarta.inject.Inject;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The routes that run a draft's process, or evaluate its decision.
public final class DraftRunRoutes implements RouteTable.Source {
  private static final Set<Action> WITHOUT_VARIABLES = EnumSet.of(Action.FIRE, Action.RETRY);
  private static final Set<Action> WITHOUT_INDEX = EnumSet.of(Action.PUBLISH, Action.BROADCAST);

  /// The range of a scenario's `time`: after 1970-01-01T00:00:00Z, and up to the year 9999.
  private static final long MIN_TIME_MS = 1_000;

  private static final long MAX_TIME_MS = 253_402_300_799_999L;

  private final DraftRuns runs;

  @Inject
  DraftRunRoutes(DraftRuns runs) {
    this.runs = runs;
  }

  @Override
  public void addTo(RouteTable table) {
    table.requiring(Operation.TRY_DRAFT).post("/v2/drafts/run", ReadCall.of(this::run));
    table.requiring(Operation.TRY_DRAFT).post("/v2/drafts/evaluation", ReadCall.of(this::evaluate));
  }

  private CompletionStage<Response> run(Request request) {
    DraftFiles files = DraftRoutes.files(request);
    JsonBody body = request.body();
    var script =
        new Script(
            body.neededText("processDefinitionId"),
            body.text("startEventId", ""),
            body.object("variables"),
            body.texts("formFields"),
            time(body),
            body.children("steps").stream().map(DraftRunRoutes::step).toList(),
            body.has("scenarioName") ? body.neededText("scenarioName") : null);
    body.refuseRest();
    return runs.run(request.tenants(), files, script).thenApply(DraftRunRoutes::write);
  }

  private static long time(JsonBody body) {
    if (!body.has("time")) throw body.missing("time");
    long timeMs = body.time("time", 0);
    if (timeMs < MIN_TIME_MS || timeMs > MAX_TIME_MS)
      throw body.unreadable("time", "a time in the years 1970 to 9999");
    return timeMs;
  }

  /// Reads only the properties that the action uses, so that others are refused.
  private static Step step(JsonBody step) {
    String word = step.neededText("action");
    Action action =
        Arrays.stream(Action.values())
            .filter(one -> one.name().equals(word))
            .findFirst()
            .orElseThrow(() -> step.unreadable("action", "one of " + List.of(Action.values())));
    boolean hasTarget = action != Action.SET || step.has("target");
    int index = hasTarget && !WITHOUT_INDEX.contains(action) ? step.smallNumber("index", 1) : 1;
    if (index < 1) throw step.unreadable("index", "a number of 1 or more");
    String property = argumentOf(action);
    String argument =
        property == null
            ? null
            : action == Action.PUBLISH ? step.text(property) : step.neededText(property);
    return new Step(
        action,
        hasTarget ? step.neededText("target") : "",
        index,
        argument,
        WITHOUT_VARIABLES.contains(action) ? JsonObject.empty() : step.object("variables"),
        action == Action.COMPLETE ? step.texts("formFields") : List.of());
  }

  private static @Nullable String argumentOf(Action action) {
    return switch (action) {
      case THROW -> "errorCode";
      case PUBLISH -> "correlationKey";
      case ACTIVATE, CHOOSE -> "activityId";
      case COMPLETE, FAIL, BROADCAST, FIRE, SET, RETRY, FINISH -> null;
    };
  }

  private static Response write(Result result) {
    var out =
        new JsonWriter()
            .open()
            .text("state", result.state().name())
            .json("variables", result.variables());
    out.openArray("reached");
    for (Reached one : result.reached())
      out.open()
          .text("processDefinitionId", one.processId())
          .text("elementId", one.id())
          .number("visitCount", one.visits())
          .number("activeCount", one.active())
          .number("incidentCount", one.incidents())
          .close();
    out.closeArray().openArray("waiting");
    for (Wait wait : result.waiting()) write(wait, out);
    out.closeArray().number("waitingCount", result.waitingCount());
    var misfit = result.misfit();
    if (misfit == null) out.nothing("misfit");
    else
      out.open("misfit").number("index", misfit.index()).text("message", misfit.message()).close();
    var file = result.scenario();
    if (file != null)
      out.open("scenario")
          .text("fileName", file.name())
          .text("content", file.content())
          .texts("notes", file.notes())
          .close();
    write(result.evaluationWarnings(), out);
    return Response.json(out.texts("warnings", result.warnings()).close());
  }

  private static void write(List<EvaluationWarning> warnings, JsonWriter out) {
    out.openArray("evaluationWarnings");
    for (EvaluationWarning warning : warnings)
      out.open()
          .text("subject", warning.subject())
          .textOrNull("expression", warning.expression())
          .text("message", warning.message())
          .close();
    out.closeArray();
  }

  private static void write(Cause cause, JsonWriter out) {
    out.open("incident")
        .text("errorType", cause.errorType().name())
        .text("cause", cause.text())
        .bool("coversMessage", cause.coversMessage())
        .openArray("facts");
    for (Fact fact : cause.facts())
      out.open().text("name", fact.name()).text("value", fact.value()).close();
    out.closeArray().close();
  }

  private static void write(Wait wait, JsonWriter out) {
    out.open()
        .text("kind", wait.kind().name())
        .text("processDefinitionId", wait.processId())
        .text("elementId", wait.elementId())
        .text("elementName", wait.elementName())
        .textOrNull("detail", wait.detail())
        .textOrNull("formId", wait.formId())
        .json("variables", wait.variables())
        .openArray("steps");
    for (Step step : wait.steps()) {
      out.open().text("action", step.action().name()).text("target", step.target());
      if (step.index() > 1) out.number("index", step.index());
      String property = argumentOf(step.action());
      if (property != null && step.argument() != null) out.text(property, step.argument());
      out.close();
    }
    out.closeArray();
    Cause cause = wait.cause();
    if (cause != null) write(cause, out);
    out.close();
  }

  private CompletionStage<Response> evaluate(Request request) {
    DraftFiles files = DraftRoutes.files(request);
    JsonBody body = request.body();
    String decisionId = body.neededText("decisionDefinitionId");
    JsonObject variables = body.object("variables");
    long timeMs = time(body);
    body.refuseRest();
    return runs.evaluate(request.tenants(), files, decisionId, variables, timeMs)
        .thenApply(DraftRunRoutes::write);
  }

  private static Response write(Evaluation evaluation) {
    DecisionResult result = evaluation.result();
    var out =
        new JsonWriter()
            .open()
            .text("output", new String(result.output(), UTF_8))
            .textOrNull("failureMessage", result.failureMessage());
    write(evaluation.warnings(), out);
    out.openArray("decisions");
    for (EvaluatedDecision decision : result.evaluated()) {
      out.open()
          .text("decisionDefinitionId", decision.id())
          .text("name", decision.name())
          .text("output", new String(decision.output(), UTF_8))
          .openArray("matchedRules");
      for (var rule : decision.matchedRules())
        out.jsonItem(Integer.toString(rule.index()).getBytes(UTF_8));
      out.closeArray().close();
    }
    return Response.json(out.closeArray().close());
  }
}
