package io.skep.analysis.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The results that the search has given to conditions since variables last could change. They keep
/// it from following a path on which, for example, both `x > 5` and `x < 3` hold.
///
/// A condition that compares one variable with constants is evaluated for a value from each range
/// that the constants define. Of any other condition, only its own earlier result is known.
final class Assumptions {
  private static final Pattern TOKEN =
      Pattern.compile(
          "\\G\\s*+(?:(?<text>\"[^\"\\\\\\p{Cntrl}]*+\")"
              + "|(?<number>(?:(?<=[=<>]|[=<>] )-)?\\d{1,18}+(?:\\.\\d{1,18}+)?)"
              + "|(?<keyword>(?:and|or|not|true|false|null)\\b)"
              + "|(?<path>[A-Za-z_][\\w.]*+(?!\\s*\\())"
              + "|(?<order>[<>]=?)|!?=|[()])");

  private final Map<String, Condition> parsed = new HashMap<>();
  private final List<Assumed> assumed = new ArrayList<>();

  /// @param path the variable and its properties; empty if the condition is constant, `null` if it
  ///   is not a simple comparison
  /// @param texts the string constants as JSON
  /// @param isCompound whether it could contradict itself
  /// @param results by the variable's value as JSON: `true`, `false` or another value
  private record Condition(
      Expression expression,
      @Nullable String path,
      Set<BigDecimal> numbers,
      Set<String> texts,
      boolean isCompound,
      Map<String, String> results) {}

  private record Assumed(int scope, Condition condition, boolean result) {}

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
    var related = new ArrayList<>(List.of(new Assumed(scope, condition, result)));
    for (Assumed each : assumed) {
      if (each.scope() != scope) continue;
      if (each.condition().expression().text().equals(expression.text()))
        return each.result() == result;
      if (path != null && path.equals(each.condition().path())) related.add(each);
    }
    if (path == null || (related.size() == 1 && !path.isEmpty() && !condition.isCompound()))
      return true;
    return candidates(related).stream()
        .anyMatch(value -> related.stream().allMatch(each -> holds(each, path, value)));
  }

  private static List<String> candidates(List<Assumed> related) {
    var numbers = new TreeSet<BigDecimal>();
    var texts = new TreeSet<String>();
    for (Assumed each : related) {
      numbers.addAll(each.condition().numbers());
      texts.addAll(each.condition().texts());
    }
    var values = new ArrayList<>(texts);
    if (!texts.isEmpty()) values.add("\"\\n\"");
    if (!numbers.isEmpty()) values.add(json(numbers.first().subtract(BigDecimal.ONE)));
    for (BigDecimal number : numbers) {
      BigDecimal next = numbers.higher(number);
      values.add(json(number));
      values.add(
          json(
              next == null ? number.add(BigDecimal.ONE) : number.add(next).divide(BigDecimal.TWO)));
    }
    values.addAll(List.of("true", "false", "null", "[]"));
    return values;
  }

  private static String json(BigDecimal number) {
    return number.stripTrailingZeros().toPlainString();
  }

  private static boolean holds(Assumed assumed, String path, String value) {
    Condition condition = assumed.condition();
    String result =
        condition
            .results()
            .computeIfAbsent(
                value,
                _ ->
                    condition.expression().evaluate(new OneVariable(path, value))
                            instanceof Evaluation.Value evaluated
                        ? new String(evaluated.json(), UTF_8)
                        : "null");
    return result.equals(Boolean.toString(assumed.result()));
  }

  private Condition parse(Expression expression) {
    return parsed.computeIfAbsent(expression.text(), _ -> tokenize(expression));
  }

  private static Condition tokenize(Expression expression) {
    String text = expression.text().strip();
    var numbers = new TreeSet<BigDecimal>();
    var texts = new TreeSet<String>();
    var paths = new TreeSet<String>();
    boolean orders = false;
    boolean isCompound = false;
    int end = 0;
    for (Matcher token = TOKEN.matcher(text); token.find(); end = token.end()) {
      if (token.group("text") != null) texts.add(token.group("text"));
      if (token.group("number") != null) numbers.add(new BigDecimal(token.group("number")));
      if (token.group("path") != null) isCompound |= !paths.add(token.group("path"));
      orders |= token.group("order") != null;
    }
    boolean isSimple = end == text.length() && paths.size() <= 1 && !(orders && !texts.isEmpty());
    String path = paths.isEmpty() ? "" : paths.first();
    return new Condition(
        expression, isSimple ? path : null, numbers, texts, isCompound, new HashMap<>());
  }

  private record OneVariable(String path, String value) implements EvaluationContext {
    @Override
    public byte @Nullable [] variable(String name) {
      List<String> names = List.of(path.split("\\.", -1));
      if (!names.getFirst().equals(name)) return null;
      String json = value;
      for (String property : names.subList(1, names.size()).reversed())
        json = "{\"" + property + "\":" + json + "}";
      return json.getBytes(UTF_8);
    }

    @Override
    public long nowMs() {
      return 0;
    }

    @Override
    public long nextRandom() {
      return 0;
    }
  }
}
