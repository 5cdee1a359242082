package io.skep.cli.batch;

import io.skep.api.model.IncidentSummary;
import io.skep.api.model.SelectedElement;
import io.skep.api.model.SelectedNote;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;

/// Prints which incidents a change would take, by element, and the notes on them.
public final class IncidentReport {
  private IncidentReport() {}

  /// Prints to the error stream, like the filter.
  public static void print(IncidentSummary incidents, Output output) {
    if (incidents.count() == 0) return;
    output.warn(Operation.counted(incidents.count(), "incident") + ":");
    long unlisted = incidents.count();
    for (SelectedElement each : incidents.elements()) {
      unlisted -= each.count();
      output.warn("  %,d at %s".formatted(each.count(), Table.whole(place(each))));
    }
    if (unlisted > 0) output.warn("  %,d at other elements".formatted(unlisted));
    if (incidents.noteCount() == 0) return;
    output.warn(Operation.counted(incidents.noteCount(), "note") + ":");
    for (SelectedNote each : incidents.notes()) output.warn("  " + Table.whole(line(each)));
    long more = incidents.noteCount() - incidents.notes().size();
    if (more > 0) output.warn("  and %,d more".formatted(more));
  }

  private static String place(SelectedElement element) {
    return "%s in %s%s"
        .formatted(
            element.elementName().isBlank() ? element.elementId() : element.elementName(),
            element.processDefinitionId(),
            element.tenantId().equals("<default>") ? "" : " (" + element.tenantId() + ")");
  }

  private static String line(SelectedNote note) {
    return "%s%s%s: %s"
        .formatted(
            note.processInstanceKey(),
            note.hasElementId() ? " at " + note.elementId() : "",
            note.hasAuthor() ? ", by " + note.author() : "",
            note.text());
  }
}
