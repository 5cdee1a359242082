package io.skep.adapter.bpmn.feel.function;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.skep.adapter.bpmn.feel.Budget;
import io.skep.adapter.bpmn.feel.ContextEntries;
import io.skep.adapter.bpmn.feel.Evaluator;
import io.skep.domain.engine.Feature;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.camunda.feel.context.Context;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValDayTimeDuration;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValLocalTime;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import org.camunda.feel.syntaxtree.ValTime;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.List;
import scala.collection.immutable.Map$;
import scala.collection.immutable.VectorBuilder;
import scala.jdk.javaapi.CollectionConverters;
import scala.math.BigDecimal;

/// The built-in functions that [Feature#STANDARD_EXPRESSIONS] corrects.
@NullMarked
public final class StandardFunctions {
  /// Beyond every position, year and exponent, and small enough to add two of them in 32 bits.
  private static final BigDecimal LARGEST = BigDecimal.valueOf((1L << 30) - 1);

  private static final Duration LARGEST_OFFSET = Duration.ofHours(18);
  private static final JsonFactory JSON = new JsonFactory();
  private static final Map<String, List<ValFunction>> BY_NAME = new HashMap<>();

  static {
    replace("string", arguments -> ValueText.string(arguments.head()));
    replace("to json", arguments -> ValueText.json(arguments.head()));
    replace("from json", StandardFunctions::refuseTrailingText);
    replace("string length", StandardFunctions::stringLength);
    replace("substring", StandardFunctions::substring);
    replace("list contains", StandardFunctions::listContains);
    replace("min", arguments -> extremeString(arguments.head(), -1));
    replace("max", arguments -> extremeString(arguments.head(), 1));
    replace("modulo", StandardFunctions::modulo);
    replace("get entries", StandardFunctions::entries);
    replace("time", StandardFunctions::time);
    LibraryFunctions.patterns(PatternFunctions.STANDARD).forEach(StandardFunctions::replace);

    prepare("matches", arguments -> withoutNull(arguments, 2));
    prepare("replace", arguments -> withoutNull(arguments, 3));
    prepare("time", arguments -> withoutNull(arguments, 3).map(StandardFunctions::bounded));
    prepare("date", arguments -> arguments.map(StandardFunctions::bounded));
    prepare("cycle", arguments -> arguments.map(StandardFunctions::repetitions));
    for (String name : java.util.List.of("sublist", "remove", "partition"))
      prepare(name, arguments -> arguments.map(StandardFunctions::position));
    prepare("insert before", StandardFunctions::withPositionToInsertAt);

    addNames("floor", "n", "scale");
    addNames("round half down", "n", "scale");
    addNames("sublist", "list", "start position", "length");
    addNames("sublist", "list", "start position");
    addNames("finished by", "range", "point");
  }

  private StandardFunctions() {}

  /// The overloads of any built-in function under the current rules; empty if there is none.
  public static List<ValFunction> named(String name) {
    List<ValFunction> functions = BY_NAME.get(name);
    if (functions == null) functions = InstantFunctions.named(name);
    return functions == null ? BuiltIns.named(name) : functions;
  }

  /// Limits a number to about a billion. The library would use its lowest 32 bits.
  public static Val bounded(Val value) {
    if (!(value instanceof ValNumber number) || number.value().abs().compare(LARGEST) <= 0)
      return value;
    return new ValNumber(number.value().signum() > 0 ? LARGEST : LARGEST.unary_$minus());
  }

  /// @param body returns `null` to leave a call to the library
  private static void replace(String name, Function<List<Val>, @Nullable Val> body) {
    BY_NAME.put(name, BuiltIns.replaced(name, body));
  }

  /// Changes the arguments of each call, which then goes to the overload for their number.
  private static void prepare(String name, UnaryOperator<List<Val>> change) {
    List<ValFunction> overloads = named(name);
    BY_NAME.put(
        name,
        overloads.map(
            function ->
                new ValFunction(
                    function.params(),
                    arguments -> {
                      List<Val> changed = change.apply(arguments);
                      return overload(overloads, changed.size()).invoke().apply(changed);
                    },
                    false)));
  }

  /// Adds the standard's parameter names where the library has others.
  private static void addNames(String name, String... parameters) {
    List<ValFunction> overloads = named(name);
    var names = CollectionConverters.asScala(java.util.List.of(parameters)).toList();
    var renamed = new ValFunction(names, overload(overloads, parameters.length).invoke(), false);
    // A call by names takes the first overload that has them all, so shorter ones stay in front.
    var all = new ArrayList<>(CollectionConverters.asJava(overloads));
    all.add(all.indexOf(overload(overloads, parameters.length)), renamed);
    BY_NAME.put(name, CollectionConverters.asScala(all).toList());
  }

  private static ValFunction overload(List<ValFunction> overloads, int count) {
    return overloads.find(function -> function.params().size() == count).get();
  }

  /// Leaves out an optional last argument that is null.
  private static List<Val> withoutNull(List<Val> arguments, int required) {
    return arguments.size() > required && arguments.last() instanceof ValNull$
        ? arguments.take(required)
        : arguments;
  }

  /// The library checks a position for 0 before it cuts off the fraction.
  private static Val position(Val value) {
    return value instanceof ValNumber number
        ? new ValNumber(BigDecimal.valueOf(toInt(number)))
        : value;
  }

  private static List<Val> withPositionToInsertAt(List<Val> arguments) {
    var changed =
        java.util.List.of(arguments.head(), position(arguments.apply(1)), arguments.last());
    return CollectionConverters.asScala(changed).toList();
  }

  /// `cycle` writes 64 bits. A timer rejects the largest such number, but not a wrapped one.
  private static Val repetitions(Val value) {
    return value instanceof ValNumber number && Math.abs(number.value().toDouble()) >= 0x1p63
        ? new ValNumber(BigDecimal.valueOf((long) number.value().toDouble()))
        : value;
  }

  private static int toInt(ValNumber number) {
    Budget.current().check(number);
    return ((ValNumber) bounded(number)).value().intValue();
  }

  /// The library always adds the divisor, which rounds away the digits of a small remainder.
  private static @Nullable Val modulo(List<Val> arguments) {
    if (!(arguments.head() instanceof ValNumber x && arguments.last() instanceof ValNumber y))
      return null;
    if (y.value().signum() == 0) return null;
    BigDecimal rest = x.value().remainder(y.value());
    return new ValNumber(rest.signum() == -y.value().signum() ? rest.$plus(y.value()) : rest);
  }

  private static @Nullable Val stringLength(List<Val> arguments) {
    return arguments.head() instanceof ValString text
        ? new ValNumber(BigDecimal.valueOf(CodePoints.length(text.value())))
        : null;
  }

  private static @Nullable Val substring(List<Val> arguments) {
    if (!(arguments.head() instanceof ValString text
        && arguments.apply(1) instanceof ValNumber start
        && arguments.last() instanceof ValNumber last)) return null;
    int length = arguments.size() > 2 ? toInt(last) : Integer.MAX_VALUE;
    return CodePoints.substring(text.value(), toInt(start), length);
  }

  private static @Nullable Val listContains(List<Val> arguments) {
    return arguments.head() instanceof ValList list
        ? new ValBoolean(ListFunctions.contains(list, arguments.last()))
        : null;
  }

  /// @param sign -1 for the first string in the order of code points, 1 for the last
  private static @Nullable Val extremeString(Val argument, int sign) {
    if (!(argument instanceof ValList list)) return null;
    ValString best = null;
    for (Val item : CollectionConverters.asJava(list.itemsAsSeq())) {
      if (!(item instanceof ValString text)) return null;
      if (best == null || sign * CodePoints.compare(text.value(), best.value()) > 0) best = text;
    }
    return best;
  }

  private static @Nullable Val entries(List<Val> arguments) {
    if (!(arguments.head() instanceof ValContext context)) return null;
    var entries = new VectorBuilder<Val>();
    ContextEntries.forEach(
        context.context(),
        (name, value) -> {
          var entry =
              new scala.collection.immutable.Map.Map2<String, Object>(
                  "key", new ValString(name), "value", Evaluator.VALUES.toVal(value));
          entries.addOne(new ValContext(new Context.StaticContext(entry, Map$.MODULE$.empty())));
        });
    return ListFunctions.list(entries);
  }

  private static @Nullable Val time(List<Val> arguments) {
    Val last = arguments.last();
    if (arguments.size() == 1 && (last instanceof ValTime || last instanceof ValLocalTime))
      return last;
    return last instanceof ValDayTimeDuration offset
            && offset.value().abs().compareTo(LARGEST_OFFSET) > 0
        ? new ValError("Expected an offset of at most 18 hours, but got '%s'".formatted(offset))
        : null;
  }

  /// The library reads the first value of a text, and ignores the rest.
  private static @Nullable Val refuseTrailingText(List<Val> arguments) {
    if (!(arguments.head() instanceof ValString json)) return null;
    try (JsonParser parser = JSON.createParser(json.value())) {
      parser.nextToken();
      if (parser.skipChildren().nextToken() == null) return null;
    } catch (IOException _) {
      // It gets the same message.
    }
    return new ValError("Failed to parse JSON from '%s'".formatted(json.value()));
  }
}
