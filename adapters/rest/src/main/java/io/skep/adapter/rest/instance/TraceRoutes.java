package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The route that returns the trace of a process instance, with a link to view it in a browser.
public final class TraceRoutes implements RouteTable.Source {
  private final Queries queries;
  private final String link;

  @Inject
  TraceRoutes(Queries queries, RestSettings settings) {
    this.queries = queries;
    this.link = settings.traceLink();
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.READ_INSTANCE)
        .get("/v2/process-instances/{key}/trace", ReadCall.of(this::trace));
  }

  private CompletionStage<Response> trace(Request request) {
    return queries
        .one(request.tenants(), Entity.PROCESS_INSTANCE, request.key("key"))
        .thenApply(instance -> answer(ProcessInstanceFields.TRACE_ID.of(instance)));
  }

  private Response answer(@Nullable String traceId) {
    String url = traceId == null || link.isEmpty() ? null : link.replace("{traceId}", traceId);
    return Response.json(new JsonWriter().open().text("traceId", traceId).text("url", url).close());
  }
}
