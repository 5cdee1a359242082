package io.skep.domain.engine.process.element.event.definition;

import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ValueType;
import java.util.List;

/// When a timer fires.
///
/// @param expression a duration or date in ISO 8601, or for a cycle `R[n]/duration` or a cron
///   expression; text or FEEL
public record TimerDefinition(Kind kind, Expression expression) implements EventDefinition {

  /// The three forms of BPMN.
  public enum Kind {
    DURATION("duration", List.of(ValueType.DURATION, ValueType.PERIOD, ValueType.STRING)),
    DATE("date-time", List.of(ValueType.DATE_TIME, ValueType.STRING)),
    CYCLE("cycle", List.of(ValueType.STRING));

    private final String format;
    private final List<ValueType> types;

    Kind(String format, List<ValueType> types) {
      this.format = format;
      this.types = types;
    }

    /// What an expression may give.
    public List<ValueType> types() {
      return types;
    }

    /// Says that a text is no such time.
    ///
    /// @param expression what has given the text
    /// @param reason why it is none. Only cycles have forms that need to be told
    public String wrongFormat(String text, String expression, String reason) {
      return "Invalid %s format '%s' for expression '%s'.%s"
          .formatted(format, text, expression, this == CYCLE ? " " + reason : "");
    }
  }
}
