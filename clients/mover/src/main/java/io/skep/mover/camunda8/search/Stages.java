package io.skep.mover.camunda8.search;

import io.skep.mover.camunda8.draft.Job;
import io.skep.mover.camunda8.draft.Model;
import io.skep.mover.camunda8.draft.Visit;
import io.skep.mover.camunda8.draft.Visit.State;
import io.skep.mover.model.Node;
import io.skep.mover.model.Tag;
import java.util.List;

/// Works out how far an element has come: the source calls it active from its beginning to its end.
final class Stages {
  private Stages() {}

  /// @param isWorkDone whether its job, task, message or called instance has been completed
  static State of(Visit visit, Model model, boolean isWorkDone) {
    if (visit.job != null) return ofJob(visit.job);
    boolean waits =
        visit.task != null
            || visit.calledKey != 0
            || !visit.children().isEmpty()
            || !visit.tokens.isEmpty();
    if (waits || visit.incidents.isEmpty()) return State.ACTIVE;
    if (isWorkDone || visit.doneJobs.containsKey("END_LISTENER")) return State.COMPLETING;
    // All in it has ended.
    if (visit.loop.started > 0) return visit.isBody() ? State.ACTIVE : State.COMPLETING;
    boolean isOfMapping =
        visit.incidents.values().stream().anyMatch(each -> each.type().equals("IO_MAPPING_ERROR"));
    return isOfMapping && hasInputs(visit, model.node(visit.elementId))
        ? State.COMPLETING
        : State.ACTIVATING;
  }

  private static State ofJob(Job job) {
    return switch (job.kind()) {
      case "START_LISTENER", "BEFORE_ALL_LISTENER" -> State.ACTIVATING;
      case "END_LISTENER" -> State.COMPLETING;
      case "CANCEL_LISTENER", "CANCELING_LISTENER" -> State.TERMINATING;
      default -> State.ACTIVE;
    };
  }

  /// Whether its input mappings, if any, have made their variables.
  private static boolean hasInputs(Visit visit, Node node) {
    List<Tag> inputs = node.tag().all("extensionElements", "ioMapping", "input");
    return inputs.stream()
        .map(input -> input.attribute("target").replaceFirst("\\..*", ""))
        .allMatch(visit.variables::containsKey);
  }
}
