package io.skep.adapter.bpmn.feel.juel;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.bpmn.feel.Budget;
import io.skep.adapter.bpmn.feel.CountedInterpreter;
import io.skep.adapter.bpmn.feel.CountedInterpreter.Known;
import io.skep.adapter.bpmn.feel.SecretTrail;
import io.skep.adapter.bpmn.feel.TemporalArithmetic;
import io.skep.adapter.bpmn.feel.ValueWriter;
import io.skep.domain.engine.Feature;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.json.Json;
import java.util.ArrayList;
import java.util.List;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.Addition;
import org.camunda.feel.syntaxtree.ArithmeticNegation;
import org.camunda.feel.syntaxtree.Comparison;
import org.camunda.feel.syntaxtree.Conjunction;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.Disjunction;
import org.camunda.feel.syntaxtree.Division;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.Filter;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.GreaterOrEqual;
import org.camunda.feel.syntaxtree.GreaterThan;
import org.camunda.feel.syntaxtree.If;
import org.camunda.feel.syntaxtree.LessOrEqual;
import org.camunda.feel.syntaxtree.LessThan;
import org.camunda.feel.syntaxtree.Multiplication;
import org.camunda.feel.syntaxtree.PathExpression;
import org.camunda.feel.syntaxtree.PositionalFunctionParameters;
import org.camunda.feel.syntaxtree.Ref;
import org.camunda.feel.syntaxtree.Subtraction;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValDateTime;
import org.camunda.feel.syntaxtree.ValDayTimeDuration;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFatalError;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import org.camunda.feel.syntaxtree.ValYearMonthDuration;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/// Evaluates the argument of `juel(...)`, in which `skep convert` writes the expressions of Camunda
/// 7. The syntax is FEEL, but operators coerce their operands as in the Unified Expression Language
/// 2.2, and an error ends the evaluation with a [JuelFailure] instead of yielding null.
public final class JuelRules {
  public static final String FUNCTION = "juel";

  private final CountedInterpreter interpreter;
  private final Budget budget;
  private final EvaluationContext evaluation;
  private final JuelMethods methods;

  public JuelRules(CountedInterpreter interpreter, Budget budget, EvaluationContext evaluation) {
    this.interpreter = interpreter;
    this.budget = budget;
    this.evaluation = evaluation;
    methods = new JuelMethods(budget);
  }

  /// The library evaluates a unary test without its input first, and tries again with the input
  /// after the fatal error that `?` gives. That error must therefore come out of `juel()` as it is.
  private static final class Aborted extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient ValFatalError error;

    private Aborted(ValFatalError error) {
      super(null, null, false, false);
      this.error = error;
    }
  }

  /// Null if FEEL's own rule applies to this part.
  public @Nullable Val evaluate(Exp expression, EvalContext context) {
    try {
      return byRule(expression, context);
    } catch (Aborted e) {
      return e.error;
    }
  }

  private @Nullable Val byRule(Exp expression, EvalContext context) {
    return switch (expression) {
      case Ref ref -> ref.names().head().equals(SecretTrail.ROOT) ? null : path(ref, context);
      case PathExpression path ->
          methods.item(value(path.path(), context), new ValString(path.key()));
      case Filter filter when filter.filter() instanceof ConstNumber position ->
          methods.item(
              value(filter.list(), context), JuelNumbers.of(position.value().toLong() - 1));
      case Conjunction and -> new ValBoolean(isTrue(and.x(), context) && isTrue(and.y(), context));
      case Disjunction or -> new ValBoolean(isTrue(or.x(), context) || isTrue(or.y(), context));
      case If choice ->
          value(
              isTrue(choice.condition(), context) ? choice.statement() : choice.elseStatement(),
              context);
      case Comparison comparison -> new ValBoolean(compare(comparison, context));
      case Addition sum -> calculate('+', sum.x(), sum.y(), context);
      case Subtraction difference -> calculate('-', difference.x(), difference.y(), context);
      case Multiplication product -> calculate('*', product.x(), product.y(), context);
      case Division quotient -> calculate('/', quotient.x(), quotient.y(), context);
      case ArithmeticNegation negation ->
          JuelNumbers.calculate('-', JuelNumbers.of(0), scalar(negation.x(), context));
      case FunctionInvocation call
          when call.params() instanceof PositionalFunctionParameters given ->
          call(call.function(), CollectionConverters.asJava(given.params()), context);
      default -> null;
    };
  }

  private Val value(Exp expression, EvalContext context) {
    Val value = interpreter.eval(expression, context);
    if (value instanceof ValFatalError fatal) throw new Aborted(fatal);
    return value;
  }

  /// An operand that is read as a whole if it is a string.
  private Val scalar(Exp expression, EvalContext context) {
    Val value = value(expression, context);
    if (value instanceof ValString) budget.weigh(value);
    if (value instanceof ValNumber number) budget.check(number);
    return value;
  }

  private Val path(Ref ref, EvalContext context) {
    List<String> names = List.copyOf(CollectionConverters.asJava(ref.names()));
    Val value = context.variable(names.getFirst());
    if (value instanceof ValError)
      throw new JuelFailure(
          "Expected a variable named '%s', but there is none".formatted(names.getFirst()));
    for (String name : names.subList(1, names.size()))
      value = methods.item(value, new ValString(name));
    return value;
  }

  private boolean isTrue(Exp expression, EvalContext context) {
    return toBoolean(value(expression, context));
  }

  private static boolean toBoolean(Val value) {
    return switch (value) {
      case ValNull$ _ -> false;
      case ValBoolean bool -> bool.value();
      case ValString text -> Boolean.parseBoolean(text.value());
      default -> throw JuelFailure.expected("a boolean", value);
    };
  }

  private boolean compare(Comparison comparison, EvalContext context) {
    Val x = scalar(comparison.x(), context);
    Val y = scalar(comparison.y(), context);
    if (x instanceof ValNull$ || y instanceof ValNull$) {
      boolean isStrict = comparison instanceof LessThan || comparison instanceof GreaterThan;
      return !isStrict && x instanceof ValNull$ && y instanceof ValNull$;
    }
    return switch (comparison) {
      case LessThan _ -> order(x, y) < 0;
      case LessOrEqual _ -> order(x, y) <= 0;
      case GreaterThan _ -> order(x, y) > 0;
      case GreaterOrEqual _ -> order(x, y) >= 0;
      default -> areEqual(x, y);
    };
  }

  private boolean areEqual(Val x, Val y) {
    if (x instanceof ValNumber || y instanceof ValNumber) return JuelNumbers.compare(x, y) == 0;
    if (x instanceof ValBoolean || y instanceof ValBoolean) return toBoolean(x) == toBoolean(y);
    if (JuelDates.areDates(x, y)) return JuelDates.compare(x, y) == 0;
    if (x instanceof ValString || y instanceof ValString) return toText(x).equals(toText(y));
    return methods.areSame(x, y);
  }

  private int order(Val x, Val y) {
    if (JuelDates.areDates(x, y)) return JuelDates.compare(x, y);
    if (x instanceof ValNumber || y instanceof ValNumber) return JuelNumbers.compare(x, y);
    if (x instanceof ValString || y instanceof ValString) return toText(x).compareTo(toText(y));
    if (x instanceof ValBoolean a && y instanceof ValBoolean b)
      return Boolean.compare(a.value(), b.value());
    throw new JuelFailure(
        "Expected two values that have an order, but got %s and %s"
            .formatted(JuelFailure.describe(x), JuelFailure.describe(y)));
  }

  private Val calculate(char operator, Exp left, Exp right, EvalContext context) {
    Val x = scalar(left, context);
    Val y = scalar(right, context);
    Exp temporal = null;
    if (isDuration(y) && operator == '+')
      temporal = new Addition(new Known(JuelDates.toDate(x)), new Known(y));
    else if (isDuration(y) && operator == '-')
      temporal = new Subtraction(new Known(JuelDates.toDate(x)), new Known(y));
    else if (isDuration(x) && operator == '*') {
      Val factor = JuelNumbers.of(JuelNumbers.toLong(y));
      Val exact = isStandard() ? TemporalArithmetic.product(x, factor) : null;
      if (exact != null) return exact;
      temporal = new Multiplication(new Known(x), new Known(factor));
    }
    if (temporal == null) return JuelNumbers.calculate(operator, x, y);
    return checked(interpreter.byLibrary(temporal, context), "'" + operator + "'", List.of(x, y));
  }

  private boolean isStandard() {
    return evaluation.has(Feature.STANDARD_EXPRESSIONS);
  }

  private static boolean isDuration(Val value) {
    return value instanceof ValDayTimeDuration || value instanceof ValYearMonthDuration;
  }

  private Val call(String function, List<Exp> parameters, EvalContext context) {
    // These two ask about a variable, as execution.hasVariable() and getVariable() do.
    if (!parameters.isEmpty()
        && parameters.getFirst() instanceof Ref ref
        && ref.names().size() == 1) {
      boolean exists = !(context.variable(ref.names().head()) instanceof ValError);
      if (function.equals("is defined") && parameters.size() == 1) return new ValBoolean(exists);
      if (function.equals("get or else") && parameters.size() == 2 && !exists)
        return value(parameters.getLast(), context);
    }
    var arguments = new ArrayList<Val>();
    for (Exp parameter : parameters) {
      arguments.add(scalar(parameter, context));
      // JUEL does not evaluate the key of a null target.
      if (function.equals("item") && arguments.getFirst() instanceof ValNull$ none) return none;
    }
    Val own = arguments.isEmpty() ? null : ownFunction(function, arguments, context);
    return own != null ? own : feelFunction(function, arguments, context);
  }

  private @Nullable Val ownFunction(String function, List<Val> arguments, EvalContext context) {
    Val first = arguments.getFirst();
    Val last = arguments.getLast();
    return switch (function + "/" + arguments.size()) {
      case "juel/1" -> first;
      case "get or else/2" -> first instanceof ValNull$ ? last : first;
      case "not/1" -> new ValBoolean(!toBoolean(first));
      case "string/1" -> new ValString(toText(first));
      case "toString/1" -> new ValString(toText(JuelMethods.target(function, first)));
      // Java's length() counts UTF-16 units, as its substring() does.
      case "string length/1" ->
          isStandard() && first instanceof ValString text
              ? JuelNumbers.of(text.value().length())
              : null;
      case "modulo/2" -> JuelNumbers.calculate('%', first, last);
      case "date and time/1" -> new ValDateTime(JuelDates.toZoned(first));
      case "S/1" ->
          first instanceof ValString
              ? feelFunction("from json", arguments, context)
              : JuelMethods.target(function, first);
      case "contains/2" ->
          first instanceof ValString
              ? feelFunction(function, arguments, context)
              : methods.call(function, arguments);
      default -> methods.call(function, arguments);
    };
  }

  private Val feelFunction(String function, List<Val> arguments, EvalContext context) {
    List<Exp> known = arguments.stream().<Exp>map(Known::new).toList();
    var parameters = new PositionalFunctionParameters(CollectionConverters.asScala(known).toList());
    Val result = interpreter.byLibrary(new FunctionInvocation(function, parameters), context);
    boolean mayBeNull =
        function.equals("get value")
            || (function.equals("from json") && arguments.equals(List.of(new ValString("null"))));
    return mayBeNull ? result : checked(result, function + "()", arguments);
  }

  private static Val checked(Val result, String operation, List<Val> arguments) {
    if (!(result instanceof ValNull$
        || result instanceof ValError
        || result instanceof ValFatalError)) return result;
    throw new JuelFailure(
        "Expected %s to return a value, but it fails for %s"
            .formatted(operation, arguments.stream().map(JuelFailure::describe).toList()));
  }

  /// Lists and objects become JSON, as those of Spin do.
  private String toText(Val value) {
    return switch (value) {
      case ValNull$ _ -> "";
      case ValString text -> text.value();
      case ValNumber number -> JuelNumbers.toText(number);
      default -> {
        budget.weigh(value);
        byte[] json = ValueWriter.write(value, evaluation);
        budget.hold(json.length);
        yield json[0] == '"' ? Json.unquote(json) : new String(json, UTF_8);
      }
    };
  }
}
