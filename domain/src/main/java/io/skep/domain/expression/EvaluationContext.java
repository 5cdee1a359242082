package io.skep.domain.expression;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.process.job.secret.SecretPlace;
import io.skep.domain.engine.process.job.secret.SecretSight;
import java.util.List;
import java.util.function.Supplier;

/// What an expression can see. Valid only during one evaluation.
public interface EvaluationContext {

  /// The JSON text of a variable, or `null` when no scope has a variable of this name.
  byte[] variable(String name);

  /// The JSON text of the variable that an output mapping puts a member into, or `null` if there is
  /// none. A local variable of the same name may hide it from sources.
  default byte[] target(String name) {
    return variable(name);
  }

  /// The time of the turn in epoch milliseconds: what `now()` and `today()` must use.
  long nowMs();

  /// A number drawn from the seed of the log entry: what `random number()` and `uuid()` must start
  /// from, so that each replica gets the same. Each call gives another one.
  long nextRandom();

  /// Something was evaluated, in so many steps as the language counts them: some 100 ns each. A
  /// turn that has taken long leaves the rest to later ones.
  default void worked(long steps) {}

  /// An expression of a decision has met problems that did not stop it.
  ///
  /// @param warnings gives them as [Evaluation#warnings] does, for a context that wants them
  default void warned(String expression, Supplier<List<String>> warnings) {}

  /// Where parsed variables are kept between evaluations; `null` if they are not kept.
  default ValueCache valueCache() {
    return null;
  }

  /// The overloads of a function that is added to the language here; mostly none.
  default List<HostFunction> functions(String name) {
    return List.of();
  }

  /// How much memory the evaluation may take.
  default HeapLimits limits() {
    return HeapLimits.UNKNOWN;
  }

  /// Whether what is evaluated was written under a logic version that has a feature: results in a
  /// log of before stay as they were. A feature that belongs to a version also needs its rules.
  default boolean has(Feature feature) {
    return true;
  }

  /// Whether what is evaluated is in the log of an earlier release that had a behavior.
  default boolean replays(Replayed behavior) {
    return false;
  }

  /// What a path below the variable `camunda` has to do with secrets in this evaluation.
  ///
  /// @param path the names behind `camunda`
  default SecretSight sightOf(List<String> path) {
    return SecretSight.NONE;
  }

  /// The value has references to secrets at these places. The paths start within the value.
  default void placed(List<SecretPlace> places) {}
}
