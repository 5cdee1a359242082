package io.skep.domain.engine.process.element.limits;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.EnterEvent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.variable.SharedValues;
import io.skep.domain.engine.process.variable.VariableScope;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The size of a process instance, with all that it has called.
///
/// @param elements element instances and tokens
/// @param bytes of variables
public record InstanceSize(long elements, long bytes) {
  /// Large values that called instances have of their callers are [SharedValues]. Each has its own
  /// on the disk only, so repeats count by this fraction.
  private static final int SHARE_OF_CALLED = 128;

  /// Looks at all of it.
  ///
  /// @param steps that it has left
  static InstanceSize of(long rootKey, List<Command> steps, State state) {
    long elements = 0;
    long bytes = 0;
    var seen = new HashSet<Value>();
    var left = new ArrayDeque<ElementInstance>();
    left.add(state.elements().get(rootKey));
    while (!left.isEmpty()) {
      ElementInstance at = left.removeLast();
      elements += 1 + at.tokens;
      bytes += bytesOf(at, seen, state);
      if (at.calledKey() != 0) left.add(state.elements().get(at.calledKey()));
      for (long key = at.firstChild(); key != 0; key = left.getLast().nextSibling())
        left.add(state.elements().get(key));
    }
    for (Command step : steps) {
      if (step instanceof CompleteElement complete) bytes += complete.variables().text().length;
      else if (step instanceof EnterEvent enter) bytes += enter.variables().text().length;
    }
    return new InstanceSize(elements, bytes);
  }

  /// @param seen the large values of called instances so far
  private static long bytesOf(ElementInstance instance, Set<Value> seen, State state) {
    VariableScope variables = state.variables().get(instance.key());
    if (variables == null) return 0;
    long bytes = 0;
    for (int i = 0; i < variables.size(); i++) {
      int length = variables.length(i);
      boolean isShared =
          length >= SharedValues.MIN_BYTES
              && isOfCaller(instance, variables.name(i), state)
              && !seen.add(new Value(variables.name(i), length));
      bytes += isShared ? length / SHARE_OF_CALLED : length;
    }
    return bytes;
  }

  /// Stands for a value: to compare the values themselves would take long.
  private record Value(String name, int length) {}

  /// Whether an instance was called by somebody who sees a variable of that name.
  private static boolean isOfCaller(ElementInstance called, String name, State state) {
    for (long key = called.callerKey(); key != 0; key = state.elements().get(key).scopeKey()) {
      VariableScope variables = state.variables().get(key);
      if (variables != null && variables.indexOf(name) >= 0) return true;
    }
    return false;
  }
}
