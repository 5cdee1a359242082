package io.skep.domain.engine.element;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.State;
import io.skep.domain.engine.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.element.ElementCommand.EnterEvent;
import io.skep.domain.engine.variable.SharedValues;
import io.skep.domain.engine.variable.VariableScope;
import java.util.ArrayDeque;
import java.util.List;

/// How much a process instance holds, with all that it has called.
///
/// @param elements element instances and tokens
/// @param bytes of variables
public record Extent(long elements, long bytes) {
  /// Large values that called instances have of their callers are [SharedValues]. Each has its own
  /// on the disk only, so they count by this fraction.
  private static final int SHARE_OF_CALLED = 32;

  /// Looks at all of it.
  ///
  /// @param steps that it has left
  static Extent of(long rootKey, List<Command> steps, State state) {
    long elements = 0;
    long bytes = 0;
    var left = new ArrayDeque<ElementInstance>();
    left.add(state.elements().get(rootKey));
    while (!left.isEmpty()) {
      ElementInstance at = left.removeLast();
      elements += 1 + at.tokens;
      bytes += bytesOf(at, state);
      if (at.calledKey() != 0) left.add(state.elements().get(at.calledKey()));
      for (long key = at.firstChild(); key != 0; key = left.getLast().nextSibling())
        left.add(state.elements().get(key));
    }
    for (Command step : steps) {
      if (step instanceof CompleteElement complete) bytes += complete.variables().text().length;
      else if (step instanceof EnterEvent enter) bytes += enter.variables().text().length;
    }
    return new Extent(elements, bytes);
  }

  private static long bytesOf(ElementInstance instance, State state) {
    VariableScope variables = state.variables().get(instance.key());
    if (variables == null) return 0;
    long bytes = 0;
    for (int i = 0; i < variables.size(); i++) {
      int length = variables.length(i);
      boolean isCopy =
          length >= SharedValues.MIN_BYTES
              && isLikeCallers(instance, variables.name(i), length, state);
      bytes += isCopy ? length / SHARE_OF_CALLED : length;
    }
    return bytes;
  }

  /// Whether the caller sees a variable of that name and length: to compare values would take long.
  private static boolean isLikeCallers(
      ElementInstance called, String name, int length, State state) {
    for (long key = called.callerKey(); key != 0; key = state.elements().get(key).scopeKey()) {
      VariableScope variables = state.variables().get(key);
      int at = variables == null ? -1 : variables.indexOf(name);
      if (at >= 0) return variables.length(at) == length;
    }
    return false;
  }
}
