package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.function.BuiltIns;
import io.skep.adapter.bpmn.feel.syntax.EscapedSyntax;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.camunda.feel.syntaxtree.Addition;
import org.camunda.feel.syntaxtree.ArithmeticNegation;
import org.camunda.feel.syntaxtree.ConstBool;
import org.camunda.feel.syntaxtree.ConstContext;
import org.camunda.feel.syntaxtree.ConstDate;
import org.camunda.feel.syntaxtree.ConstDateTime;
import org.camunda.feel.syntaxtree.ConstDayTimeDuration;
import org.camunda.feel.syntaxtree.ConstInputValue$;
import org.camunda.feel.syntaxtree.ConstList;
import org.camunda.feel.syntaxtree.ConstLocalDateTime;
import org.camunda.feel.syntaxtree.ConstLocalTime;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.ConstTime;
import org.camunda.feel.syntaxtree.ConstYearMonthDuration;
import org.camunda.feel.syntaxtree.Division;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.Exponentiation;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.If;
import org.camunda.feel.syntaxtree.In;
import org.camunda.feel.syntaxtree.InputInRange;
import org.camunda.feel.syntaxtree.Multiplication;
import org.camunda.feel.syntaxtree.NamedFunctionParameters;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.PositionalFunctionParameters;
import org.camunda.feel.syntaxtree.Subtraction;
import org.camunda.feel.syntaxtree.UnaryTestExpression;
import org.camunda.feel.syntaxtree.ValFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/// Recognizes the forms for which rules without
/// [io.skep.domain.engine.Feature#STANDARD_EXPRESSIONS] give a wrong value for ordinary variables.
/// It leaves out what is wrong only for rare values, such as `substring()` of a text with an emoji.
@NullMarked
final class CorrectedForms {
  private static final Set<String> DURATIONS = Set.of("duration", "years and months duration");
  private static final Set<String> TIMES = Set.of("now", "time", "date and time");
  private static final Set<String> WHOLE_NUMBERS =
      Set.of("count", "floor", "ceiling", "string length");

  private static final Exp IS_TRUE = new UnaryTestExpression(new ConstBool(true));

  /// By function, a name of the DMN standard that the FEEL library lacks.
  private static final Map<String, String> PARAMETERS =
      Map.of(
          "floor", "scale",
          "round half down", "scale",
          "sublist", "start position",
          "finished by", "point");

  private static final String FACTOR =
      "multiplies a duration. The rules of 0.4 and 0.5 cut the factor to a whole number of 32 bits, and later rules use all of it";
  private static final String QUOTIENT =
      "divides by a duration. The rules of 0.4 and 0.5 cut the quotient to a whole number, and later rules keep its fraction";
  private static final String LONG_SPAN =
      "divides a duration. Under the rules of 0.4 and 0.5, a result above 24 days overflows, and under later rules it is exact";
  private static final String NEGATION =
      "negates a duration. The rules of 0.4 and 0.5 give null, and later rules give the negative duration";
  private static final String START_AT_ZERO =
      "calls substring() with the position 0, but positions start at 1. The rules of 0.4 and 0.5 give a text, and later rules give null";
  private static final String DATE_AND_INSTANT =
      "subtracts a date and a date with time. The rules of 0.4 and 0.5 give null, and later rules give a duration";
  private static final String INPUT_LIST =
      "uses '?' as a list. The rules of 0.4 and 0.5 do not see its items, so the test can give the wrong answer. Later rules see them";
  private static final String OBJECT_IN_LIST =
      "looks for an object in a list. The rules of 0.4 and 0.5 do not find an equal object, and later rules do";
  private static final String RANGE_IN_LIST =
      "tests for a list of ranges. The rules of 0.4 and 0.5 do not look into the ranges, and later rules do";
  private static final String LITERAL_TRUE =
      "tests for 'true'. Under the rules of 0.4 and 0.5 every value matches, and under later rules only true";
  private static final String ESCAPE =
      "has a Unicode escape in a string. The rules of 0.4 and 0.5 keep it as text, and later rules give the character";
  private static final String CASE =
      "ignores case in a pattern. The rules of 0.4 and 0.5 do that only for the letters A to Z, and later rules for all letters";

  private CorrectedForms() {}

  /// Completes the sentence "The expression ...", without a period; `null` for any other form.
  ///
  /// @param node a part of a syntax tree; its own parts are not examined
  static @Nullable String of(Object node) {
    return switch (node) {
      case Multiplication product ->
          (isDuration(product.x()) && !isWhole(product.y()))
                  || (isDuration(product.y()) && !isWhole(product.x()))
              ? FACTOR
              : null;
      case Division quotient when isDuration(quotient.y()) ->
          countsDays(quotient) ? null : QUOTIENT;
      case Division quotient -> isLong(quotient.x()) ? LONG_SPAN : null;
      case ArithmeticNegation negation -> isDuration(negation.x()) ? NEGATION : null;
      case Subtraction span ->
          (isDateTime(span.x()) && isDate(span.y())) || (isDate(span.x()) && isDateTime(span.y()))
              ? DATE_AND_INSTANT
              : null;
      case In in when in.test().equals(IS_TRUE) -> LITERAL_TRUE;
      case EscapedSyntax escaped -> usesPattern(escaped) ? null : ESCAPE;
      case In in -> FreeNames.searchesInput(in) ? INPUT_LIST : null;
      case UnaryTestExpression test when has(test.exp(), InputInRange.class) -> RANGE_IN_LIST;
      case UnaryTestExpression test -> hasObject(test.exp()) ? OBJECT_IN_LIST : null;
      case FunctionInvocation call when call.params() instanceof PositionalFunctionParameters all ->
          ofCall(call.function(), CollectionConverters.asJava(all.params()));
      case FunctionInvocation call when call.params() instanceof NamedFunctionParameters all -> {
        String name = PARAMETERS.get(call.function());
        yield name != null && all.params().contains(name)
            ? "calls %s() with the parameter '%s'. The rules of 0.4 and 0.5 give null, and later rules give the value"
                .formatted(call.function(), name)
            : null;
      }
      default -> null;
    };
  }

  private static @Nullable String ofCall(String function, List<Exp> arguments) {
    if (arguments.stream().anyMatch(ConstInputValue$.class::isInstance) && takesItems(function))
      return INPUT_LIST;
    return switch (function + "/" + arguments.size()) {
      case "list contains/2" ->
          hasObject(arguments.get(0)) || arguments.get(1) instanceof ConstContext
              ? OBJECT_IN_LIST
              : null;
      case "substring/2", "substring/3" ->
          arguments.get(1) instanceof ConstNumber start && start.value().signum() == 0
              ? START_AT_ZERO
              : null;
      case "matches/3", "replace/4" -> ofPattern(arguments.get(1), arguments.getLast());
      case "matches/2", "replace/3", "split/2", "extract/2" -> ofPattern(arguments.get(1), null);
      default -> null;
    };
  }

  private static @Nullable String ofPattern(Exp argument, @Nullable Exp flags) {
    if (!(argument instanceof ConstString pattern)) return null;
    boolean ignoresCase =
        pattern.value().contains("(?i)")
            || (flags instanceof ConstString letters && letters.value().contains("i"));
    return ignoresCase && pattern.value().codePoints().anyMatch(CorrectedForms::hasCaseBeyondAscii)
        ? CASE
        : null;
  }

  /// A regular expression understands the escape itself.
  private static boolean usesPattern(Exp exp) {
    var functions = new HashSet<String>();
    SyntaxWalk.of(
        new FeelExpression(new ParsedExpression(exp, "")),
        node -> {
          if (node instanceof FunctionInvocation call) functions.add(call.function());
          return true;
        });
    return functions.stream().anyMatch(name -> name.matches("matches|replace|split|extract"));
  }

  private static boolean takesItems(String function) {
    for (ValFunction each : CollectionConverters.asJava(BuiltIns.named(function)))
      if (each.hasVarArgs()) return true;
    return false;
  }

  private static boolean hasCaseBeyondAscii(int letter) {
    return letter > 127 && Character.toUpperCase(letter) != Character.toLowerCase(letter);
  }

  private static boolean hasObject(Exp exp) {
    return has(exp, ConstContext.class);
  }

  private static boolean has(Exp exp, Class<?> item) {
    return exp instanceof ConstList list
        && CollectionConverters.asJava(list.items()).stream().anyMatch(item::isInstance);
  }

  /// The days between two dates have no fraction.
  private static boolean countsDays(Division quotient) {
    return quotient.y() instanceof ConstDayTimeDuration unit
        && unit.value().equals(Duration.ofDays(1))
        && quotient.x() instanceof Subtraction span
        && isDate(span.x())
        && isDate(span.y());
  }

  private static boolean isLong(Exp duration) {
    return (duration instanceof Subtraction span && (isDate(span.y()) || isDateTime(span.y())))
        || (duration instanceof ConstDayTimeDuration constant && constant.value().toDays() > 24);
  }

  private static boolean isDateTime(Exp exp) {
    return exp instanceof ConstDateTime
        || (exp instanceof FunctionInvocation call && call.function().matches("now|date and time"));
  }

  private static boolean isDuration(Exp exp) {
    return switch (exp) {
      case ConstDayTimeDuration _, ConstYearMonthDuration _ -> true;
      case FunctionInvocation call -> DURATIONS.contains(call.function());
      case ArithmeticNegation negation -> isDuration(negation.x());
      case Addition sum -> isDuration(sum.x()) && isDuration(sum.y());
      case Subtraction difference -> isDuration(difference.x()) || isPointInTime(difference.y());
      case Multiplication product -> isDuration(product.x()) || isDuration(product.y());
      case Division quotient -> isDuration(quotient.x()) && !isDuration(quotient.y());
      case If choice -> isDuration(choice.statement()) || isDuration(choice.elseStatement());
      default -> false;
    };
  }

  private static boolean isPointInTime(Exp exp) {
    return switch (exp) {
      case ConstDateTime _, ConstLocalDateTime _, ConstTime _, ConstLocalTime _ -> true;
      case FunctionInvocation call when TIMES.contains(call.function()) -> true;
      default -> isDate(exp);
    };
  }

  private static boolean isDate(Exp exp) {
    return exp instanceof ConstDate
        || (exp instanceof FunctionInvocation call && call.function().matches("date|today"));
  }

  private static boolean isWhole(Exp exp) {
    return switch (exp) {
      case ConstNumber number -> number.value().isValidInt();
      case FunctionInvocation call -> WHOLE_NUMBERS.contains(call.function());
      case ArithmeticNegation negation -> isWhole(negation.x());
      case Addition sum -> isWhole(sum.x()) && isWhole(sum.y());
      case Subtraction difference -> isWhole(difference.x()) && isWhole(difference.y());
      case Multiplication product -> isWhole(product.x()) && isWhole(product.y());
      // A backoff, such as `2 ** attempt`.
      case Exponentiation power -> isWhole(power.x());
      case If choice -> isWhole(choice.statement()) && isWhole(choice.elseStatement());
      default -> VariablePaths.pathOf(exp).equals(List.of("loopCounter"));
    };
  }
}
