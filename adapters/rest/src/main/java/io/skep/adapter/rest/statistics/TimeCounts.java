package io.skep.adapter.rest.statistics;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.adapter.rest.search.SearchReader;
import io.skep.domain.search.HistoryLoss;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.TimeStatistics;
import io.skep.port.in.query.TimeStatistics.Bucket;
import io.skep.port.in.query.TimeStatistics.Coverage;
import io.skep.port.in.query.TimeStatistics.Durations;
import io.skep.port.in.query.TimeStatistics.Figures;
import io.skep.port.in.query.TimeStatistics.Group;
import io.skep.port.in.query.TimeStatistics.Grouping;
import io.skep.port.in.query.TimeStatistics.OfElement;
import io.skep.port.in.query.TimeStatistics.OfVersion;
import io.skep.port.in.query.TimeStatistics.OnTime;
import io.skep.port.in.query.TimeStatistics.Percentiles;
import io.skep.port.in.query.TimeStatistics.Selection;
import io.skep.port.in.query.TimeStatistics.Throughput;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Statistics of a period: how long instances and elements take, and how many there are over time.
public final class TimeCounts implements RouteTable.Source {
  private final TimeStatistics statistics;

  @Inject
  public TimeCounts(TimeStatistics statistics) {
    this.statistics = statistics;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.SEARCH_INSTANCES)
        .post("/v2/process-definitions/statistics/durations", ReadCall.of(this::durations))
        .post("/v2/process-definitions/statistics/throughput", ReadCall.of(this::throughput));
  }

  private CompletionStage<Response> durations(Request request) {
    JsonBody body = JsonBody.parse(request.bytes());
    Selection selection = selection(request, body.child("filter"));
    boolean includeWaits = body.bool("includeWaits", false);
    body.refuseRest();
    return statistics
        .durations(request.tenants(), selection, includeWaits)
        .thenApply(TimeCounts::response);
  }

  private CompletionStage<Response> throughput(Request request) {
    JsonBody body = JsonBody.parse(request.bytes());
    Selection selection = selection(request, body.child("filter"));
    Long bucketMs = body.has("bucketMs") ? body.number("bucketMs", 0) : null;
    String groupBy = body.text("groupBy");
    String after = body.text("groupsAfter");
    body.refuseRest();
    if (groupBy == null && after != null) throw body.missing("groupBy");
    Grouping grouping = groupBy == null ? null : new Grouping(groupBy, after);
    return statistics
        .throughput(request.tenants(), selection, bucketMs, grouping)
        .thenApply(TimeCounts::response);
  }

  private static Selection selection(Request request, JsonBody filter) {
    if (!filter.has("from")) throw filter.missing("from");
    if (!filter.has("to")) throw filter.missing("to");
    return new Selection(
        filter.time("from", 0),
        filter.time("to", 0),
        filter.text("processDefinitionId"),
        filter.has("processDefinitionKey") ? filter.neededKey("processDefinitionKey") : null,
        filter.text("tenantId"),
        filter.value("variables") == null ? Condition.ALWAYS : variables(request));
  }

  /// Reads `filter.variables` as a search for instances does.
  private static Condition variables(Request request) {
    ObjectNode search = JsonNodeFactory.instance.objectNode();
    search
        .putObject("filter")
        .set("variables", requireNonNull(ReadCall.body(request)).at("/filter/variables"));
    return SearchReader.filterOnly(Entity.PROCESS_INSTANCE, search);
  }

  private static Response response(Durations durations) {
    var out = new JsonWriter().open();
    write(durations.instances(), out.open("instances"));
    write(OnTime.sum(durations.onTime().values()), out).close().openArray("versions");
    for (OfVersion version : durations.versions()) {
      out.open().key("processDefinitionKey", version.processDefinitionKey());
      if (version.version() == null) out.nothing("version");
      else out.number("version", version.version());
      write(version.figures(), out.textOrNull("tenantId", version.tenantId()));
      write(durations.onTime().getOrDefault(version.processDefinitionKey(), OnTime.NONE), out)
          .close();
    }
    out.closeArray().openArray("elements");
    for (OfElement element : durations.elements()) {
      write(element.figures(), out.open().text("elementId", element.elementId()));
      if (element.oldestActiveMs() != null) out.time("oldestActiveDate", element.oldestActiveMs());
      out.close();
    }
    return Response.json(write(durations.coverage(), out.closeArray()).close());
  }

  private static JsonWriter write(Figures figures, JsonWriter out) {
    out.number("completed", figures.completed())
        .number("canceled", figures.canceled())
        .number("active", figures.active())
        .number("incidents", figures.incidents());
    return write(figures.duration(), out);
  }

  private static JsonWriter write(OnTime onTime, JsonWriter out) {
    if (onTime.total() == 0) return out;
    return out.open("onTime")
        .number("count", onTime.count())
        .number("total", onTime.total())
        .close();
  }

  static JsonWriter write(@Nullable Percentiles duration, JsonWriter out) {
    return duration == null
        ? out.nothing("medianMs").nothing("p95Ms").nothing("maxMs")
        : out.number("medianMs", duration.medianMs())
            .number("p95Ms", duration.p95Ms())
            .number("maxMs", duration.maxMs());
  }

  private static Response response(Throughput throughput) {
    var out = new JsonWriter().open().number("bucketMs", throughput.bucketMs());
    write(throughput.buckets(), throughput, out).openArray("groups");
    for (Group group : throughput.groups()) {
      out.open().text("kind", group.kind().name()).textOrNull("value", group.value());
      write(group.onTime(), write(group.duration(), out));
      write(group.buckets(), throughput, out).close();
    }
    out.closeArray();
    if (throughput.nextGroupsAfter() != null)
      out.text("nextGroupsAfter", throughput.nextGroupsAfter());
    return Response.json(write(throughput.coverage(), out).close());
  }

  private static JsonWriter write(List<Bucket> buckets, Throughput of, JsonWriter out) {
    out.openArray("buckets");
    for (Bucket bucket : buckets) {
      out.open()
          .time("from", bucket.fromMs())
          .number("started", bucket.started())
          .number("completed", bucket.completed())
          .number("canceled", bucket.canceled())
          .number("incidents", bucket.incidents());
      if (of.isIncomplete(bucket)) out.bool("isIncomplete", true);
      out.close();
    }
    return out.closeArray();
  }

  private static JsonWriter write(Coverage coverage, JsonWriter out) {
    out.bool("isIncomplete", !coverage.losses().isEmpty()).openArray("losses");
    for (HistoryLoss loss : coverage.losses()) {
      out.open().text("cause", loss.cause().name());
      if (loss.fromMs() == 0) out.nothing("from");
      else out.time("from", loss.fromMs());
      out.time("to", loss.toMs()).close();
    }
    out.closeArray();
    return coverage.oldestEndMs() == null
        ? out.nothing("oldestEndDate")
        : out.time("oldestEndDate", coverage.oldestEndMs());
  }
}
