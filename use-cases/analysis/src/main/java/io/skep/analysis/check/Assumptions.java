package io.skep.analysis.check;

import io.skep.domain.expression.Expression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// The results that the search has given to conditions since variables last could change. They keep
/// it from following a path on which, for example, both `x > 5` and `x < 3` hold. Of a [Condition]
/// that is not simple, only its own earlier result is known.
final class Assumptions {
  /// No condition has this string as a constant.
  private static final String OTHER_TEXT = "\"\\n\"";

  private final Map<String, Condition> parsed = new HashMap<>();
  private final List<Assumed> assumed = new ArrayList<>();
  private final LongConsumer budget;

  private record Assumed(int scope, Condition condition, boolean result) {}

  Assumptions(LongConsumer budget) {
    this.budget = budget;
  }

  /// Variables may have changed.
  void clear() {
    assumed.clear();
  }

  /// A new instance of a scope begins, with variables of its own.
  void clear(int scope) {
    assumed.removeIf(each -> each.scope() == scope);
  }

  /// @param scope the index of the element whose variables the condition reads
  void add(int scope, Expression expression, boolean result) {
    assumed.add(new Assumed(scope, parse(expression), result));
  }

  /// Whether a condition can have a result, given the earlier results in the same scope.
  boolean allows(int scope, Expression expression, boolean result) {
    Condition condition = parse(expression);
    String path = condition.path();
    var related = new ArrayList<>(List.of(condition));
    for (Assumed each : assumed) {
      if (each.scope() != scope) continue;
      if (each.condition().expression().text().equals(expression.text()))
        return each.result() == result;
      if (path != null && path.equals(each.condition().path())) related.add(each.condition());
    }
    if (path == null || (related.size() == 1 && !path.isEmpty() && !condition.isCompound()))
      return true;
    return Stream.concat(
            Condition.values(related, 1).stream(),
            Stream.of(OTHER_TEXT, "true", "false", "null", "[]"))
        .anyMatch(value -> condition.gives(result, value) && allows(scope, path, value));
  }

  /// Whether a variable can have a value, which is JSON.
  boolean allows(int scope, String path, String value) {
    return assumed.stream()
        .filter(each -> each.scope() == scope && path.equals(each.condition().path()))
        .allMatch(each -> each.condition().gives(each.result(), value));
  }

  private Condition parse(Expression expression) {
    return parsed.computeIfAbsent(expression.text(), _ -> Condition.of(expression, budget));
  }
}
