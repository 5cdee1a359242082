package io.skep.adapter.http;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.skep.http.Response;
import io.skep.port.in.admin.Exporting;
import io.skep.port.in.admin.Exporting.ExporterReport;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// The management endpoints that show and control exporters, in Zeebe's format.
@Singleton
final class ExporterPages {
  private static final String EXPORTERS = "/actuator/exporters";
  private static final String PAUSE = "/actuator/exporting/pause";
  private static final String RESUME = "/actuator/exporting/resume";

  private final Exporting exporting;

  /// Of POST, by path; they take the query.
  private final Map<String, Function<String, CompletionStage<String>>> actions =
      new LinkedHashMap<>();

  @Inject
  ExporterPages(Optional<Exporting> exporting) {
    this.exporting = exporting.orElse(null);
    if (this.exporting == null) return;
    actions.put(PAUSE, query -> this.exporting.pause(isSoft(query)));
    actions.put(RESUME, _ -> this.exporting.resume());
    for (ExporterReport exporter : this.exporting.exporters()) {
      String path = EXPORTERS + "/" + exporter.id();
      actions.put(path + "/enable", _ -> this.exporting.enable(exporter.id(), true));
      actions.put(path + "/disable", _ -> this.exporting.enable(exporter.id(), false));
    }
  }

  static boolean isPauseOrResume(String path) {
    return path.equals(PAUSE) || path.equals(RESUME);
  }

  private static boolean isSoft(String query) {
    return List.of(query.split("&")).contains("soft=true");
  }

  /// Answers a request about exporters.
  ///
  /// @return `null` if there is no such page
  CompletionStage<Response> answer(String method, String path, String query) {
    if (exporting == null) return null;
    if (path.equals(EXPORTERS)) {
      boolean isRead = method.equals("GET") || method.equals("HEAD");
      return completedStage(
          isRead ? list() : Endpoints.notAllowed(method, path, "GET or HEAD", "GET, HEAD"));
    }
    var action = actions.get(path);
    if (action == null)
      return path.startsWith(EXPORTERS + "/") ? completedStage(unknown(path)) : null;
    if (!method.equals("POST"))
      return completedStage(Endpoints.notAllowed(method, path, "POST", "POST"));
    return action
        .apply(query)
        .thenApply(
            problem ->
                problem.isEmpty()
                    ? Responses.empty(204)
                    : Responses.error(503, "Service Unavailable", path, problem));
  }

  private Response list() {
    return Responses.json(200, exporting.exporters().stream().map(ExporterPages::fields).toList());
  }

  private static Map<String, Object> fields(ExporterReport report) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("exporterId", report.id());
    fields.put("status", report.isEnabled() ? "ENABLED" : "DISABLED");
    if (!report.problem().isEmpty()) fields.put("problem", report.problem());
    return fields;
  }

  private Response unknown(String path) {
    var ids = exporting.exporters().stream().map(ExporterReport::id).toList();
    return Responses.error(
        404,
        "Not Found",
        path,
        "Expected %s/ID/enable or /disable with ID one of %s"
            .formatted(EXPORTERS, String.join(", ", ids)));
  }

  /// What is wrong with exporters, empty if nothing is known to be.
  String problems() {
    if (exporting == null) return "";
    return String.join(
        "; ",
        exporting.exporters().stream()
            .filter(report -> !report.problem().isEmpty())
            .map(report -> report.id() + ": " + report.problem())
            .toList());
  }

  /// Where there is something to be asked for.
  List<String> paths() {
    return exporting == null ? List.of() : List.of(EXPORTERS, PAUSE, RESUME);
  }
}
