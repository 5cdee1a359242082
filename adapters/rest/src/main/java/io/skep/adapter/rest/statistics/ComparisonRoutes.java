package io.skep.adapter.rest.statistics;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.http.IsoTime;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.TimeStatistics.Figures;
import io.skep.port.in.rollout.VersionComparisons;
import io.skep.port.in.rollout.VersionComparisons.Comparison;
import io.skep.port.in.rollout.VersionComparisons.Measure;
import io.skep.port.in.rollout.VersionComparisons.Question;
import io.skep.port.in.rollout.VersionComparisons.Side;
import jakarta.inject.Inject;
import java.time.DateTimeException;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The route that compares two versions of a process.
public final class ComparisonRoutes implements RouteTable.Source {
  private final VersionComparisons comparisons;

  @Inject
  ComparisonRoutes(VersionComparisons comparisons) {
    this.comparisons = comparisons;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.READ_INSTANCE)
        .get("/v2/rollouts/{processDefinitionId}/comparison", ReadCall.of(this::compare));
  }

  private CompletionStage<Response> compare(Request request) {
    request.refuseQueryExcept("tenantId", "baselineVersion", "candidateVersion", "since");
    var question =
        new Question(
            Tenants.inQuery(request),
            request.parameter("processDefinitionId"),
            version(request, "baselineVersion"),
            version(request, "candidateVersion"),
            sinceMs(request));
    return comparisons
        .compare(request.tenants(), question)
        .thenApply(comparison -> response(question, comparison));
  }

  private static @Nullable Integer version(Request request, String name) {
    String text = request.query(name);
    if (text == null) return null;
    if (text.matches("[1-9][0-9]{0,8}")) return Integer.valueOf(text);
    throw Problem.invalid(
        "Expected %s to be a whole number of 1 or more, but it is '%s'".formatted(name, text));
  }

  private static @Nullable Long sinceMs(Request request) {
    String text = request.query("since");
    if (text == null) return null;
    try {
      return IsoTime.parse(text);
    } catch (DateTimeException _) {
      throw Problem.invalid(
          "Expected since to be a date and time such as 2026-01-01T09:00:00Z, but it is '%s'"
              .formatted(text));
    }
  }

  private static Response response(Question question, Comparison comparison) {
    var out =
        new JsonWriter()
            .open()
            .text("processDefinitionId", question.bpmnProcessId())
            .text("tenantId", question.tenantId())
            .time("since", comparison.sinceMs());
    write(comparison.baseline(), out.open("baseline")).close();
    write(comparison.candidate(), out.open("candidate")).close();
    out.openArray("measures");
    for (Measure measure : comparison.measures()) write(measure, out.open()).close();
    return Response.json(
        out.closeArray()
            .text("verdict", comparison.verdict().name())
            .text("summary", comparison.summary())
            .texts("warnings", comparison.warnings())
            .close());
  }

  private static JsonWriter write(Side side, JsonWriter out) {
    Figures figures = side.figures();
    out.number("version", side.version())
        .key("processDefinitionKey", side.processDefinitionKey())
        .text("versionTag", side.versionTag())
        .number("instances", side.instances())
        .number("running", figures.active())
        .number("completed", figures.completed())
        .number("canceled", figures.canceled())
        .number("migrated", side.migrated())
        .number("withIncidents", figures.incidents());
    writeCounts("errorType", side.incidentTypes(), out.openArray("incidentTypes"));
    writeCounts("elementId", side.endEvents(), out.openArray("endEvents"));
    return TimeCounts.write(figures.duration(), out);
  }

  private static void writeCounts(String name, Map<String, Long> counts, JsonWriter array) {
    counts.forEach((key, count) -> array.open().text(name, key).number("instances", count).close());
    array.closeArray();
  }

  private static JsonWriter write(Measure measure, JsonWriter out) {
    out.text("measure", measure.kind().name())
        .text("elementId", measure.elementId())
        .text("label", measure.label());
    writeNumber("baselineValue", measure.baselineValue(), out);
    writeNumber("candidateValue", measure.candidateValue(), out);
    return out.text("verdict", measure.verdict().name()).text("text", measure.text());
  }

  private static void writeNumber(String name, @Nullable Long value, JsonWriter out) {
    if (value == null) out.nothing(name);
    else out.number(name, value);
  }
}
