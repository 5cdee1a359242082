package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.function.TurnFunctions;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.process.job.secret.SecretSight;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.ValueCache;
import io.skep.domain.json.JsonReader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.camunda.feel.context.Context;
import org.camunda.feel.context.FunctionProvider;
import org.camunda.feel.context.VariableProvider;
import org.camunda.feel.syntaxtree.Val;
import scala.Option;
import scala.collection.Iterable;
import scala.collection.immutable.Nil$;

/// What one evaluation sees: the variables in scope, and functions that depend on the turn.
final class TurnScope implements Context, VariableProvider {
  /// FEEL goes down into values on the stack, and all replicas must come as far.
  static final int MAX_DEPTH = 200;

  /// Before a variable's name, asks for its [EvaluationContext#target]. No name in FEEL has it.
  static final String TARGET = "\0";

  private final EvaluationContext context;
  private final TurnFunctions functions;
  private final Map<String, Option<Object>> variables = new HashMap<>();

  /// `null` if there is none, and within another evaluation, which may be using its entries.
  private final ValueCache cache;

  /// Stands for this evaluation in the cache, which must not keep the scope in memory.
  private final Object identity = new Object();

  /// `null` until the evaluation meets a secret.
  private SecretTrail trail;

  TurnScope(EvaluationContext context) {
    this.context = context;
    this.functions = new TurnFunctions(context);
    this.cache = Budget.current() == null ? context.valueCache() : null;
  }

  /// Ends the evaluation, with a text that the library puts into its failure.
  private static final class TooDeepException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private TooDeepException(String variable) {
      super(
          "Expected variable '%s' to have at most %d objects and lists within each other"
              .formatted(variable, MAX_DEPTH));
    }

    @Override
    public String toString() {
      return getMessage();
    }
  }

  /// Starts over, so that another evaluation gets what the first one got.
  void restart() {
    functions.restart();
    trail = null;
  }

  EvaluationContext context() {
    return context;
  }

  /// See [EvaluationContext#sightOf].
  SecretSight sightOf(List<String> path) {
    return context.sightOf(path);
  }

  /// `null` unless the evaluation has met a secret.
  SecretTrail trail() {
    return trail;
  }

  /// The trail, which begins now if there is none.
  SecretTrail beginTrail() {
    if (trail == null) trail = new SecretTrail(Budget.current());
    return trail;
  }

  /// Tells the turn what an evaluation has taken.
  void worked(long steps) {
    context.worked(steps);
  }

  /// How much memory the values of an evaluation may take.
  HeapLimits limits() {
    return context.limits();
  }

  @Override
  public VariableProvider variableProvider() {
    return this;
  }

  @Override
  public FunctionProvider functionProvider() {
    return functions;
  }

  @Override
  public Option<Object> getVariable(String name) {
    if (name.startsWith(TARGET)) return target(name.substring(TARGET.length()));
    return variables.computeIfAbsent(name, _ -> read(name, context.variable(name)));
  }

  /// The very value that sources see, unless the target is another variable.
  private Option<Object> target(String name) {
    byte[] json = context.target(name);
    return Arrays.equals(json, context.variable(name)) ? getVariable(name) : read(name, json);
  }

  private Option<Object> read(String name, byte[] json) {
    if (json == null) return Option.empty();
    if (cache != null && json.length >= ValueCache.MIN_BYTES) {
      Val cached = ParsedVariable.read(json, cache, identity);
      if (cached != null) return Option.apply(cached);
    }
    if (new JsonReader(json).skip() > MAX_DEPTH) throw new TooDeepException(name);
    Val value = JsonValues.read(json);
    return Option.apply(value);
  }

  /// Names are asked for only when contexts are shown, and this one never is.
  @Override
  @SuppressWarnings("unchecked")
  public Iterable<String> keys() {
    return (Iterable<String>) (Object) Nil$.MODULE$;
  }
}
