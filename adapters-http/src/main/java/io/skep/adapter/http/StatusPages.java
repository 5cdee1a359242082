package io.skep.adapter.http;

import io.skep.adapter.http.MonitoringSettings.Property;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.http.Response;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.NodeStatus.Check;
import io.skep.port.in.NodeStatus.PartitionReport;
import io.skep.port.in.NodeStatus.Report;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How the process is, in the form that Zeebe's management endpoints have.
@Singleton
final class StatusPages {
  private final NodeStatus status;
  private final MonitoringSettings settings;

  @Inject
  StatusPages(NodeStatus status, MonitoringSettings settings) {
    this.status = status;
    this.settings = settings;
  }

  Response startup() {
    return page(status.startup());
  }

  Response readiness() {
    return page(status.readiness());
  }

  /// @param exporters what is wrong with them. It is told, and does not make the process ill: no
  ///   restart would help, and some do that to whoever is
  /// @param backups likewise, as are `history`, `tracing` and `notifications`
  Response health(
      String exporters, String backups, String history, String tracing, String notifications) {
    var checks = new ArrayList<>(status.health().checks());
    if (!exporters.isEmpty()) checks.add(new Check("exporters", true, exporters));
    if (!backups.isEmpty()) checks.add(new Check("backups", true, backups));
    if (!tracing.isEmpty()) checks.add(new Check("tracing", true, tracing));
    if (!notifications.isEmpty()) checks.add(new Check("notifications", true, notifications));
    List<HistoryStatus> histories = HistoryReports.of(status);
    String problems =
        Stream.concat(histories.stream().flatMap(HistoryReports::problems), Stream.of(history))
            .filter(problem -> !problem.isEmpty())
            .collect(Collectors.joining("; "));
    // Whoever restarts one broker after the other waits until this one could answer searches.
    boolean answers = histories.stream().noneMatch(each -> each.state().isUnavailable());
    if (!problems.isEmpty()) checks.add(new Check("history", answers, problems));
    return page(new Report(checks));
  }

  Response serving() {
    return page(status.serving());
  }

  Response liveness() {
    return page(status.liveness());
  }

  /// 200 if all is up and 503 if not: probes look at nothing else.
  private static Response page(Report report) {
    var components = new LinkedHashMap<String, Object>();
    for (Check check : report.checks()) {
      components.put(
          check.name(),
          check.isUp()
              ? check.detail().isEmpty()
                  ? Map.of("status", "UP")
                  : fields("status", "UP", "details", Map.of("problem", check.detail()))
              : fields("status", "DOWN", "details", Map.of("missing", check.detail())));
    }
    var missing =
        report.checks().stream()
            .filter(check -> !check.isUp())
            .map(check -> check.name() + ": " + check.detail())
            .toList();
    return report.isUp()
        ? Responses.json(200, fields("status", "UP", "components", components))
        : Responses.json(
            503, fields("status", "DOWN", "missing", missing, "components", components));
  }

  Response info() {
    Map<String, Object> info =
        fields("build", fields("group", "io.skep", "name", "Skep", "version", settings.version()));
    status.nodeId().ifPresent(nodeId -> info.put("nodeId", nodeId));
    return Responses.json(200, info);
  }

  Response partitions() {
    var partitions = new LinkedHashMap<String, Object>();
    for (PartitionReport report : status.partitions()) {
      Map<String, Object> fields =
          fields(
              "role", report.role(),
              "term", report.term(),
              "processedPosition", report.processedPosition(),
              "committedIndex", report.committedIndex(),
              "appliedIndex", report.appliedIndex(),
              "snapshotIndex", report.snapshotIndex(),
              "stateBytes", status.stateBytes(report.partitionId()),
              "health", report.healthy() ? "HEALTHY" : "UNHEALTHY");
      if (report.history() != null) fields.put("history", HistoryReports.fields(report.history()));
      partitions.put(Integer.toString(report.partitionId()), fields);
    }
    return Responses.json(200, partitions);
  }

  Response configuration() {
    var properties = new LinkedHashMap<String, Object>();
    for (Property property : settings.properties()) {
      properties.put(
          property.key(), fields("value", property.value(), "source", property.source()));
    }
    return Responses.json(200, Map.of("properties", properties));
  }

  static Response index(List<String> paths) {
    return Responses.json(200, Map.of("paths", paths));
  }

  /// Fields in the given order: names and values take turns.
  private static Map<String, Object> fields(Object... namesAndValues) {
    var fields = new LinkedHashMap<String, Object>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return fields;
  }
}
