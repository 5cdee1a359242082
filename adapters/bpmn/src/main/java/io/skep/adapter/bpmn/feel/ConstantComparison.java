package io.skep.adapter.bpmn.feel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.expression.EvaluationContext;
import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.Map$;

/// Evaluates the constant expressions of one file with and without [Feature#STANDARD_EXPRESSIONS].
/// Together they may take about as many steps as one expression of a process.
@NullMarked
final class ConstantComparison {
  private static final HeapLimits LIMITS = HeapLimits.forWorkIn(8L << 20);
  private static final int STEPS_TO_START = 20;
  private static final int SHOWN_CHARS = 50;
  private static final String ERROR = "an error";
  private static final Pattern STRING_OR_NUMBER =
      Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|(-?\\d[\\d.eE+-]*+)");

  /// Two different results, shortened for a message.
  record Results(String earlier, String later) {}

  private long stepsLeft = Budget.STEPS;

  /// Whether further expressions are skipped.
  boolean isExhausted() {
    return stepsLeft <= 0;
  }

  /// `null` if the results are equal, or the earlier one exceeds a limit.
  ///
  /// @param isStored whether the value is written to a variable, which can change it too
  @Nullable Results of(Exp constant, boolean isStored) {
    if (isExhausted()) return null;
    var expression = new ParsedExpression(constant, "");
    String earlier = evaluate(expression, false, !isStored);
    if (earlier == null) return null;
    String later = requireNonNullElse(evaluate(expression, true, true), ERROR);
    if (byValue(earlier).equals(byValue(later))) return null;
    int same = 0;
    while (same < Math.min(earlier.length(), later.length())
        && earlier.charAt(same) == later.charAt(same)) same++;
    int from = same < SHOWN_CHARS / 2 ? 0 : same - SHOWN_CHARS / 4;
    return new Results(excerpt(earlier, from, SHOWN_CHARS), excerpt(later, from, SHOWN_CHARS));
  }

  /// The value of a constant, shortened for a message. `null` if it is `true` under either rules,
  /// or exceeds a limit.
  @Nullable String valueUnlessTrue(Exp constant) {
    if (isExhausted()) return null;
    var expression = new ParsedExpression(constant, "");
    String earlier = evaluate(expression, false, true);
    String later = evaluate(expression, true, true);
    if (earlier == null || later == null || earlier.equals("true") || later.equals("true"))
      return null;
    return excerpt(later, 0, SHOWN_CHARS);
  }

  private @Nullable String evaluate(
      ParsedExpression expression, boolean isStandard, boolean isWrittenAsStandard) {
    stepsLeft -= STEPS_TO_START;
    var feel = new EmbeddedFeel(new Rules(isStandard));
    var writer = new EmbeddedFeel(new Rules(isWrittenAsStandard));
    try {
      return feel.run(
          () -> {
            try {
              return new String(
                  writer.json(feel.evaluate(expression, Map$.MODULE$.empty())), UTF_8);
            } catch (EmbeddedFeel.EvaluationException _) {
              return ERROR;
            }
          });
    } catch (EmbeddedFeel.LimitException _) {
      return null;
    }
  }

  /// Another spelling of a number is no other result.
  private static String byValue(String json) {
    return STRING_OR_NUMBER
        .matcher(json)
        .replaceAll(
            token -> {
              if (token.group(1) == null) return Matcher.quoteReplacement(token.group());
              BigDecimal number = new BigDecimal(token.group()).stripTrailingZeros();
              return number.scale() <= 0 ? number.toString() : "" + number.doubleValue();
            });
  }

  /// At most `length` code points from the index `from`, with an ellipsis for what is left out.
  static String excerpt(String text, int from, int length) {
    int start = from > 0 && Character.isHighSurrogate(text.charAt(from - 1)) ? from - 1 : from;
    boolean isCut = text.codePointCount(start, text.length()) > length;
    return (start > 0 ? "…" : "")
        + (isCut
            ? text.substring(start, text.offsetByCodePoints(start, length)) + "…"
            : text.substring(start));
  }

  private final class Rules implements EvaluationContext {
    private final boolean isStandard;

    Rules(boolean isStandard) {
      this.isStandard = isStandard;
    }

    @Override
    public boolean has(Feature feature) {
      return isStandard || feature != Feature.STANDARD_EXPRESSIONS;
    }

    @Override
    public void worked(long steps) {
      stepsLeft -= steps;
    }

    @Override
    public HeapLimits limits() {
      return LIMITS;
    }

    @Override
    public byte @Nullable [] variable(String name) {
      return null;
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
