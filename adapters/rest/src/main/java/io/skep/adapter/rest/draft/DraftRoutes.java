package io.skep.adapter.rest.draft;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.adapter.rest.instance.ReplayRoutes;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.draft.DraftChecks;
import io.skep.port.in.draft.DraftChecks.Exploration;
import io.skep.port.in.draft.DraftChecks.Finding;
import io.skep.port.in.draft.DraftChecks.PathStep;
import io.skep.port.in.draft.DraftChecks.Report;
import io.skep.port.in.draft.DraftFiles;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The route that checks a draft.
public final class DraftRoutes implements RouteTable.Source {
  private final DraftChecks checks;

  @Inject
  DraftRoutes(DraftChecks checks) {
    this.checks = checks;
  }

  @Override
  public void addTo(RouteTable table) {
    table.requiring(Operation.TRY_DRAFT).post("/v2/drafts/check", ReadCall.of(this::check));
  }

  /// Reads `files` and `tenantId`.
  static DraftFiles files(Request request) {
    JsonBody body = request.body();
    return new DraftFiles(ReplayRoutes.files(body), Tenants.of(request, body.text("tenantId", "")));
  }

  private CompletionStage<Response> check(Request request) {
    DraftFiles draft = files(request);
    JsonBody body = request.body();
    String fileName = body.text("fileName");
    if (fileName != null && draft.files().stream().noneMatch(file -> file.name().equals(fileName)))
      throw body.unreadable("fileName", "the name of one of the files");
    boolean includesDeployed = body.bool("includeDeployed", true);
    body.refuseRest();
    return checks
        .check(request.tenants(), draft, fileName, includesDeployed)
        .thenApply(DraftRoutes::write);
  }

  private static Response write(Report report) {
    long errors = report.findings().stream().filter(Finding::isError).count();
    var out = new JsonWriter().open().texts("files", report.files());
    out.number("errors", errors).number("warnings", report.findings().size() - errors);
    out.openArray("findings");
    for (Finding finding : report.findings()) write(finding, out);
    out.closeArray().openArray("searches");
    for (Exploration search : report.searches())
      out.open()
          .text("file", search.file())
          .text("processId", search.processId())
          .number("states", search.states())
          .bool("complete", search.stoppedEarly().isEmpty())
          .textOrNull("reason", orNull(search.stoppedEarly()))
          .close();
    return Response.json(out.closeArray().close());
  }

  private static void write(Finding finding, JsonWriter out) {
    out.open()
        .text("severity", finding.isError() ? "error" : "warning")
        .text("rule", finding.rule())
        .textOrNull("file", orNull(finding.file()));
    line(finding.line(), out)
        .textOrNull("processId", orNull(finding.processId()))
        .textOrNull("elementId", orNull(finding.elementId()))
        .text("message", finding.message())
        .openArray("path");
    for (PathStep step : finding.path()) {
      out.open()
          .text("action", step.action())
          .text("elementId", step.elementId())
          .textOrNull("code", orNull(step.code()));
      line(step.line(), out).text("text", step.text()).close();
    }
    out.closeArray().close();
  }

  private static JsonWriter line(int line, JsonWriter out) {
    return line == 0 ? out.nothing("line") : out.number("line", line);
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
