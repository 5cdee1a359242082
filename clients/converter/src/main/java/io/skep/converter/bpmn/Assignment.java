package io.skep.converter.bpmn;

import io.skep.converter.juel.Juel;
import org.jspecify.annotations.Nullable;

/// `execution.setVariable('variable', value)`.
record Assignment(String variable, Juel value) {

  /// Null for any other expression.
  static @Nullable Assignment of(Juel syntax) {
    return syntax instanceof Juel.Method(Juel.Name(String scope), String method, var arguments)
            && scope.equals("execution")
            && method.equals("setVariable")
            && arguments.size() == 2
            && arguments.getFirst() instanceof Juel.Text(String name)
        ? new Assignment(name, arguments.getLast())
        : null;
  }
}
