package io.skep.adapter.connector.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ProcessReader;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Evaluates FEEL over JSON, with the engine's limits. Thread-safe.
public final class JsonFeel {
  private static final int MOST_KEPT = 1_000;
  private static final HeapLimits LIMITS =
      new HeapLimits(
          Math.clamp(Runtime.getRuntime().maxMemory() >> 20, 1, HeapLimits.MAX_HEAP_MEGABYTES));

  private final ProcessReader language;
  private final InstantSource time;
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Expression> parsed = new ConcurrentHashMap<>();

  public JsonFeel(ProcessReader language, InstantSource time) {
    this.language = language;
    this.time = time;
  }

  /// The value of an expression; a JSON null for FEEL's.
  ///
  /// @param text FEEL, with or without a leading `=`
  /// @param scope its members are the variables
  /// @throws InputException if it is no expression, or fails
  public JsonNode evaluate(String text, ObjectNode scope) {
    return switch (parse(text).evaluate(new Scope(scope))) {
      case Evaluation.Failure failure -> throw new InputException(failure.message());
      case Evaluation.Value value -> {
        JsonNode tree = Trees.parse(value.json());
        if (tree == null)
          throw new InputException(
              "Expected the value of '%s' to be nested less deeply".formatted(text));
        yield tree;
      }
    };
  }

  /// Reads an expression without evaluating it.
  ///
  /// @throws InputException if it is none
  public void check(String text) {
    parse(text);
  }

  private Expression parse(String text) {
    Expression known = parsed.get(text);
    if (known != null) return known;
    String feel = text.strip();
    try {
      Expression expression = language.readExpression(feel.startsWith("=") ? feel : "=" + feel);
      if (parsed.size() >= MOST_KEPT) parsed.clear();
      parsed.put(text, expression);
      return expression;
    } catch (IllegalArgumentException e) {
      throw new InputException(String.valueOf(e.getMessage()));
    }
  }

  private final class Scope implements EvaluationContext {
    private final ObjectNode variables;
    private final long nowMs = time.millis();

    Scope(ObjectNode variables) {
      this.variables = variables;
    }

    @Override
    public byte @Nullable [] variable(String name) {
      JsonNode value = variables.get(name);
      return value == null ? null : Trees.variables(Trees.object().set("value", value)).value(0);
    }

    @Override
    public long nowMs() {
      return nowMs;
    }

    @Override
    public long nextRandom() {
      return random.nextLong();
    }

    @Override
    public HeapLimits limits() {
      return LIMITS;
    }
  }
}
