package io.skep.analysis.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The condition of a sequence flow. It is *simple* if it compares one variable with constants. A
/// value from each range that the constants define then shows all its results.
///
/// @param path the variable and its properties; empty if the condition is constant, `null` if it is
///   not simple
/// @param texts the string constants as JSON
/// @param orders whether it has `<` or `>`
/// @param isCompound whether it could contradict itself
/// @param results by the variable's value as JSON: `true`, `false` or another value
/// @param budget see [FlowSearch]
record Condition(
    Expression expression,
    @Nullable String path,
    Set<BigDecimal> numbers,
    Set<String> texts,
    boolean orders,
    boolean isCompound,
    Map<String, String> results,
    LongConsumer budget) {
  private static final int RESULT_BYTES = 100;

  private static final Pattern TOKEN =
      Pattern.compile(
          "\\G\\s*+(?:(?<text>\"[^\"\\\\\\p{Cntrl}]*+\")"
              + "|(?<number>(?:(?<=[=<>]|[=<>] )-)?\\d{1,18}+(?:\\.\\d{1,18}+)?)"
              + "|(?<keyword>(?:and|or|not|true|false|null)\\b|juel(?=\\())"
              + "|(?<path>[A-Za-z_][\\w.]*+(?!\\s*\\())"
              + "|(?<order>[<>]=?)|!?=|[()])");

  static Condition of(Expression expression, LongConsumer budget) {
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
        expression,
        isSimple ? path : null,
        numbers,
        texts,
        orders,
        isCompound,
        new HashMap<>(),
        budget);
  }

  /// The constants of some conditions as JSON, each number with its two neighbors, in ascending
  /// order. Without constants, `true` and `false`.
  ///
  /// @param digits how many more decimal places the neighbors have than the constants
  static List<String> values(List<Condition> conditions, int digits) {
    List<BigDecimal> constants = conditions.stream().flatMap(c -> c.numbers.stream()).toList();
    int scale = constants.stream().mapToInt(BigDecimal::scale).max().orElse(0);
    BigDecimal step = BigDecimal.ONE.movePointLeft(scale + digits);
    var numbers = new TreeSet<BigDecimal>();
    for (BigDecimal each : constants)
      numbers.addAll(List.of(each.subtract(step), each, each.add(step)));
    List<String> values =
        Stream.concat(
                numbers.stream().map(each -> each.stripTrailingZeros().toPlainString()),
                conditions.stream().flatMap(each -> each.texts.stream()).distinct())
            .toList();
    return values.isEmpty() ? List.of("true", "false") : values;
  }

  /// Whether a simple condition has a result for a value of its variable.
  boolean gives(boolean result, String value) {
    budget.accept(results.containsKey(value) ? 0 : RESULT_BYTES);
    return results.computeIfAbsent(value, this::evaluate).equals(Boolean.toString(result));
  }

  private String evaluate(String value) {
    var variables = new OneVariable(Objects.requireNonNull(path), value);
    return expression.evaluate(variables) instanceof Evaluation.Value evaluated
        ? new String(evaluated.json(), UTF_8)
        : "null";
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
