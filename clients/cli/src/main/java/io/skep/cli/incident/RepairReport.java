package io.skep.cli.incident;

import io.skep.api.model.IncidentVariableChange;
import io.skep.api.model.IncidentVariablePreview;
import io.skep.api.model.ReceivedJob;
import io.skep.api.model.ReceivedVariable;
import io.skep.cli.batch.Operation;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;

/// Prints the dry run of a variable update.
record RepairReport(IncidentVariablePreview preview, Output output) {

  void print() {
    var changes = new Table("INSTANCE", "SCOPE", "OLD VALUE", "NEW VALUE");
    for (var each : preview.changes())
      changes.row(
          each.processInstanceKey(),
          each.scopeElementId(),
          each.hasOldValue() ? each.oldValue() : "(not set)",
          each.newValue());
    if (!changes.isEmpty()) output.table(changes);
    preview.changes().stream()
        .filter(IncidentVariableChange::hasJob)
        .findFirst()
        .ifPresent(this::printJob);
    printFailures();
    if (preview.sharedCount() > 0)
      output.say(
          "The variable of %s is already set for another one.",
          Operation.counted(preview.sharedCount(), "incident"));
    if (preview.triedCount() < preview.selectedCount())
      output.say("Only the first %,d incidents were tried.", preview.triedCount());
    warn();
  }

  /// Prints only the warnings, each once and to the error stream.
  void warn() {
    preview.changes().stream()
        .flatMap(each -> each.warnings().stream())
        .distinct()
        .forEach(each -> output.warn("Warning: " + Table.whole(each)));
  }

  private void printJob(IncidentVariableChange change) {
    ReceivedJob job = change.job();
    output.say(
        "In %s, the worker for %s receives:",
        change.processInstanceKey(), Table.printable(job.type()));
    for (ReceivedVariable each : job.variables())
      output.say(
          "  %s = %s%s",
          Table.printable(each.name()),
          Table.whole(each.value()),
          each.isChanged() ? " (changed)" : "");
    if (job.omittedVariables() > 0) output.say("  and %,d more", job.omittedVariables());
  }

  private void printFailures() {
    var failures = new Table("WOULD FAIL", "FIRST INSTANCE", "WHY");
    for (var each : preview.failures())
      failures.wholeRow(
          each.count(),
          each.processInstanceKeys().getFirst(),
          each.message() + "\n" + String.join("\n", each.details()));
    if (!failures.isEmpty()) output.table(failures);
  }
}
