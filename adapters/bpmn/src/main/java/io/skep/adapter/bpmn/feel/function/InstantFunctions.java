package io.skep.adapter.bpmn.feel.function;

import io.skep.adapter.bpmn.feel.Instants;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.syntaxtree.ValList;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.List;

/// The built-in functions that compare values, in versions that treat equal [Instants] as equal.
@NullMarked
final class InstantFunctions {
  private static final Map<String, List<ValFunction>> BY_NAME = new HashMap<>();

  static {
    for (String name :
        java.util.List.of(
            "list contains",
            "index of",
            "before",
            "after",
            "meets",
            "met by",
            "overlaps",
            "overlaps before",
            "overlaps after",
            "finishes",
            "finished by",
            "includes",
            "during",
            "starts",
            "started by",
            "coincides"))
      BY_NAME.put(name, BuiltIns.named(name).map(InstantFunctions::withNormalArguments));
    replace("distinct values", ListFunctions::distinct);
    replace("duplicate values", ListFunctions::duplicates);
    replace("union", ListFunctions::union);
  }

  private InstantFunctions() {}

  /// The overloads of a function, or `null` if it compares no times.
  static @Nullable List<ValFunction> named(String name) {
    return BY_NAME.get(name);
  }

  /// The first call weighs the arguments, and is the only one if they have no times to convert.
  @SuppressWarnings("ReferenceEquality") // see Instants
  private static ValFunction withNormalArguments(ValFunction function) {
    return new ValFunction(
        function.params(),
        arguments -> {
          Object result = function.invoke().apply(arguments);
          List<Val> normal = arguments.mapConserve(Instants::normalize);
          return normal == arguments ? result : function.invoke().apply(normal);
        },
        function.hasVarArgs());
  }

  /// These functions return items, which must keep their offsets and zones.
  private static void replace(String name, BiFunction<ValList, UnaryOperator<Val>, Val> body) {
    BY_NAME.put(
        name,
        BuiltIns.replaced(
            name,
            arguments ->
                arguments.head() instanceof ValList list
                    ? body.apply(list, Instants::normalize)
                    : null));
  }
}
