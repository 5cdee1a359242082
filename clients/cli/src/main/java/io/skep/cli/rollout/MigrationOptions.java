package io.skep.cli.rollout;

import io.skep.cli.batch.StuckJobs;
import io.skep.cli.instance.MigrationPlan;
import io.skep.cli.output.Problem;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/// The options that shape a [FollowUpMigration].
final class MigrationOptions {
  @Option(
      names = {"--map", "-m"},
      paramLabel = "SOURCE=TARGET",
      description =
          "With --and-migrate: map a source element to a target, in each version that has it. SOURCE= removes the mapping")
  private List<String> mapped = List.of();

  @Option(names = StuckJobs.OPTION, description = StuckJobs.OPTION_TEXT + "; with --and-migrate")
  private boolean recreatesJobs;

  /// To be called before anything is changed.
  ///
  /// @param migrates whether `--and-migrate` is given
  /// @throws Problem.Misuse if a mapping is malformed, or an option would have no effect
  void check(boolean migrates) {
    boolean maps = !mappings().isEmpty();
    if (!migrates && (maps || recreatesJobs))
      throw new Problem.Misuse(
          "Add --and-migrate, because %s is about the migration. Nothing was changed"
              .formatted(maps ? "--map" : StuckJobs.OPTION));
  }

  Map<String, String> mappings() {
    return MigrationPlan.parse(mapped);
  }

  boolean recreatesJobs() {
    return recreatesJobs;
  }
}
