package io.skep.adapter.rest.admin;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.engine.admin.export.ExportPhase;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.admin.ClusterExporting;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Routes that pause and resume all exporters.
public final class ExportingRoutes implements RouteTable.Source {
  private final ClusterExporting exporting;

  @Inject
  ExportingRoutes(ClusterExporting exporting) {
    this.exporting = exporting;
  }

  @Override
  public void addTo(RouteTable table) {
    for (String path : List.of("/v2/exporting", "/cluster/v2/exporting"))
      table
          .requiring(Operation.READ_EXPORTING)
          .get(path, AdminCall.of(_ -> exporting.phases().thenApply(ExportingRoutes::status)))
          .requiring(Operation.PAUSE_EXPORTING)
          .post(path + "/pause", AdminCall.of(request -> switchTo(pauseOf(request))))
          .post(path + "/resume", AdminCall.of(_ -> switchTo(ExportPhase.EXPORTING)));
  }

  private static ExportPhase pauseOf(Request request) {
    String soft = request.query("soft");
    if (soft == null || soft.equalsIgnoreCase("false")) return ExportPhase.PAUSED;
    if (soft.equalsIgnoreCase("true")) return ExportPhase.SOFT_PAUSED;
    throw Problem.invalid("Expected soft to be true or false, but it is '%s'".formatted(soft));
  }

  private CompletionStage<Response> switchTo(ExportPhase phase) {
    return exporting.switchTo(phase).thenApply(_ -> Response.done());
  }

  private static Response status(Set<ExportPhase> phases) {
    String status =
        phases.size() > 1
            ? "MIXED"
            : phases.stream().findAny().orElse(ExportPhase.EXPORTING).name();
    return Response.json(new JsonWriter().open().text("status", status).close());
  }
}
