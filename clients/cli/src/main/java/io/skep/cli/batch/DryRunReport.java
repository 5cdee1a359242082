package io.skep.cli.batch;

import io.skep.api.model.BatchDryRun;
import io.skep.api.model.BatchRefusal;
import io.skep.api.model.ChangeMatch;
import io.skep.api.model.ChangePreview;
import io.skep.api.model.DryRun;
import io.skep.api.model.Effect;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints the result of a dry run as text.
public final class DryRunReport {
  private static final int NAMED_INSTANCES = 3;

  private DryRunReport() {}

  static void ofInstance(DryRun answer, Output output) {
    var table = new Table("WHAT", "WOULD BE", "AT", "DETAILS");
    for (var effect : answer.effects())
      table.row(
          Output.words(effect.subject()),
          Output.words(effect.action()),
          place(effect),
          details(effect));
    if (!table.isEmpty()) output.table(table);
    if (answer.omittedEffects() > 0) output.say("and %s more", answer.omittedEffects());
    for (var effect : answer.effects())
      if (effect.hasErrorMessage() && effect.action().equals("CREATED"))
        output.say(
            "Incident at %s: %s",
            Table.printable(place(effect)), Table.whole(effect.errorMessage()));
    StuckJobs.print(answer.outdatedJobs(), output);
    if (answer.hasMoreSteps()) output.say("Further steps would follow but were not simulated.");
    output.say(
        "Instance %s would be %s. Nothing was changed.",
        answer.processInstanceKey(), Output.words(answer.resultingState()));
  }

  /// Prints what a filter selects.
  ///
  /// @param items their name, such as "timers"
  public static void ofSelection(ChangePreview answer, String items, Output output) {
    if (answer.selectedCount() == 0) output.none("The filter matches no " + items);
    if (output.tookJson(answer) || answer.selectedCount() == 0) return;
    ofMatches(answer.matches(), answer.selectedCount(), output);
    IncidentReport.print(answer.incidents(), output);
    output.say("Selected: %,d. Nothing was changed.", answer.selectedCount());
  }

  /// Prints the selected items, and why each matches.
  ///
  /// @param total how many are selected, including those that the server does not list
  public static void ofMatches(List<ChangeMatch> matches, long total, Output output) {
    var table = new Table("KEY", "PROCESS", "TYPE", "MATCHED BY");
    for (ChangeMatch each : matches)
      table.wholeRow(
          each.key(),
          each.processDefinitionId(),
          Output.words(each.type()),
          String.join(", ", each.reasons()));
    if (!table.isEmpty()) output.table(table);
    if (total > matches.size()) output.say("and %,d more", total - matches.size());
  }

  static void ofBatch(BatchDryRun answer, Output output) {
    ofMatches(answer.matches(), answer.selectedCount(), output);
    ofEffects(answer, output);
    output.say("Nothing was changed.");
  }

  /// Prints the effects and rejections of a batch, without its instances.
  public static void ofEffects(BatchDryRun answer, Output output) {
    output.say(
        "Of %s instances, %s would be changed. Of these, %s would complete, %s would terminate and %s would get an incident.",
        answer.selectedCount(),
        answer.acceptedCount(),
        answer.completedCount(),
        answer.terminatedCount(),
        answer.withNewIncidentsCount());
    var table = new Table("WHAT", "WOULD BE", "COUNT");
    for (var effect : answer.effects())
      table.row(Output.words(effect.subject()), Output.words(effect.action()), effect.count());
    if (!table.isEmpty()) output.table(table);
    StuckJobs.print(answer.outdatedJobs(), output);
    if (answer.incompleteCount() > 0)
      output.say(
          "In %s of them, further steps would follow but were not simulated.",
          answer.incompleteCount());
    for (var refusal : answer.refusals())
      output.say(
          "%s rejected, such as %s: %s",
          refusal.count(), some(refusal), Table.whole(refusal.message()));
    if (answer.refusals().stream().anyMatch(refusal -> MappingHint.appliesTo(refusal.message())))
      output.warn(MappingHint.TEXT);
  }

  private static String some(BatchRefusal refusal) {
    return String.join(
        ", ", refusal.processInstanceKeys().stream().limit(NAMED_INSTANCES).toList());
  }

  private static String place(Effect effect) {
    String source = effect.sourceElementId();
    String id = effect.elementId();
    return source.isEmpty() || source.equals(id) ? id : source + " -> " + id;
  }

  private static String details(Effect effect) {
    return Stream.of(
            effect.elementType(),
            effect.jobType(),
            effect.name(),
            effect.correlationKey(),
            Output.time(effect.dueDate()),
            effect.errorType())
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(" "));
  }
}
