package io.skep.cli.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.OutdatedJobs;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;

/// The jobs that a migration would keep, although the target defines another type for them and no
/// worker requests theirs.
public final class StuckJobs {
  public static final String OPTION = "--recreate-jobs";
  public static final String OPTION_TEXT =
      "Replace open jobs whose type has no worker, if the target defines another type for them";

  private final List<OutdatedJobs> groups;

  /// @param outdated from one or more dry runs
  public StuckJobs(List<OutdatedJobs> outdated) {
    groups = outdated.stream().filter(each -> !each.hasWorker()).toList();
  }

  /// Prints all outdated jobs of a dry run, also those that have a worker.
  static void print(List<OutdatedJobs> outdated, Output output) {
    for (OutdatedJobs each : outdated)
      output.say(
          "%s would keep the type '%s', which has %s. %s",
          Operation.counted(each.count(), "job"),
          Table.printable(each.jobType()),
          each.hasWorker() ? "a worker" : "no worker",
          each.hasTargetJobType()
              ? "The target has the type '%s'.".formatted(Table.printable(each.targetJobType()))
              : "The target does not have that listener.");
    if (new StuckJobs(outdated).exist())
      output.say("To recreate those without a worker, add %s.", OPTION);
  }

  public boolean exist() {
    return !groups.isEmpty();
  }

  /// Has a migration plan recreate them.
  public void recreateIn(ObjectNode plan) {
    if (exist()) types().forEach(plan.putArray("recreateJobTypes")::add);
  }

  private List<String> types() {
    return groups.stream().map(OutdatedJobs::jobType).distinct().toList();
  }

  /// Such as `119 jobs of the type 'charge', which has no worker`.
  public String describe() {
    List<String> types = types();
    return "%s of the %s '%s', which %s no worker"
        .formatted(
            Operation.counted(groups.stream().mapToLong(OutdatedJobs::count).sum(), "job"),
            types.size() == 1 ? "type" : "types",
            Table.printable(String.join("', '", types)),
            types.size() == 1 ? "has" : "have");
  }
}
