package io.skep.analysis.check;

import io.skep.domain.engine.process.element.event.ErrorEndEvent;
import io.skep.domain.engine.process.element.event.EscalationThrowEvent;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.event.definition.EscalationDefinition;
import io.skep.domain.engine.process.element.event.definition.ThrownDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ModelReference.ToHandler;
import io.skep.domain.expression.StaticText;
import io.skep.domain.search.Likeness;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds errors that are caught neither in their process nor by one of its callers in the same
/// deployment. That is normal for an escalation, unless it skips an event with its code.
final class UncaughtErrors {
  private final Supplier<List<ProcessModel>> models;

  UncaughtErrors(Supplier<List<ProcessModel>> models) {
    this.models = models;
  }

  /// Returns the warning, or `null` if the code can be caught or an expression computes it.
  @Nullable String describe(ToHandler thrower) {
    var kind = thrower.isError() ? ErrorDefinition.class : EscalationDefinition.class;
    for (ProcessModel model : models.get()) {
      Element event =
          model.bpmnProcessId().equals(thrower.bpmnProcessId())
              ? model.find(thrower.elementId())
              : null;
      if (event == null || !(codeOf(event) instanceof StaticText code)) continue;
      var caught = new HashSet<>(CaughtCodes.from(event, model, kind).codes());
      if (new CaughtCodes(caught).includes(code.text())) return null;
      addCodesOfCallers(model.bpmnProcessId(), kind, caught);
      if (new CaughtCodes(caught).includes(code.text())) return null;
      if (CaughtCodes.from(event, model, kind, false).includes(code.text()))
        return "The %s '%s' leaves an interrupting event sub-process, so it skips the event of this process that would catch it, and %s. Catch it in a calling process, or replace the event sub-process with a boundary event."
            .formatted(
                thrower.isError() ? "error" : "escalation",
                code.text(),
                thrower.isError() ? "raises an incident" : "the normal path continues");
      if (!thrower.isError()) return null;
      return "No event catches the error '%s'. It raises an incident, unless a calling process from another deployment catches it.%s"
          .formatted(code.text(), ModelLint.hint(Likeness.nearest(code.text(), caught)));
    }
    return null;
  }

  private static @Nullable Expression codeOf(Element event) {
    if (event instanceof ErrorEndEvent end) return end.code();
    return event instanceof EscalationThrowEvent escalation ? escalation.code() : null;
  }

  private void addCodesOfCallers(
      String processId, Class<? extends ThrownDefinition> kind, Set<String> caught) {
    var seen = new HashSet<>(Set.of(processId));
    var open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      String called = open.remove();
      for (ProcessModel caller : models.get()) {
        for (Element element : caller.elements()) {
          if (!(element instanceof CallActivity call) || !mayCall(call, called)) continue;
          caught.addAll(CaughtCodes.from(call, caller, kind).codes());
          if (seen.add(caller.bpmnProcessId())) open.add(caller.bpmnProcessId());
        }
      }
    }
  }

  private static boolean mayCall(CallActivity call, String processId) {
    return !(call.processId() instanceof StaticText id) || id.text().equals(processId);
  }
}
