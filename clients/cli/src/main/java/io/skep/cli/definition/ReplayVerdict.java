package io.skep.cli.definition;

import static io.skep.cli.definition.ReplayReport.instances;

import io.skep.cli.definition.ReplayReport.Outcome;
import io.skep.cli.definition.ReplayReport.Sum;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.Set;

/// Decides whether a replay passes in a pipeline.
final class ReplayVerdict {
  private static final int NAMED_DIFFERENCES = 5;

  /// The obstacles of instances that did not follow one model, so that no change can be judged by
  /// them.
  private static final Set<String> OUTSIDE_MODEL =
      Set.of("MODIFIED", "MIGRATED", "IMPORTED", "NO_START_EVENT");

  private ReplayVerdict() {}

  /// @throws Problem if a difference is not accepted, or an instance should have been compared and
  ///   was not
  static void requireNoDifference(ReplayReport report) {
    long compared = report.total() - report.countOf(Outcome.NOT_REPLAYABLE);
    requireAccepted(report.differences(), compared - report.countOf(Outcome.SAME));
    if (compared == 0) throw new Problem("No instance could be replayed, so nothing was compared");
    if (countOf(report, Set.of("CHANGE_NOT_REACHED")) == compared)
      throw new Problem(
          "The change was not tested: no instance uses a process, decision or form of the files");
    if (report.unmatched() > 0)
      throw new Problem("Not all instances were compared: " + report.describeUnmatched());
    long unknown = report.countOf(Outcome.NOT_REPLAYABLE) - countOf(report, OUTSIDE_MODEL);
    if (unknown > 0)
      throw new Problem(
          "%s could not be replayed. Select others with --since, --version or --instance"
              .formatted(instances(unknown)));
  }

  private static long countOf(ReplayReport report, Set<String> obstacles) {
    return report.groups().stream()
        .filter(sum -> obstacles.contains(sum.first.obstacle()))
        .mapToLong(sum -> sum.count)
        .sum();
  }

  private static void requireAccepted(List<Sum> differences, long differentInstances) {
    if (differences.isEmpty() && differentInstances > 0)
      throw new Problem("Found a difference in " + instances(differentInstances));
    List<String> ids =
        differences.stream()
            .filter(sum -> !sum.first.isAccepted())
            .map(sum -> Table.whole(sum.first.id()))
            .toList();
    if (ids.isEmpty()) return;
    int more = ids.size() - NAMED_DIFFERENCES;
    throw new Problem(
        "Found a difference in %s. Not accepted: %s%s. If one is intended, add --accept ID"
            .formatted(
                instances(differentInstances),
                String.join(", ", ids.stream().limit(NAMED_DIFFERENCES).toList()),
                more > 0 ? " and %d more".formatted(more) : ""));
  }

  /// A model that replaces nothing is either new, or has a mistyped ID.
  ///
  /// @param strictFiles the names of the files that must have no new model
  /// @throws Problem for one that is not accepted, and that looks mistyped or is in such a file
  static void requireUse(ReplayReport report, List<String> strictFiles) {
    List<String> untested =
        report.unusedModels().stream()
            .filter(model -> !model.isAccepted())
            .filter(model -> model.hasSimilarId() || strictFiles.contains(model.fileName()))
            .map(ReplayText::describe)
            .toList();
    if (!untested.isEmpty()) throw new Problem(String.join(" ", untested));
  }
}
