package io.skep.converter.juel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import jakarta.el.ELException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.operaton.bpm.impl.juel.ExpressionFactoryImpl;
import org.operaton.bpm.impl.juel.SimpleContext;

/// Evaluates JUEL by Operaton's library, and FEEL as a broker does.
final class Languages {
  static final ObjectMapper JSON = new ObjectMapper();

  private static final ExpressionFactoryImpl JUEL = new ExpressionFactoryImpl();

  private Languages() {}

  static boolean isJuel(String source) {
    try {
      JUEL.createValueExpression(new SimpleContext(), source, Object.class);
      return true;
    } catch (ELException _) {
      return false;
    }
  }

  /// Null if it throws.
  static JsonNode juel(String source, Map<String, Object> variables) {
    var context = new SimpleContext();
    variables.forEach(
        (name, value) ->
            context.setVariable(name, JUEL.createValueExpression(value, Object.class)));
    var expression = JUEL.createValueExpression(context, source, Object.class);
    try {
      return JSON.valueToTree(expression.getValue(context));
    } catch (RuntimeException _) {
      return null;
    }
  }

  /// Null if it fails.
  static JsonNode feel(String source, Map<String, Object> variables) throws Exception {
    Evaluation result =
        io.skep.adapter.bpmn.feel.Feel.parse(source)
            .evaluate(new Scope(JSON.valueToTree(variables)));
    return result instanceof Evaluation.Value value ? JSON.readTree(value.json()) : null;
  }

  private record Scope(JsonNode variables) implements EvaluationContext {
    @Override
    public byte[] variable(String name) {
      JsonNode value = variables.get(name);
      return value == null ? null : value.toString().getBytes(StandardCharsets.UTF_8);
    }

    /// 2026-03-02T00:00:00Z.
    @Override
    public long nowMs() {
      return 1_772_409_600_000L;
    }

    @Override
    public long nextRandom() {
      return 0;
    }
  }
}
