package io.skep.cli.event;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Search;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.argument.TimeFilter;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Options that narrow timers down, alike for listing and for changing them.
final class TimerFilter {
  @Option(names = "--instance", paramLabel = "KEY", description = "Filter by process instance key")
  private @Nullable String instance;

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description = "Filter by type: ${COMPLETION-CANDIDATES}")
  private Timers.@Nullable Type type;

  @Option(
      names = "--element",
      paramLabel = "ID",
      description = "Filter by the element ID of the timer event")
  private @Nullable String element;

  @Option(names = "--tenant", paramLabel = "ID", description = "Filter by tenant ID")
  private @Nullable String tenant;

  @Option(
      names = "--due-from",
      paramLabel = "TIME",
      description = "Due at or after this time in UTC, such as 2026-03-01T09:00")
  private @Nullable String from;

  @Option(names = "--due-before", paramLabel = "TIME", description = "Due before this time")
  private @Nullable String before;

  /// The filter as the API has it.
  ///
  /// @param process `null` for all
  /// @throws Problem.Misuse if a value is empty or not understood
  ObjectNode read(@Nullable String process) {
    ObjectNode filter =
        new Search("timers")
            .where("processDefinitionId", filled("--process", process))
            .where("processInstanceKey", filled("--instance", instance))
            .where("type", type == null ? null : type.name())
            .where("elementId", filled("--element", element))
            .where("tenantId", filled("--tenant", tenant))
            .filter();
    if (from != null) filter.withObjectProperty("dueDate").put("$gte", time("--due-from", from));
    if (before != null)
      filter.withObjectProperty("dueDate").put("$lt", time("--due-before", before));
    return filter;
  }

  private static @Nullable String filled(String option, @Nullable String value) {
    return value == null ? null : InstanceFilter.filled(option, value);
  }

  static String time(String option, String text) {
    return Instant.ofEpochMilli(TimeFilter.time(option, text)).toString();
  }
}
