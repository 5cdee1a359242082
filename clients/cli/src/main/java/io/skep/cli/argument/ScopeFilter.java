package io.skep.cli.argument;

import io.skep.api.Search;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Options that select what belongs to process instances, such as jobs, tasks and incidents.
public final class ScopeFilter {
  @Option(
      names = "--process",
      paramLabel = "ID",
      description = "Filter by process ID; * matches any text")
  private @Nullable String process;

  @Option(names = "--instance", paramLabel = "KEY", description = "Filter by process instance key")
  private @Nullable String instance;

  @Option(names = "--element", paramLabel = "ID", description = "Filter by element ID")
  private @Nullable String element;

  @Option(names = "--tenant", paramLabel = "ID", description = "Filter by tenant ID")
  private @Nullable String tenant;

  /// Returns a search with the conditions of the options.
  ///
  /// @param entity as the API has it, such as `jobs`
  /// @throws io.skep.cli.output.Problem.Misuse if a value is empty
  public Search search(String entity) {
    return new Search(entity)
        .where("processDefinitionId", given("--process", process))
        .where("processInstanceKey", given("--instance", instance))
        .where("elementId", given("--element", element))
        .where("tenantId", given("--tenant", tenant));
  }

  /// Returns the value of a filter option, or `null` if the option is not given.
  ///
  /// @throws io.skep.cli.output.Problem.Misuse if the value is empty
  public static @Nullable String given(String option, @Nullable String value) {
    return value == null ? null : InstanceFilter.filled(option, value);
  }
}
