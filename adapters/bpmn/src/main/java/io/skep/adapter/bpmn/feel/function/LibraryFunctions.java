package io.skep.adapter.bpmn.feel.function;

import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import scala.collection.immutable.List;

/// Replacements for functions of the library whose running time has no bound. For arguments of
/// other types the library says what is wrong.
final class LibraryFunctions {
  /// Digits after the point that a number can be rounded to.
  private static final int MAX_SCALE = 6_176;

  private static final Set<String> ROUNDING =
      Set.of(
          "decimal",
          "floor",
          "ceiling",
          "round up",
          "round down",
          "round half up",
          "round half down");

  private static final Map<String, Function<List<Val>, Val>> BODIES =
      Map.of(
          "distinct values",
          list(ListFunctions::distinct),
          "duplicate values",
          list(ListFunctions::duplicates),
          "union",
          list(ListFunctions::union),
          "sort",
          LibraryFunctions::sort);

  private static final Map<String, Function<List<Val>, Val>> PATTERNS =
      patterns(PatternFunctions.EARLIER);

  private LibraryFunctions() {}

  /// The bodies of the functions that take regular expressions, by name.
  static Map<String, Function<List<Val>, Val>> patterns(PatternFunctions rules) {
    return Map.of(
        "matches",
        texts(2, 3, a -> rules.matches(a[0], a[1], a.length > 2 ? a[2] : "")),
        "replace",
        texts(3, 4, a -> rules.replace(a[0], a[1], a[2], a.length > 3 ? a[3] : "")),
        "split",
        texts(2, 2, a -> rules.split(a[0], a[1])),
        "extract",
        texts(2, 2, a -> rules.extract(a[0], a[1])));
  }

  /// Finds the replacement for a function of the library.
  ///
  /// @return what gives the result, or `null` to leave it to the library; `null` if all is
  static Function<List<Val>, Val> named(String name) {
    return ROUNDING.contains(name)
        ? LibraryFunctions::round
        : BODIES.getOrDefault(name, PATTERNS.get(name));
  }

  private static Function<List<Val>, Val> texts(
      int least, int most, Function<String[], Val> function) {
    return arguments -> {
      if (arguments.size() < least || arguments.size() > most) return null;
      var texts = new String[arguments.size()];
      for (int i = 0; i < texts.length; i++) {
        if (!(arguments.apply(i) instanceof ValString text)) return null;
        texts[i] = text.value();
      }
      return function.apply(texts);
    };
  }

  private static Function<List<Val>, Val> list(
      BiFunction<ValList, UnaryOperator<Val>, Val> function) {
    return arguments ->
        arguments.head() instanceof ValList list
            ? function.apply(list, UnaryOperator.identity())
            : null;
  }

  private static Val sort(List<Val> arguments) {
    return arguments.head() instanceof ValList list
            && arguments.apply(1) instanceof ValFunction precedes
            && precedes.params().size() == 2
        ? ListFunctions.sort(list, precedes)
        : null;
  }

  private static Val round(List<Val> arguments) {
    if (arguments.size() < 2 || !(arguments.apply(1) instanceof ValNumber scale)) return null;
    return Math.abs(scale.value().toDouble()) > MAX_SCALE
        ? new ValError(
            "Expected a scale from -%1$d to %1$d, but got '%2$s'".formatted(MAX_SCALE, scale))
        : null;
  }
}
