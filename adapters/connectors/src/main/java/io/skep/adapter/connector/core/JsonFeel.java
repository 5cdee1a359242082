package io.skep.adapter.connector.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.HostFunction;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Evaluates FEEL over JSON, with the engine's limits. Thread-safe.
public final class JsonFeel {
  private static final int MOST_KEPT = 1_000;
  private static final HeapLimits LIMITS =
      new HeapLimits(
          Math.clamp(Runtime.getRuntime().maxMemory() >> 20, 1, HeapLimits.MAX_HEAP_MEGABYTES));

  private final ProcessReader language;
  private final InstantSource time;
  private final SecureRandom random;
  private final Map<String, Expression> parsed;
  private final ModelRules rules;

  /// Creates one that follows the current rules. A model's expressions need [#by].
  public JsonFeel(ProcessReader language, InstantSource time) {
    this.language = language;
    this.time = time;
    random = new SecureRandom();
    parsed = new ConcurrentHashMap<>();
    rules = ModelRules.CURRENT;
  }

  private JsonFeel(JsonFeel shared, ModelRules rules) {
    language = shared.language;
    time = shared.time;
    random = shared.random;
    parsed = shared.parsed;
    this.rules = rules;
  }

  /// One that follows the rules of a version, and shares the parsed expressions with this one.
  public JsonFeel by(ModelRules rules) {
    return new JsonFeel(this, rules);
  }

  /// The reader of expressions, which also reads process definitions.
  public ProcessReader reader() {
    return language;
  }

  /// The clock by which expressions are evaluated.
  public InstantSource time() {
    return time;
  }

  /// The value of an expression; a JSON null for FEEL's.
  ///
  /// @param text FEEL, with or without a leading `=`
  /// @param scope its members are the variables
  /// @throws InputException if it is no expression, or fails
  public JsonNode evaluate(String text, ObjectNode scope) {
    return evaluate(text, scope, _ -> List.of());
  }

  /// The same with more functions, such as [ConnectorFunctions].
  ///
  /// @throws ConnectorException also what one of them threw
  public JsonNode evaluate(
      String text, ObjectNode scope, Function<String, List<HostFunction>> functions) {
    var context = new Scope(scope, functions);
    Evaluation evaluation = parse(text).evaluate(context);
    if (context.failure != null) throw context.failure;
    return switch (evaluation) {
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

    private final Function<String, List<HostFunction>> functions;

    /// Of a function. The language would make a null of it.
    private @Nullable ConnectorException failure;

    Scope(ObjectNode variables, Function<String, List<HostFunction>> functions) {
      this.variables = variables;
      this.functions = functions;
    }

    @Override
    public List<HostFunction> functions(String name) {
      return functions.apply(name).stream()
          .map(function -> new HostFunction(function.parameters(), given -> call(function, given)))
          .toList();
    }

    private Evaluation.Value call(HostFunction function, List<byte[]> arguments) {
      try {
        if (failure == null) return function.body().apply(arguments);
      } catch (ConnectorException e) {
        failure = e;
      }
      return new Evaluation.Value(ValueType.NULL, Json.nullValue(), List.of());
    }

    @Override
    public byte @Nullable [] variable(String name) {
      JsonNode value = variables.get(name);
      return value == null ? null : Trees.variables(Trees.object().set("value", value)).value(0);
    }

    @Override
    public boolean has(Feature feature) {
      return rules.has(feature);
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
