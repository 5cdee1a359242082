package io.skep.adapter.http;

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

  private final ClusterPages cluster;
  private final TestPages tests;
  private final ExporterPages exporters;
  private final BackupPages backups;

  @Inject
  Endpoints(
      StatusPages status,
      MetricsPage metrics,
      ClusterPages cluster,
      TestPages tests,
      ExporterPages exporters,
      BackupPages backups,
      HistoryMeters history) {
    this.cluster = cluster;
    this.tests = tests;
    this.exporters = exporters;
    this.backups = backups;
    at(
        () -> {
          history.refresh();
          return metrics.page();
        },
        "/metrics",
        "/actuator/prometheus");
    at(status::readiness, "/ready", "/actuator/health/readiness");
    at(status::startup, "/startup", "/actuator/health/startup");
    at(
        () -> status.health(exporters.problems(), backups.problem(), history.problems()),
        "/health",
        "/actuator/health/status",
        "/actuator/health");
    at(status::liveness, "/actuator/health/liveness");
    at(status::info, "/actuator/info");
    at(status::partitions, "/actuator/partitions");
    at(status::configuration, "/actuator/configprops");
    cluster.rebalance().ifPresent(action -> actions.put("/actuator/rebalance", action));
    List<String> paths = new ArrayList<>(pages.keySet());
    paths.add(ClusterPages.CLUSTER);
    paths.addAll(actions.keySet());
    paths.addAll(tests.paths());
    paths.addAll(exporters.paths());
    paths.addAll(backups.paths());
    at(() -> StatusPages.index(paths), "/", "/actuator");
  }

  private void at(Supplier<Response> page, String... paths) {
    for (String path : paths) pages.put(path, page);
  }

  /// @param body as it came
  CompletionStage<Response> answer(String method, String target, Sender sender, byte[] body) {
    CompletionStage<Response> later = tests.answer(method, path(target), sender, body);
    if (later == null) later = exporters.answer(method, path(target), query(target), sender);
    if (later == null) later = backups.answer(method, path(target), sender, body);
    if (later == null) later = cluster.answer(method, path(target), target, sender, body);
    return later == null ? CompletableFuture.completedStage(answer(method, target, sender)) : later;
  }

  /// @param method such as `GET`
  /// @param target as it came: a path, perhaps with a query, which is ignored
  /// @param sender says who asks
  Response answer(String method, String target, Sender sender) {
    String path = path(target);
    Supplier<Response> action = actions.get(path);
    if (action != null) {
      if (!method.equals("POST")) return notAllowed(method, path, "POST", "POST");
      String objection = sender.objection();
      return objection == null ? action.get() : Response.error(403, "Forbidden", path, objection);
    }
    Supplier<Response> page = pages.get(path);
    if (page == null) {
      return Response.error(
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
  ///
  /// @param target as it came
  static boolean isProbe(String target) {
    return PROBE.matcher(path(target)).matches();
  }

  static Response notAllowed(String method, String path, String expected, String allow) {
    return Response.error(
            405,
            "Method Not Allowed",
            path,
            "Expected %s, but it is %s".formatted(expected, method))
        .with("Allow", allow);
  }

  private static String query(String target) {
    return target.substring(target.indexOf('?') + 1);
  }

  private static String path(String target) {
    int end = target.indexOf('?');
    String path = end < 0 ? target : target.substring(0, end);
    return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }
}
