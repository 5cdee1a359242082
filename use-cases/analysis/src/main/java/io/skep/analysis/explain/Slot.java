package io.skep.analysis.explain;

import io.skep.domain.expression.Expression;
import io.skep.domain.expression.MappingStep;
import io.skep.domain.expression.StaticText;
import io.skep.port.in.query.InstanceExplanations.Evaluated;
import io.skep.port.in.query.InstanceExplanations.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An expression of an element, with its purpose.
///
/// @param target the variable that gets the result; empty if none does
/// @param mapping `null` unless it is an input or output mapping
record Slot(
    Phase phase,
    String label,
    Expression expression,
    Expected expected,
    String target,
    @Nullable MappingStep mapping) {

  /// When the engine evaluates an expression, in this order.
  enum Phase {
    INPUT,
    START,
    /// Whenever something changes while the element is active.
    WAITING,
    OUTPUT,
    /// After the output mappings.
    END
  }

  boolean isStatic() {
    return expression instanceof StaticText;
  }

  String text() {
    return Reads.abbreviated((isStatic() ? "" : "=") + expression.text());
  }

  Evaluated skipped(String reason) {
    return new Evaluated(
        label, text(), Outcome.NOT_EVALUATED, null, null, List.of(), List.of(reason));
  }
}
