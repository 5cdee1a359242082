package io.skep.analysis.check;

import io.skep.domain.engine.process.element.event.ErrorEndEvent;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.expression.ModelReference.ToErrorHandler;
import io.skep.domain.expression.StaticText;
import io.skep.domain.search.Likeness;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds error end events whose error is caught neither in their process nor by one of its callers
/// in the same deployment.
final class UncaughtErrors {
  private final Supplier<List<ProcessModel>> reader;
  private @Nullable List<ProcessModel> models;

  UncaughtErrors(Supplier<List<ProcessModel>> reader) {
    this.reader = reader;
  }

  /// Returns the warning, or `null` if the error can be caught or an expression computes its code.
  @Nullable String describe(ToErrorHandler thrower) {
    for (ProcessModel model : models()) {
      if (!model.bpmnProcessId().equals(thrower.bpmnProcessId())
          || !(model.find(thrower.elementId()) instanceof ErrorEndEvent end)
          || !(end.code() instanceof StaticText code)) continue;
      var caught = new HashSet<>(CaughtCodes.from(end, model, ErrorDefinition.class).codes());
      if (new CaughtCodes(caught).includes(code.text())) return null;
      addCodesOfCallers(model.bpmnProcessId(), caught);
      if (new CaughtCodes(caught).includes(code.text())) return null;
      return "No event catches the error '%s'. It raises an incident, unless a calling process from another deployment catches it.%s"
          .formatted(code.text(), ModelLint.hint(Likeness.nearest(code.text(), caught)));
    }
    return null;
  }

  private void addCodesOfCallers(String processId, Set<String> caught) {
    var seen = new HashSet<>(Set.of(processId));
    var open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      String called = open.remove();
      for (ProcessModel caller : models()) {
        for (Element element : caller.elements()) {
          if (!(element instanceof CallActivity call) || !mayCall(call, called)) continue;
          caught.addAll(CaughtCodes.from(call, caller, ErrorDefinition.class).codes());
          if (seen.add(caller.bpmnProcessId())) open.add(caller.bpmnProcessId());
        }
      }
    }
  }

  private static boolean mayCall(CallActivity call, String processId) {
    return !(call.processId() instanceof StaticText id) || id.text().equals(processId);
  }

  private List<ProcessModel> models() {
    if (models == null) models = reader.get();
    return models;
  }
}
