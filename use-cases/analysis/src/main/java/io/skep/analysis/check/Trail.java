package io.skep.analysis.check;

import io.skep.analysis.check.PathStep.Action;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The inputs of a run, as a list that is linked from its end.
///
/// @param choices the results of the steered expressions that the input causes, or the first of
///   them if it has not run yet
/// @param decisions what these results have meant
record Trail(@Nullable Trail before, Input input, List<Integer> choices, List<Decision> decisions) {
  /// @param index of a flow for [Action#TAKE_FLOW], otherwise of an element
  record Decision(Action action, int index) {}

  /// This trail and all before it, from the start.
  List<Trail> fromStart() {
    var all = new ArrayList<Trail>();
    for (Trail at = this; at != null; at = at.before) all.add(at);
    return all.reversed();
  }

  /// This trail without the decision of a gateway in its last step, and without later ones.
  Trail upTo(Element gateway) {
    List<Integer> flows = gateway.node().outgoing().stream().map(Flow::index).toList();
    List<Decision> earlier =
        decisions.stream()
            .takeWhile(each -> each.action() != Action.TAKE_FLOW || !flows.contains(each.index()))
            .toList();
    return new Trail(before, input, choices, earlier);
  }

  List<PathStep> describe(ProcessModel model, SourceFile source) {
    var steps = new ArrayList<PathStep>();
    for (Trail each : fromStart()) {
      Input step = each.input;
      for (int index : step.elements())
        steps.add(describe(step.action(), index, step.code(), model, source));
      for (Decision decision : each.decisions)
        steps.add(describe(decision.action(), decision.index(), "", model, source));
    }
    return List.copyOf(steps);
  }

  private static PathStep describe(
      Action action, int index, String code, ProcessModel model, SourceFile source) {
    String id =
        action == Action.TAKE_FLOW ? model.flows().get(index).id() : model.element(index).id();
    String label = source.label(id);
    String text =
        switch (action) {
          case START -> "start at " + label;
          case COMPLETE -> "complete " + label;
          case THROW_ERROR -> "%s throws the error '%s'".formatted(label, code);
          case ESCALATE -> "%s throws the escalation '%s'".formatted(label, code);
          case TRIGGER -> "trigger " + label;
          case ACTIVATE -> "activate " + label;
          case SKIP_EMPTY -> "the input collection of %s is empty".formatted(label);
          case TAKE_FLOW -> {
            Flow flow = model.flows().get(index);
            yield "%s takes the flow to %s"
                .formatted(
                    source.label(model.element(flow.source()).id()),
                    source.label(model.element(flow.target()).id()));
          }
        };
    return new PathStep(action, id, code, source.line(id), text);
  }
}
