package io.skep.adapter.rest.statistics;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.adapter.rest.search.ValueReader;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.UsageStatistics;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;

/// Usage statistics of a period, as far as the history still holds it.
public final class UsageCounts implements RouteTable.Source {
  private final UsageStatistics statistics;

  @Inject
  public UsageCounts(UsageStatistics statistics) {
    this.statistics = statistics;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.READ_USAGE_METRICS)
        .get("/v2/system/usage-metrics", ReadCall.of(this::count));
  }

  private CompletionStage<Response> count(Request request) {
    long from = time(request, "startTime");
    long to = time(request, "endTime");
    boolean withTenants = Boolean.parseBoolean(request.query("withTenants"));
    return statistics
        .usage(request.tenants(), from, to, request.query("tenantId"))
        .thenApply(report -> response(report, withTenants));
  }

  private static Response response(UsageStatistics.Report report, boolean withTenants) {
    var out = write(report.total(), new JsonWriter().open());
    out.number("activeTenants", report.byTenant().size()).open("tenants");
    if (withTenants) report.byTenant().forEach((id, usage) -> write(usage, out.open(id)).close());
    return Response.json(out.close().close());
  }

  private static JsonWriter write(UsageStatistics.Usage usage, JsonWriter out) {
    return out.number("processInstances", usage.processInstances())
        .number("decisionInstances", usage.decisionInstances())
        .number("assignees", usage.assignees());
  }

  private static long time(Request request, String name) {
    String said = request.query(name);
    if (said == null) throw Problem.invalid("No %s provided".formatted(name));
    return ValueReader.date(JsonNodeFactory.instance.textNode(said), name);
  }
}
