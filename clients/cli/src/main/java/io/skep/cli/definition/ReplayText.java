package io.skep.cli.definition;

import static io.skep.cli.definition.ReplayReport.instances;

import io.skep.api.model.ReplayChange;
import io.skep.api.model.ReplayExample;
import io.skep.api.model.ReplayInput;
import io.skep.api.model.ReplayUnusedModel;
import io.skep.cli.definition.ReplayReport.Outcome;
import io.skep.cli.definition.ReplayReport.Reached;
import io.skep.cli.definition.ReplayReport.Sum;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// Prints the result of a replay.
final class ReplayText {
  private static final int PRINTED_EXAMPLES = 3;

  /// The obstacles of groups that need no section of their own.
  private static final Set<String> UNREMARKABLE = Set.of("", "UNUSED_FILE");

  private ReplayText() {}

  static void print(ReplayReport report, Output output) {
    if (report.total() == 0) output.say("No ended instance of '%s' matches", report.processId());
    else {
      printOutcomes(report, output);
      List<Sum> differences = report.differences();
      differences.forEach(sum -> print(sum, output));
      for (Sum sum : report.groups())
        if (sum.outcome() == Outcome.SAME
            ? !UNREMARKABLE.contains(sum.first.obstacle())
            : sum.outcome() == Outcome.NOT_REPLAYABLE || differences.isEmpty()) print(sum, output);
      printUnrecordedInputs(report, output);
      printChanges(report, output);
    }
    if (!report.unusedModels().isEmpty()) output.say("");
    for (ReplayUnusedModel model : report.unusedModels()) output.say("%s", describe(model));
  }

  private static void printOutcomes(ReplayReport report, Output output) {
    output.say(
        "%s of '%s'%s",
        instances(report.total()),
        report.processId(),
        report.hasMore() ? ", the latest ones; raise --limit for more" : "");
    if (report.unmatched() > 0) output.say("%s", report.describeUnmatched());
    output.say("");
    var table = new Table("OUTCOME", "INSTANCES");
    for (Outcome outcome : Outcome.values())
      if (report.countOf(outcome) > 0) table.row(outcome.title, report.countOf(outcome));
    output.table(table);
  }

  private static void print(Sum sum, Output output) {
    output.say("");
    output.say("%s: %s", sum.outcome().title, instances(sum.count));
    output.say("  %s", Table.whole(sum.first.description()));
    if (sum.first.hasId())
      output.say(
          "  ID: %s%s", Table.whole(sum.first.id()), sum.first.isAccepted() ? " (accepted)" : "");
    List<ReplayExample> examples = sum.examples.stream().limit(PRINTED_EXAMPLES).toList();
    if (examples.stream().noneMatch(ReplayExample::hasDetail)) {
      output.say(
          "  %s",
          examples.stream()
              .map(ReplayExample::processInstanceKey)
              .collect(Collectors.joining(" ")));
      return;
    }
    for (ReplayExample example : examples)
      output.say("  %s  %s", example.processInstanceKey(), Table.whole(example.detail()));
  }

  private static void printUnrecordedInputs(ReplayReport report, Output output) {
    if (report.unrecordedInputs().isEmpty()) return;
    var table = new Table("UNRECORDED INPUT", "ID", "NAME", "INSTANCES", "ANSWER");
    boolean needsWorker = false;
    for (ReplayReport.Needed each : report.unrecordedInputs()) {
      ReplayInput input = each.input();
      String kind = input.kind();
      String source = input.source();
      needsWorker |= source.equals("NONE") && !Set.of("MESSAGE", "SIGNAL").contains(kind);
      table.wholeRow(
          kind.toLowerCase(Locale.ROOT).replace('_', ' '),
          input.processDefinitionId() + "/" + input.elementId(),
          Table.printable(input.name()),
          each.count(),
          switch (source) {
            case "NONE" -> "none";
            case "ASSUMED" -> "assumed, without variables";
            default -> "from the scenario";
          });
    }
    output.say("");
    output.table(table);
    if (!needsWorker) return;
    output.say("");
    output.say(
        "To test what follows an unanswered task, add a worker for it with --scenario FILE.");
  }

  private static void printChanges(ReplayReport report, Output output) {
    if (report.changes().isEmpty()) return;
    var table = new Table("CHANGE", "ID", "NAME", "INSTANCES");
    for (Reached each : report.changes()) {
      ReplayChange change = each.change();
      table.wholeRow(
          (change.kind() + " " + change.type()).toLowerCase(Locale.ROOT),
          change.id().equals(change.modelId()) ? change.id() : change.modelId() + "/" + change.id(),
          Table.printable(change.name()),
          each.count() == 0 ? "not tested" : each.count());
    }
    output.say("");
    output.table(table);
    long untested = report.changes().stream().filter(each -> each.count() == 0).count();
    if (untested == 0) return;
    output.say("");
    output.say(
        "Not tested: no instance reached %d of %d changes.", untested, report.changes().size());
  }

  static String describe(ReplayUnusedModel model) {
    String advice =
        model.isAccepted()
            ? "It is accepted as new."
            : model.hasSimilarId()
                ? "Did you mean '%s'? If it is new, add --accept %s/new."
                    .formatted(model.similarId(), model.id())
                : "Check the ID.";
    return Table.whole(
        "Not tested: '%s' in %s. Nothing with the same ID is deployed, and no instance uses it. %s"
            .formatted(model.id(), model.fileName(), advice));
  }
}
