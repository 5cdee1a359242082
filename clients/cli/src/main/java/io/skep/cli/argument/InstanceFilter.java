package io.skep.cli.argument;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.cli.output.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// Options that select process instances, the same for listing them and for changing them.
public final class InstanceFilter {
  enum State {
    ACTIVE,
    RUNNING,
    COMPLETED,
    TERMINATED,
    CANCELED,
    SUSPENDED,
    ALL;

    /// The console shows two states under other names than the API has for them.
    String apiName() {
      return switch (this) {
        case RUNNING -> "ACTIVE";
        case CANCELED -> "TERMINATED";
        default -> name();
      };
    }
  }

  /// The library would read an empty value, as from an unset shell variable, as false.
  static final class NotEmpty implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> parsing) {
      if ("=".equals(parsing.get("separator")) && words.peek().isBlank())
        throw new ParameterException(command.commandLine(), "Add true or false after --incidents=");
      return false;
    }
  }

  @Option(
      names = "--process",
      paramLabel = "ID",
      description = "Filter by process ID; * matches any text")
  private @Nullable String process;

  @Option(names = "--version", paramLabel = "N", description = "Filter by process version")
  private @Nullable Long version;

  @Option(names = "--tenant", paramLabel = "ID", description = "Filter by tenant ID")
  private @Nullable String tenant;

  @Option(
      names = "--state",
      paramLabel = "STATE",
      description =
          "Filter by state: ACTIVE (or RUNNING), COMPLETED, TERMINATED (or CANCELED), SUSPENDED or ALL")
  private @Nullable State state;

  @Option(
      names = "--incidents",
      preprocessor = NotEmpty.class,
      description = "Select instances with incidents; --incidents=false selects those without")
  private @Nullable Boolean incidents;

  @Option(
      names = "--error",
      paramLabel = "TEXT",
      description = "Filter by text in an incident's error message, in any case")
  private @Nullable String error;

  @Option(
      names = "--element",
      paramLabel = "ID",
      description = "Filter by the ID of an active element")
  private @Nullable String element;

  @Option(
      names = {"--business-id", "-b"},
      paramLabel = "ID",
      description = "Filter by business ID; * matches any text, ? one character")
  private @Nullable String businessId;

  @Option(
      names = "--tag",
      paramLabel = "TAG",
      description = "Filter by tag; if repeated, all tags must match")
  private List<String> tags = List.of();

  @Option(names = "--trace", paramLabel = "ID", description = "Filter by trace ID")
  private @Nullable String trace;

  @Mixin private VariableFilter variables;

  @Option(
      names = "--started-after",
      paramLabel = "TIME",
      description =
          "Started at or after this time: 2026-01-31, 2026-01-31T12:00 (UTC), or an age such as 30m, 2h, 7d")
  private @Nullable String startedAfter;

  @Option(
      names = "--started-before",
      paramLabel = "TIME",
      description = "Started before this time or age")
  private @Nullable String startedBefore;

  @Option(
      names = "--ended-after",
      paramLabel = "TIME",
      description = "Ended at or after this time or age")
  private @Nullable String endedAfter;

  @Option(
      names = "--ended-before",
      paramLabel = "TIME",
      description = "Ended before this time or age")
  private @Nullable String endedBefore;

  /// The filter of the API; empty if nothing was said.
  ///
  /// @throws Problem.Misuse if a value is not understood, or is empty as that of a shell's variable
  ///   which is not set
  public ObjectNode read() {
    ObjectNode filter = Json.object();
    if (process != null) match(filter, "processDefinitionId", filled("--process", process));
    if (tenant != null) filter.put("tenantId", filled("--tenant", tenant));
    if (version != null) filter.put("processDefinitionVersion", version);
    if (state != null && state != State.ALL) filter.put("state", state.apiName());
    if (incidents != null) filter.put("hasIncident", incidents);
    if (error != null) filter.set("errorMessage", containing("--error", error));
    if (element != null)
      filter.put("elementId", filled("--element", element)).put("elementInstanceState", "ACTIVE");
    if (businessId != null) match(filter, "businessId", filled("--business-id", businessId));
    for (String tag : tags) filter.withArrayProperty("tags").add(filled("--tag", tag));
    if (trace != null) filter.put("traceId", filled("--trace", trace));
    if (!variables.isEmpty()) filter.set("variables", variables.read());
    bound(filter, "startDate", "$gte", "--started-after", startedAfter);
    bound(filter, "startDate", "$lt", "--started-before", startedBefore);
    bound(filter, "endDate", "$gte", "--ended-after", endedAfter);
    bound(filter, "endDate", "$lt", "--ended-before", endedBefore);
    return filter;
  }

  /// Whether `--state` was given, `ALL` too.
  public boolean hasState() {
    return state != null;
  }

  public @Nullable String process() {
    return process;
  }

  public @Nullable Long version() {
    return version;
  }

  public @Nullable String tenant() {
    return tenant;
  }

  /// Returns the process of a command that takes it as a parameter or as `--process`.
  ///
  /// @throws Problem.Misuse if both are given
  public static @Nullable String processOf(@Nullable String parameter, @Nullable String option) {
    if (parameter != null && option != null)
      throw new Problem.Misuse("Use either PROCESS or --process, not both");
    return parameter == null ? option : parameter;
  }

  /// Returns the condition that a field contains a text, in any case.
  ///
  /// @throws Problem.Misuse if the text is empty
  public static ObjectNode containing(String option, String text) {
    return Json.object().put("$containsIgnoreCase", filled(option, text));
  }

  public static String filled(String option, String value) {
    if (!value.isBlank()) return value;
    throw new Problem.Misuse("Add a value for %s, which is empty".formatted(option));
  }

  private static void match(ObjectNode filter, String field, String pattern) {
    if (pattern.contains("*") || pattern.contains("?"))
      filter.putObject(field).put("$like", pattern.replace("\\", "\\\\"));
    else filter.put(field, pattern);
  }

  private static void bound(
      ObjectNode filter, String field, String operator, String option, @Nullable String time) {
    if (time == null) return;
    Instant at = TimeArguments.past(option, time, Instant.now());
    filter
        .withObjectProperty(field)
        .put(operator, Instant.ofEpochMilli(at.toEpochMilli()).toString());
  }
}
