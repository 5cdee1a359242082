package io.skep.adapter.rest.statistics;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.TimeStatistics;
import io.skep.port.in.query.TimeStatistics.Bucket;
import io.skep.port.in.query.TimeStatistics.Coverage;
import io.skep.port.in.query.TimeStatistics.Durations;
import io.skep.port.in.query.TimeStatistics.Figures;
import io.skep.port.in.query.TimeStatistics.OfElement;
import io.skep.port.in.query.TimeStatistics.OfVersion;
import io.skep.port.in.query.TimeStatistics.Percentiles;
import io.skep.port.in.query.TimeStatistics.Selection;
import io.skep.port.in.query.TimeStatistics.Throughput;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;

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
    Selection selection = selection(body.child("filter"));
    body.refuseRest();
    return statistics.durations(request.tenants(), selection).thenApply(TimeCounts::response);
  }

  private CompletionStage<Response> throughput(Request request) {
    JsonBody body = JsonBody.parse(request.bytes());
    Selection selection = selection(body.child("filter"));
    Long bucketMs = body.has("bucketMs") ? body.number("bucketMs", 0) : null;
    body.refuseRest();
    return statistics
        .throughput(request.tenants(), selection, bucketMs)
        .thenApply(TimeCounts::response);
  }

  private static Selection selection(JsonBody filter) {
    if (!filter.has("from")) throw filter.missing("from");
    if (!filter.has("to")) throw filter.missing("to");
    return new Selection(
        filter.time("from", 0),
        filter.time("to", 0),
        filter.text("processDefinitionId"),
        filter.has("processDefinitionKey") ? filter.neededKey("processDefinitionKey") : null,
        filter.text("tenantId"));
  }

  private static Response response(Durations durations) {
    var out = new JsonWriter().open();
    write(durations.instances(), out.open("instances")).close().openArray("versions");
    for (OfVersion version : durations.versions()) {
      out.open().key("processDefinitionKey", version.processDefinitionKey());
      if (version.version() == null) out.nothing("version");
      else out.number("version", version.version());
      write(version.figures(), out.textOrNull("tenantId", version.tenantId())).close();
    }
    out.closeArray().openArray("elements");
    for (OfElement element : durations.elements())
      write(element.figures(), out.open().text("elementId", element.elementId())).close();
    return Response.json(write(durations.coverage(), out.closeArray()).close());
  }

  private static JsonWriter write(Figures figures, JsonWriter out) {
    out.number("completed", figures.completed())
        .number("canceled", figures.canceled())
        .number("active", figures.active())
        .number("incidents", figures.incidents());
    Percentiles duration = figures.duration();
    return duration == null
        ? out.nothing("medianMs").nothing("p95Ms").nothing("maxMs")
        : out.number("medianMs", duration.medianMs())
            .number("p95Ms", duration.p95Ms())
            .number("maxMs", duration.maxMs());
  }

  private static Response response(Throughput throughput) {
    var out = new JsonWriter().open().number("bucketMs", throughput.bucketMs());
    out.openArray("buckets");
    for (Bucket bucket : throughput.buckets()) {
      out.open()
          .time("from", bucket.fromMs())
          .number("started", bucket.started())
          .number("completed", bucket.completed())
          .number("canceled", bucket.canceled())
          .number("incidents", bucket.incidents())
          .close();
    }
    return Response.json(write(throughput.coverage(), out.closeArray()).close());
  }

  private static JsonWriter write(Coverage coverage, JsonWriter out) {
    out.bool("isIncomplete", coverage.hasGap());
    return coverage.oldestEndMs() == null
        ? out.nothing("oldestEndDate")
        : out.time("oldestEndDate", coverage.oldestEndMs());
  }
}
