package io.skep.domain.engine;

import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.event.definition.EscalationDefinition;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition.Kind;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.FakeExpression.Visible;
import io.skep.domain.expression.StaticText;
import java.util.List;
import java.util.function.Predicate;

/// Event definitions for test models.
public final class Events {
  private Events() {}

  public static TimerDefinition after(String duration) {
    return new TimerDefinition(Kind.DURATION, StaticText.string(duration));
  }

  public static TimerDefinition after(Expression duration) {
    return new TimerDefinition(Kind.DURATION, duration);
  }

  public static TimerDefinition on(String date) {
    return new TimerDefinition(Kind.DATE, StaticText.string(date));
  }

  public static TimerDefinition every(String cycle) {
    return new TimerDefinition(Kind.CYCLE, StaticText.string(cycle));
  }

  /// A message whose correlation key is the variable of this name.
  public static MessageDefinition message(String name, String keyVariable) {
    return new MessageDefinition(StaticText.string(name), FakeExpression.variable(keyVariable));
  }

  public static SignalDefinition signal(String name) {
    return new SignalDefinition(StaticText.string(name));
  }

  /// A condition on one variable.
  public static ConditionDefinition condition(String variable, Predicate<Visible> condition) {
    return new ConditionDefinition(
        FakeExpression.of(
            variable, visible -> visible.has(variable) ? condition.test(visible) : null),
        List.of(variable),
        true,
        true);
  }

  /// An error that is caught.
  ///
  /// @param code empty for every error
  public static ErrorDefinition error(String code) {
    return new ErrorDefinition(code);
  }

  /// An escalation that is caught.
  ///
  /// @param code empty for every escalation
  public static EscalationDefinition escalation(String code) {
    return new EscalationDefinition(code);
  }
}
