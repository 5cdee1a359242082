package io.skep.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.output.Problem;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options for the share, the condition and the guard of a rollout.
final class RolloutTerms {
  @Option(
      names = "--percent",
      paramLabel = "PERCENT",
      converter = Percent.class,
      description =
          "Share of the new instances that meet the condition, from 0 to 100 (default for a new rollout with a condition: 100)")
  private @Nullable BigDecimal percent;

  @Option(
      names = "--condition",
      paramLabel = "FEEL",
      description =
          "Select only instances for which this is true. It can read the start variables, cluster variables and camunda.processInstance.businessId")
  private @Nullable String condition;

  @Option(names = "--no-condition", description = "Remove the condition; needs --percent")
  private boolean removesCondition;

  @Option(
      names = "--guard",
      paramLabel = "PERCENT",
      converter = Percent.class,
      description =
          "Set or replace the guard: roll back when this share of the version's instances fails or stalls, beyond the default version's share")
  private @Nullable BigDecimal guard;

  @Option(
      names = "--min-instances",
      paramLabel = "N",
      description = "With --guard: the number of instances from which it applies (default: 20)")
  private @Nullable Integer minInstances;

  @Option(names = "--no-guard", description = "Remove the guard")
  private boolean removesGuard;

  /// A new request body with the terms that the options name.
  ///
  /// @throws Problem.Misuse if they name none, or contradict each other
  ObjectNode request() {
    if (condition != null && removesCondition)
      throw new Problem.Misuse("Use either --condition or --no-condition, not both");
    if (guard != null && removesGuard)
      throw new Problem.Misuse("Use either --guard or --no-guard, not both");
    if (minInstances != null && guard == null)
      throw new Problem.Misuse("Add --guard PERCENT to use --min-instances");
    if (removesCondition && percent == null)
      throw new Problem.Misuse(
          "Add --percent, because without the condition the share applies to all new instances");
    ObjectNode body = Json.object();
    if (percent != null) body.put("percent", percent);
    if (condition != null) body.put("condition", InstanceFilter.filled("--condition", condition));
    if (removesCondition) body.putNull("condition");
    if (guard != null) {
      ObjectNode limit = body.putObject("guard").put("maxIncidentPercent", guard);
      if (minInstances != null) limit.put("minInstances", minInstances);
    }
    if (removesGuard) body.putNull("guard");
    if (body.isEmpty())
      throw new Problem.Misuse(
          "Add one of --percent, --condition, --no-condition, --guard, --no-guard");
    return body;
  }
}
