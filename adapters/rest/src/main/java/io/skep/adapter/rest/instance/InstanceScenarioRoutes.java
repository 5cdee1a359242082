package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.InstanceScenarios;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// The route that turns a process instance into a test scenario.
public final class InstanceScenarioRoutes implements RouteTable.Source {
  private final InstanceScenarios scenarios;

  @Inject
  InstanceScenarioRoutes(InstanceScenarios scenarios) {
    this.scenarios = scenarios;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.EXPORT_INSTANCE)
        .get("/v2/process-instances/{key}/scenario", ReadCall.of(this::scenario));
  }

  private CompletionStage<Response> scenario(Request request) {
    long key = request.key("key");
    request.audit(List.of(AuditAction.EXPORT.on("", "scenario").at(key)));
    return scenarios
        .of(request.tenants(), key)
        .thenApply(
            file ->
                Response.json(
                    new JsonWriter()
                        .open()
                        .text("fileName", file.name())
                        .text("content", file.content())
                        .texts("notes", file.notes())
                        .close()));
  }
}
