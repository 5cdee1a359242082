package io.skep.adapter.http;

import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.search.HistoryGap;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.NodeStatus.PartitionReport;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Reports the state of the histories of this broker's replicas, for monitoring pages.
public final class HistoryReports {
  private HistoryReports() {}

  /// Of the replicas that are open.
  public static List<HistoryStatus> of(NodeStatus status) {
    return status.partitions().stream()
        .map(PartitionReport::history)
        .filter(Objects::nonNull)
        .toList();
  }

  /// A sentence for what is in the way, and one for each gap.
  static Stream<String> problems(HistoryStatus status) {
    Stream<String> problem =
        status.problem().isEmpty()
            ? Stream.empty()
            : Stream.of(
                "the history of partition %d is %s: %s"
                    .formatted(status.partitionId(), status.state(), status.problem()));
    return Stream.concat(
        problem,
        status.gaps().stream()
            .map(
                gap ->
                    "the history of partition %d has a gap from %s to %s"
                        .formatted(
                            status.partitionId(),
                            Objects.requireNonNullElse(time(gap.fromMs()), "the beginning"),
                            time(gap.toMs()))));
  }

  static Map<String, Object> fields(HistoryStatus status) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("state", status.state().name());
    fields.put("position", status.position());
    fields.put("gaps", status.gaps().stream().map(HistoryReports::fields).toList());
    if (!status.problem().isEmpty()) fields.put("problem", status.problem());
    return fields;
  }

  private static Map<String, Object> fields(HistoryGap gap) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("afterPosition", gap.after());
    fields.put("upToPosition", gap.upTo());
    if (gap.fromMs() > 0) fields.put("from", time(gap.fromMs()));
    if (gap.toMs() > 0) fields.put("to", time(gap.toMs()));
    return fields;
  }

  /// `null` if it is not known.
  private static String time(long epochMs) {
    return epochMs == 0 ? null : Instant.ofEpochMilli(epochMs).toString();
  }
}
