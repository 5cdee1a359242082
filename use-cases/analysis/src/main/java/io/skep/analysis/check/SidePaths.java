package io.skep.analysis.check;

import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ModelReference.ToSidePath;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds non-interrupting boundary events whose path leads back into their own activity.
final class SidePaths {
  private SidePaths() {}

  /// Returns the warning, or `null` if the path does not lead back.
  static @Nullable String describe(ToSidePath path, List<ProcessModel> models) {
    for (ProcessModel model : models) {
      Element event =
          model.bpmnProcessId().equals(path.bpmnProcessId()) ? model.find(path.elementId()) : null;
      Element activity = event == null ? null : ownActivityAfter(event, model);
      if (activity != null)
        return "The path of this non-interrupting event leads back into '%s', which is still active. Each occurrence adds another instance of it, with its own event. End the path with an end event, or make the event interrupting."
            .formatted(activity.id());
    }
    return null;
  }

  /// A path ends at a join, which can merge it with the token that leaves the activity.
  private static @Nullable Element ownActivityAfter(Element event, ProcessModel model) {
    var seen = new BitSet();
    var open = new ArrayDeque<>(FlowGraph.successorsOf(event));
    while (!open.isEmpty()) {
      Element at = model.element(open.remove());
      if (at.node().boundaryEvents().contains(event.index())) return at;
      if (!seen.get(at.index()) && !at.isJoin()) open.addAll(FlowGraph.successorsOf(at));
      seen.set(at.index());
    }
    return null;
  }
}
