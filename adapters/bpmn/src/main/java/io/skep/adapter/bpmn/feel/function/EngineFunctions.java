package io.skep.adapter.bpmn.feel.function;

import io.skep.adapter.bpmn.feel.AiParameters;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValDayTimeDuration;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import org.camunda.feel.syntaxtree.ValYearMonthDuration;
import scala.collection.immutable.$colon$colon;
import scala.collection.immutable.List;
import scala.collection.immutable.Nil$;
import scala.math.BigDecimal$;

/// Functions that FEEL itself does not have, and those of it that depend on the machine: on its
/// language, or on how its processor rounds.
public final class EngineFunctions {
  private static final Map<String, List<ValFunction>> BY_NAME = new LinkedHashMap<>();

  static {
    BY_NAME.put(
        "cycle",
        new $colon$colon<>(
            function(args -> cycle(ValNull$.MODULE$, args.head()), "interval"),
            only(function(args -> cycle(args.head(), args.apply(1)), "repetitions", "interval"))));
    BY_NAME.put("fromAi", fromAi());
    BY_NAME.put("upper case", only(onText(text -> text.toUpperCase(Locale.ROOT))));
    BY_NAME.put("lower case", only(onText(text -> text.toLowerCase(Locale.ROOT))));
    BY_NAME.put("exp", only(onNumber(Exponentials::exp)));
    BY_NAME.put("log", only(onNumber(Exponentials::log)));
  }

  private EngineFunctions() {}

  static void forEach(BiConsumer<String, List<ValFunction>> visitor) {
    BY_NAME.forEach(visitor);
  }

  /// What a function gave in logic version 1, `null` if that is what it gives.
  static ValFunction former(String name) {
    return switch (name) {
      case "exp" -> onNumber(StrictMath::exp);
      case "log" -> onNumber(StrictMath::log);
      default -> null;
    };
  }

  static ValFunction function(Function<List<Val>, Val> body, String... parameters) {
    List<String> names = none();
    for (int i = parameters.length - 1; i >= 0; i--)
      names = new $colon$colon<>(parameters[i], names);
    return new ValFunction(names, body::apply, false);
  }

  public static <T> List<T> only(T item) {
    return new $colon$colon<>(item, none());
  }

  @SuppressWarnings("unchecked")
  public static <T> List<T> none() {
    return (List<T>) (Object) Nil$.MODULE$;
  }

  private static ValFunction onText(UnaryOperator<String> body) {
    return function(
        args ->
            args.head() instanceof ValString text
                ? new ValString(body.apply(text.value()))
                : illegal(args.head()),
        "string");
  }

  private static ValFunction onNumber(DoubleUnaryOperator body) {
    return function(
        args ->
            args.head() instanceof ValNumber number
                ? new ValNumber(
                    BigDecimal$.MODULE$.decimal(body.applyAsDouble(number.value().toDouble())))
                : illegal(args.head()),
        "number");
  }

  private static Val illegal(Val argument) {
    return new ValError("Illegal arguments: '%s'".formatted(argument));
  }

  /// Gives its first argument. The others tell an AI agent what that is meant to be.
  private static List<ValFunction> fromAi() {
    String[] parameters = AiParameters.NAMES.toArray(String[]::new);
    List<ValFunction> functions = none();
    for (int count = parameters.length; count > 0; count--)
      functions =
          new $colon$colon<>(function(List::head, Arrays.copyOf(parameters, count)), functions);
    return functions;
  }

  /// A repeating interval of ISO 8601: what a timer cycle takes.
  private static Val cycle(Val repetitions, Val interval) {
    if (!(interval instanceof ValDayTimeDuration || interval instanceof ValYearMonthDuration)) {
      return new ValError("Expected a duration as interval, but got '%s'".formatted(interval));
    }
    // The library leaves fractions of a second out.
    String length =
        interval instanceof ValDayTimeDuration duration && duration.value().getNano() != 0
            ? duration.value().toString()
            : interval.toString();
    return switch (repetitions) {
      case ValNumber times -> new ValString("R" + times.value().toLong() + "/" + length);
      case ValNull$ _ -> new ValString("R/" + length);
      default ->
          new ValError(
              "Expected a number of repetitions or null, but got '%s'".formatted(repetitions));
    };
  }
}
