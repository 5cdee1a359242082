package io.skep.domain.expression;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A compiled expression or a static text of a deployed model. Stateless and safe to share between
/// partitions.
public interface Expression {

  /// The text as it stands in the model, without the leading `=`.
  String text();

  /// Evaluates against the variables that are visible in a scope. Never throws for what a model or
  /// a variable can contain: what goes wrong comes back as [Evaluation.Failure].
  Evaluation evaluate(EvaluationContext context);

  /// Whether these are input mappings with a `camunda.secrets.NAME`.
  default boolean namesSecrets() {
    return false;
  }

  /// The variables that it names, each with the properties that follow it, in the order of the
  /// text. Names that it defines itself, as in a `for`, are among them. Computed at each call.
  default List<List<String>> paths() {
    return List.of();
  }

  /// The first names of its [#paths], each once.
  default List<String> variables() {
    return paths().stream().map(List::getFirst).distinct().toList();
  }

  /// Explains why the expression is of no use as a condition: it calls a function that does not
  /// exist, or is not `true` for any variables. Deterministic, and computed at each call.
  ///
  /// @return a lowercase clause without a final period; `null` if the expression may be `true`
  default @Nullable String whyNeverTrue() {
    return null;
  }

  /// The input or output mappings that it combines, in their order; empty for other expressions.
  /// Computed at each call.
  default List<MappingStep> mappings() {
    return List.of();
  }

  /// The [#variables] of its [#mappings], by the variable that they set. Computed at each call.
  default Map<String, List<String>> variablesByTarget() {
    var byTarget = new LinkedHashMap<String, List<String>>();
    for (MappingStep each : mappings())
      byTarget
          .computeIfAbsent(each.target().getFirst(), _ -> new ArrayList<>())
          .addAll(each.source().variables());
    return byTarget;
  }
}
