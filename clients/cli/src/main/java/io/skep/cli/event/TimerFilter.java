package io.skep.cli.event;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Search;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.argument.ScopeFilter;
import io.skep.cli.argument.TimeArguments;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Options that narrow timers down, alike for listing and for changing them.
final class TimerFilter {
  @Option(
      names = "--process",
      paramLabel = "ID",
      description = "Filter by process ID; * matches any text")
  private @Nullable String process;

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
      description = "Due at or after this time in UTC, such as 2026-03-01T09:00, or 2h from now")
  private @Nullable String from;

  @Option(names = "--due-before", paramLabel = "TIME", description = "Due before this time")
  private @Nullable String before;

  /// The filter as the API has it.
  ///
  /// @param named the process that a parameter names, or `null`
  /// @throws Problem.Misuse if a value is empty or not understood
  ObjectNode read(@Nullable String named) {
    ObjectNode filter =
        new Search("timers")
            .where(
                "processDefinitionId",
                ScopeFilter.given("--process", InstanceFilter.processOf(named, process)))
            .where("processInstanceKey", ScopeFilter.given("--instance", instance))
            .where("type", type == null ? null : type.name())
            .where("elementId", ScopeFilter.given("--element", element))
            .where("tenantId", ScopeFilter.given("--tenant", tenant))
            .filter();
    if (from != null) filter.withObjectProperty("dueDate").put("$gte", time("--due-from", from));
    if (before != null)
      filter.withObjectProperty("dueDate").put("$lt", time("--due-before", before));
    return filter;
  }

  static String time(String option, String text) {
    return TimeArguments.future(option, text, Instant.now())
        .truncatedTo(ChronoUnit.MILLIS)
        .toString();
  }
}
