package io.skep.adapter.http;

import io.skep.adapter.http.meter.ClockMeters;
import io.skep.adapter.http.meter.ErasureMeters;
import io.skep.adapter.http.meter.HistoryMeters;
import io.skep.adapter.http.meter.LateWorkMeters;
import io.skep.adapter.http.meter.NotificationMeters;
import io.skep.adapter.http.meter.SpanMeters;
import io.skep.http.DryRunParameter;
import io.skep.http.Response;
import io.skep.http.Target;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Which page lies at which path. The short paths are answered straight and not by a redirect,
/// because some probes do not follow one.
@Singleton
final class Endpoints {
  private static final Pattern PROBE =
      Pattern.compile("/(?:ready|startup|health|actuator/health(?:/[a-z]+)?)");

  private final Map<String, Supplier<Response>> pages = new LinkedHashMap<>();

  /// What is done by a POST.
  private final Map<String, Supplier<Response>> actions = new LinkedHashMap<>();

  private final Exposure exposure;
  private final ClusterPages cluster;
  private final TestPages tests;
  private final TimePages times;
  private final SafeModePage safeMode;
  private final ExporterPages exporters;
  private final BackupPages backups;

  @Inject
  Endpoints(
      StatusPages status,
      DiagnosticPages diagnostics,
      MetricsPage metrics,
      ClusterPages cluster,
      TestPages tests,
      ExporterPages exporters,
      BackupPages backups,
      HistoryMeters history,
      ErasureMeters erasures,
      SpanMeters spans,
      LateWorkMeters late,
      NotificationMeters notifications,
      TimePages times,
      SafeModePage safeMode,
      ClockMeters clock,
      MonitoringSettings settings) {
    this.exposure = settings.exposure();
    this.cluster = cluster;
    this.tests = tests;
    this.times = times;
    this.safeMode = safeMode;
    this.exporters = exporters;
    this.backups = backups;
    at(
        () -> {
          history.refresh();
          erasures.refresh();
          late.refresh();
          clock.refresh();
          return metrics.page();
        },
        "/metrics",
        "/actuator/prometheus");
    at(status::readiness, "/ready", "/actuator/health/readiness");
    at(status::startup, "/startup", "/actuator/health/startup");
    at(
        () ->
            status.health(
                exporters.problems(),
                backups.problem(),
                history.problems(),
                spans.problem(),
                notifications.problem()),
        "/health",
        "/actuator/health/status",
        "/actuator/health");
    at(status::liveness, "/actuator/health/liveness");
    at(status::serving, "/actuator/health/gateway");
    at(status::info, "/actuator/info");
    at(status::partitions, "/actuator/partitions");
    at(status::configuration, "/actuator/configprops");
    at(DiagnosticPages::threads, DiagnosticPages.THREADS);
    at(diagnostics::log, DiagnosticPages.LOG);
    cluster.rebalance().ifPresent(action -> actions.put("/actuator/rebalance", action));
    List<String> paths = new ArrayList<>(pages.keySet());
    paths.add(ClusterPages.CLUSTER);
    paths.addAll(actions.keySet());
    paths.addAll(times.paths());
    paths.addAll(safeMode.paths());
    paths.addAll(tests.paths());
    paths.addAll(exporters.paths());
    paths.addAll(backups.paths());
    paths.removeIf(path -> !isServed(path));
    at(() -> StatusPages.index(paths), "/", "/actuator");
  }

  private void at(Supplier<Response> page, String... paths) {
    for (String path : paths) pages.put(path, page);
  }

  /// @param body as it came
  CompletionStage<Response> answer(String method, Target target, byte[] body) {
    String path = path(target);
    if (!isServed(path)) {
      return CompletableFuture.completedStage(
          Responses.error(
              404,
              "Not Found",
              path,
              "Expected an endpoint that is exposed by management.endpoints.web.exposure.*, but this one is not"));
    }
    boolean isRead = method.equals("GET") || method.equals("HEAD");
    String problem = isRead ? null : ChangeQueries.problemOf(method, path, target);
    if (problem != null)
      return CompletableFuture.completedStage(Responses.error(400, "Bad Request", path, problem));
    boolean isDryRun = !isRead && DryRunParameter.isSet(target);
    CompletionStage<Response> later = tests.answer(method, path, isDryRun, body);
    if (later == null) later = times.answer(method, path, target.query(), body);
    if (later == null) later = safeMode.answer(method, path, target.query(), body);
    if (later == null) later = exporters.answer(method, path, target.query());
    if (later == null) later = backups.answer(method, path, body);
    if (later == null) later = cluster.answer(method, path, path + "?" + target.query(), body);
    return later == null ? CompletableFuture.completedStage(answer(method, path)) : later;
  }

  private boolean isServed(String path) {
    return exposure.has(path) || PROBE.matcher(path).matches();
  }

  private Response answer(String method, String path) {
    Supplier<Response> action = actions.get(path);
    if (action != null) {
      if (!method.equals("POST")) return notAllowed(method, path, "POST", "POST");
      return action.get();
    }
    Supplier<Response> page = pages.get(path);
    if (page == null) {
      return Responses.error(
          404,
          "Not Found",
          path,
          "Expected one of %s".formatted(String.join(", ", pages.keySet())));
    }
    if (!method.equals("GET") && !method.equals("HEAD")) {
      return notAllowed(method, path, "GET or HEAD", "GET, HEAD");
    }
    return page.get();
  }

  /// Whether it is a page that those ask for who start and watch the process, without credentials.
  static boolean isProbe(Target target) {
    return PROBE.matcher(path(target)).matches();
  }

  /// Whether reading the page needs an administrator, whatever is configured for other pages.
  static boolean isDiagnostic(Target target) {
    return DiagnosticPages.PATHS.contains(path(target));
  }

  /// What a request would do, whether or not there is such a page.
  static Operation operationOf(String method, Target target) {
    String path = path(target);
    boolean isRead = method.equals("GET") || method.equals("HEAD");
    if (BackupPages.has(path)) {
      if (isRead) return Operation.READ_BACKUPS;
      return method.equals("POST") ? Operation.CREATE_BACKUP : Operation.DELETE_BACKUP;
    }
    if (isRead) return Operation.READ_CLUSTER;
    return ExporterPages.isPauseOrResume(path)
        ? Operation.PAUSE_EXPORTING
        : Operation.UPDATE_CLUSTER;
  }

  static Response notAllowed(String method, String path, String expected, String allow) {
    return Responses.error(
            405,
            "Method Not Allowed",
            path,
            "Expected %s, but it is %s".formatted(expected, method))
        .with("Allow", allow);
  }

  private static String path(Target target) {
    String path = target.path().isEmpty() ? "/" : target.path();
    return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }
}
