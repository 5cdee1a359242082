package io.skep.adapter.bpmn.feel;

import io.skep.domain.search.Likeness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import org.camunda.feel.syntaxtree.Addition;
import org.camunda.feel.syntaxtree.ArithmeticNegation;
import org.camunda.feel.syntaxtree.Conjunction;
import org.camunda.feel.syntaxtree.ConstBool;
import org.camunda.feel.syntaxtree.ConstContext;
import org.camunda.feel.syntaxtree.ConstList;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.ConstRange;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.Disjunction;
import org.camunda.feel.syntaxtree.Division;
import org.camunda.feel.syntaxtree.Equal;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.Exponentiation;
import org.camunda.feel.syntaxtree.For;
import org.camunda.feel.syntaxtree.FunctionDefinition;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.If;
import org.camunda.feel.syntaxtree.Multiplication;
import org.camunda.feel.syntaxtree.Subtraction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds out why a condition cannot be `true`, whatever the variables are. It reports only what is
/// certain, so it misses some contradictions.
///
/// Logs replay its verdicts. A further case, or another built-in function, needs a feature.
@NullMarked
final class FalseConditions {
  private static final String NO_BOOLEAN = "its result is not a boolean. Compare it with a value";
  private static final List<String> BUSINESS_ID =
      List.of("camunda", "processInstance", "businessId");

  /// Built-in functions that never return a boolean.
  private static final Set<String> OTHER_RESULTS =
      Set.of(
          ("abs,append,ceiling,concatenate,context,count,date,date and time,day of week,day of year,"
                  + "decimal,distinct values,duration,extract,flatten,floor,index of,lower case,mean,"
                  + "median,modulo,month of year,now,number,product,random number,replace,reverse,sort,"
                  + "split,sqrt,string,string join,string length,sublist,substring,substring after,"
                  + "substring before,sum,time,today,trim,union,upper case,uuid,week of year")
              .split(",", -1));

  private final FreeNames names = new FreeNames();
  private final ConstantComparison constants = new ConstantComparison();

  private FalseConditions() {}

  /// See [io.skep.domain.expression.Expression#whyNeverTrue].
  static @Nullable String reasonOf(ParsedFeel condition) {
    List<String> unknown = FunctionNames.unknownIn(List.of(condition));
    if (!unknown.isEmpty()) return ofFunction(unknown.getFirst());
    // The verdict must not depend on the stack that the caller has left.
    return DeepStack.<@Nullable String>call(
        () -> new FalseConditions().of(condition.syntax().expression()));
  }

  private static String ofFunction(String name) {
    List<String> signatures = FunctionNames.signatures(name);
    if (!signatures.isEmpty())
      return "the function '%s' has other parameters. Use %s"
          .formatted(name, String.join(" or ", signatures));
    String nearest = Likeness.nearest(name, FunctionNames.known().stream().sorted().toList());
    return "the function '%s' does not exist%s"
        .formatted(name, nearest == null ? "" : ". The most similar one is '" + nearest + "'");
  }

  private @Nullable String of(Exp part) {
    if (names.of(part).isEmpty()) {
      String value = constants.valueUnlessTrue(part);
      return value == null ? null : "it depends on a constant that is " + value;
    }
    return switch (part) {
      case Conjunction all -> ofAll(all);
      case Disjunction any -> ofEither(any.x(), any.y());
      case If choice -> ofEither(choice.statement(), choice.elseStatement());
      case Addition _, Subtraction _, Multiplication _, Division _ -> NO_BOOLEAN;
      case Exponentiation _, ArithmeticNegation _, FunctionDefinition _ -> NO_BOOLEAN;
      case ConstList _, ConstContext _, ConstRange _, For _ -> NO_BOOLEAN;
      case FunctionInvocation call when OTHER_RESULTS.contains(call.function()) -> NO_BOOLEAN;
      default -> VariablePaths.pathOf(part).equals(BUSINESS_ID) ? NO_BOOLEAN : null;
    };
  }

  private @Nullable String ofEither(Exp one, Exp other) {
    String reason = of(one);
    return reason == null || of(other) == null ? null : reason;
  }

  private @Nullable String ofAll(Conjunction all) {
    var values = new HashMap<List<String>, Exp>();
    for (Exp part : partsOf(all, new ArrayList<>())) {
      String reason = of(part);
      if (reason != null) return reason;
      if (!(part instanceof Equal equal)) continue;
      boolean isReversed = isLiteral(equal.x());
      List<String> path = VariablePaths.pathOf(isReversed ? equal.y() : equal.x());
      Exp value = isReversed ? equal.x() : equal.y();
      if (path.isEmpty() || !isLiteral(value)) continue;
      Exp earlier = values.putIfAbsent(path, value);
      if (earlier != null && constants.valueUnlessTrue(new Equal(earlier, value)) != null)
        return "%s cannot have two values at once. Combine the comparisons with 'or'"
            .formatted(String.join(".", path));
    }
    return null;
  }

  private static List<Exp> partsOf(Exp part, List<Exp> into) {
    if (part instanceof Conjunction both) return partsOf(both.y(), partsOf(both.x(), into));
    into.add(part);
    return into;
  }

  private static boolean isLiteral(Exp part) {
    return part instanceof ConstString || part instanceof ConstNumber || part instanceof ConstBool;
  }
}
