package io.skep.analysis.check;

import static java.util.stream.Collectors.toSet;

import io.skep.analysis.check.PathStep.Action;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.expression.StaticText;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds processes that cannot end because every run calls a process that leads back to them.
final class Recursions {
  /// The processes that are not known to end, by ID.
  private final Map<String, Caller> callers = new LinkedHashMap<>();

  /// @param calls the IDs of the called processes, by the index of the call activity
  private record Caller(
      ProcessModel model, SourceFile source, StateGraph states, Map<Integer, String> calls) {
    /// Whether it ends only if one of some processes does.
    boolean dependsOn(Collection<String> processIds) {
      return states.needs(
          input ->
              (input.action() == Action.COMPLETE || input.action() == Action.THROW_ERROR)
                  && processIds.contains(calls.get(input.elements().getFirst())));
    }
  }

  /// @param states of a complete search
  void add(ProcessModel model, SourceFile source, StateGraph states) {
    var calls = new LinkedHashMap<Integer, String>();
    for (Element element : model.elements())
      // A version tag can select a version that is not among the files.
      if (element instanceof CallActivity call
          && call.processId() instanceof StaticText id
          && call.binding().kind() != Binding.Kind.VERSION_TAG) calls.put(call.index(), id.text());
    var caller = new Caller(model, source, states, calls);
    if (caller.dependsOn(calls.values())) callers.put(model.bpmnProcessId(), caller);
  }

  /// One for each process of a recursion. A process that only calls into one is left out.
  List<Finding> findings() {
    boolean hasShrunk = true;
    while (hasShrunk)
      hasShrunk = callers.values().removeIf(each -> !each.dependsOn(callers.keySet()));
    hasShrunk = true;
    while (hasShrunk) hasShrunk = callers.keySet().retainAll(calledProcesses());
    return callers.values().stream().flatMap(each -> finding(each).stream()).toList();
  }

  private Set<String> calledProcesses() {
    return callers.values().stream()
        .flatMap(each -> each.calls().values().stream())
        .collect(toSet());
  }

  private Optional<Finding> finding(Caller caller) {
    return caller.calls().entrySet().stream()
        .filter(call -> callers.containsKey(call.getValue()))
        .findFirst()
        .map(
            call ->
                caller
                    .source()
                    .finding(
                        Rule.NO_END,
                        caller.model().bpmnProcessId(),
                        caller.model().element(call.getKey()).id(),
                        "The call of '%s' starts a recursion that no path avoids, so the instance can never end. Add a path to an end without the call."
                            .formatted(call.getValue())));
  }
}
