package io.skep.cli.statistics;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.Throughput;
import io.skep.api.model.ThroughputBucket;
import io.skep.api.model.ThroughputGroup;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The figures of a period for every value of a variable.
final class Groups {
  static final List<String> CSV_COLUMNS =
      List.of(
          "kind",
          "value",
          "started",
          "completed",
          "canceled",
          "incidents",
          "medianMs",
          "p95Ms",
          "maxMs",
          "onTime",
          "withTargetTime",
          "isIncomplete");

  private Groups() {}

  /// Reads all pages into one answer, whose groups have one bucket each. The values with the most
  /// completed instances come first.
  ///
  /// @param request has the filter, and a `bucketMs` that covers the period
  static Throughput read(Server server, ObjectNode request, String name) {
    var groups = new ArrayList<ThroughputGroup>();
    Throughput page;
    String after = "";
    do {
      request.put("groupBy", name).put("groupsAfter", after);
      page = new Throughput(server.post("/process-definitions/statistics/throughput", request));
      groups.addAll(page.groups());
      after = page.nextGroupsAfter();
    } while (page.hasNextGroupsAfter());
    groups.sort(Comparator.comparingLong(each -> each.hasValue() ? -counts(each).completed() : 1));
    return new Throughput(((ObjectNode) page.json()).set("groups", Json.array(groups)));
  }

  private static ThroughputBucket counts(ThroughputGroup group) {
    return group.buckets().getFirst();
  }

  static List<List<Object>> rows(Throughput answer) {
    return answer.groups().stream().map(group -> cells(group, answer.isIncomplete())).toList();
  }

  private static List<Object> cells(ThroughputGroup group, boolean isIncomplete) {
    ThroughputBucket counts = counts(group);
    return List.of(
        group.kind(),
        group.hasValue() ? VariableCells.of(group.value(), List.of()) : "",
        counts.started(),
        counts.completed(),
        counts.canceled(),
        counts.incidents(),
        group.hasMedianMs() ? group.medianMs() : "",
        group.hasP95Ms() ? group.p95Ms() : "",
        group.hasMaxMs() ? group.maxMs() : "",
        group.hasOnTime() ? group.onTime().count() : "",
        group.hasOnTime() ? group.onTime().total() : "",
        isIncomplete);
  }

  static Table table(List<ThroughputGroup> groups) {
    var table =
        new Table("VALUE", "STARTED", "COMPLETED", "CANCELED", "INCIDENTS", "MEDIAN", "P95", "MAX");
    for (var group : groups) {
      ThroughputBucket counts = counts(group);
      String rest = group.kind().equals("MISSING") ? "not set" : "other values";
      table.row(
          group.hasValue() ? group.value() : rest,
          counts.started(),
          counts.completed(),
          counts.canceled(),
          counts.incidents(),
          group.hasMedianMs() ? TimeSpans.text(group.medianMs()) : "",
          group.hasP95Ms() ? TimeSpans.text(group.p95Ms()) : "",
          group.hasMaxMs() ? TimeSpans.text(group.maxMs()) : "");
    }
    OnTimeColumn.addTo(table, groups.stream().map(ThroughputGroup::onTime));
    return table;
  }
}
