package io.skep.adapter.rest.instance;

import dagger.Lazy;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.PendingSteps;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// The route that reports whether the engine has yet to continue some instances.
public final class PendingStepRoutes implements RouteTable.Source {
  private final Lazy<PendingSteps> steps;

  @Inject
  PendingStepRoutes(Lazy<PendingSteps> steps) {
    this.steps = steps;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.READ_INSTANCE)
        .post("/v2/process-instances/pending-steps/search", ReadCall.of(this::search));
  }

  private CompletionStage<Response> search(Request request) {
    JsonBody body = request.body();
    List<Long> roots = body.keys("rootProcessInstanceKeys");
    List<Long> events = body.keys("eventKeys");
    body.refuseRest();
    return steps
        .get()
        .exist(request.tenants(), roots, events)
        .thenApply(
            found -> Response.json(new JsonWriter().open().bool("hasPendingSteps", found).close()));
  }
}
