package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.function.CodePoints;
import io.skep.adapter.bpmn.feel.function.StandardFunctions;
import io.skep.adapter.bpmn.feel.function.TurnFunctions;
import io.skep.adapter.bpmn.feel.juel.JuelRules;
import io.skep.adapter.bpmn.feel.syntax.EscapedSyntax;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.process.job.secret.SecretSight;
import io.skep.domain.expression.EvaluationContext;
import java.util.IdentityHashMap;
import org.camunda.feel.FeelEngine;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.impl.interpreter.FeelInterpreter;
import org.camunda.feel.syntaxtree.Addition;
import org.camunda.feel.syntaxtree.ArithmeticNegation;
import org.camunda.feel.syntaxtree.ClosedConstRangeBoundary;
import org.camunda.feel.syntaxtree.Comparison;
import org.camunda.feel.syntaxtree.Conjunction;
import org.camunda.feel.syntaxtree.ConstContext;
import org.camunda.feel.syntaxtree.ConstList;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.ConstRange;
import org.camunda.feel.syntaxtree.ConstRangeBoundary;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.Disjunction;
import org.camunda.feel.syntaxtree.Division;
import org.camunda.feel.syntaxtree.EveryItem;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.Exponentiation;
import org.camunda.feel.syntaxtree.Filter;
import org.camunda.feel.syntaxtree.For;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.If;
import org.camunda.feel.syntaxtree.In;
import org.camunda.feel.syntaxtree.InputEqualTo;
import org.camunda.feel.syntaxtree.InputGreaterOrEqual;
import org.camunda.feel.syntaxtree.InputGreaterThan;
import org.camunda.feel.syntaxtree.InputInRange;
import org.camunda.feel.syntaxtree.InputLessOrEqual;
import org.camunda.feel.syntaxtree.InputLessThan;
import org.camunda.feel.syntaxtree.Multiplication;
import org.camunda.feel.syntaxtree.OpenConstRangeBoundary;
import org.camunda.feel.syntaxtree.PathExpression;
import org.camunda.feel.syntaxtree.PositionalFunctionParameters;
import org.camunda.feel.syntaxtree.Ref;
import org.camunda.feel.syntaxtree.SomeItem;
import org.camunda.feel.syntaxtree.Subtraction;
import org.camunda.feel.syntaxtree.UnaryTestExpression;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import org.camunda.feel.syntaxtree.ValTime;
import org.camunda.feel.valuemapper.ValueMapper;
import scala.Option;
import scala.Tuple2;
import scala.collection.immutable.List;
import scala.jdk.javaapi.CollectionConverters;

/// The library's interpreter, which pays for each step from a [Budget].
///
/// The library evaluates every part of an expression through [#eval], so all of them pass here.
/// What takes longer than its parts is paid for before the library does it, or is done without it.
/// Operands that are evaluated by then are handed to the library as [Known].
public final class CountedInterpreter extends FeelInterpreter {
  private final EvalContext turn;
  private final ValueMapper values;
  private final Budget budget;

  /// `null` within another language, which has no secrets.
  private final TurnScope scope;

  /// Whether [Instants] applies. It does not for log entries of older logic versions.
  private final boolean comparesInstants;

  /// Whether [Feature#STANDARD_EXPRESSIONS] applies.
  private final boolean isStandard;

  /// What it takes to look at the input of the unary tests that are evaluated, which each of them
  /// may do.
  private long inputSteps;

  private final EvaluationContext evaluation;

  private final Shortcuts shortcuts = new Shortcuts(this);

  /// By condition, for the filters that are not being evaluated. `null` until the first filter.
  private IdentityHashMap<Exp, FilterKeys> filterKeys;

  /// `null` outside of `juel()`.
  private JuelRules juel;

  /// @param turn what an expression begins with: nothing in it has shadowed a function
  CountedInterpreter(
      EvalContext turn, Budget budget, TurnScope scope, EvaluationContext evaluation) {
    super(turn.valueMapper());
    this.turn = turn;
    this.values = turn.valueMapper();
    this.budget = budget;
    this.scope = scope;
    this.evaluation = evaluation;

    this.comparesInstants = !evaluation.replays(Replayed.TIMES_COMPARED_WITH_ZONES);
    this.isStandard = evaluation.has(Feature.STANDARD_EXPRESSIONS);
  }

  /// A part of an expression that is evaluated already.
  public record Known(Val value) implements Exp {}

  /// The operand of a unary test, whose whole value is compared with the input.
  private record Weighed(Exp part) implements Exp {}

  @Override
  public Val eval(Exp expression, EvalContext context) {
    if (expression instanceof EscapedSyntax both)
      return eval(isStandard ? both.standard() : both.earlier(), context);
    if (expression instanceof Shortcuts.Paid paid) return paid.value();
    int depth = budget.enter();
    long held = budget.held();
    Val value = juel == null ? null : juel.evaluate(expression, context);
    if (value == null) value = evaluate(expression, context);
    budget.leave(depth);
    if (value instanceof ValString text) {
      budget.release(Math.min(budget.held(), held + text.value().length()));
    } else if (!(value instanceof ValList || value instanceof ValContext)) {
      if (!(value instanceof ValFunction)) budget.release(held);
      budget.holdOther(value);
      if (value instanceof ValTime time && time.value().zone().isDefined())
        return TurnFunctions.zoned(time.value(), turn);
    }
    return value;
  }

  private Val evaluate(Exp expression, EvalContext context) {
    // The most frequent ones, without a switch: until it is fully compiled, it costs several steps.
    if (expression instanceof Ref ref)
      return ref.names().head().equals(SecretTrail.ROOT)
          ? belowRoot(ref, context)
          : ref(ref, context);
    if (expression instanceof ConstNumber number) return new ValNumber(number.value());
    if (expression instanceof ConstString text) return new ValString(text.value());
    if (expression instanceof Known known) return known.value();
    if (expression instanceof Comparison comparison)
      return compare(
          comparison, eval(comparison.x(), context), eval(comparison.y(), context), context);
    if (expression instanceof FunctionInvocation call) return call(call, context);
    if (expression instanceof If
        || expression instanceof Conjunction
        || expression instanceof Disjunction) return byShortcut(expression, context);
    return evaluateOther(expression, context);
  }

  /// In a scope of its own class the library does all the work, which tests compare with ours.
  Val byShortcut(Exp expression, EvalContext context) {
    return context instanceof NestedScope
        ? shortcuts.evaluate(expression, context)
        : super.eval(expression, context);
  }

  private Val evaluateOther(Exp expression, EvalContext context) {
    return switch (expression) {
      case Weighed weighed -> operand(weighed.part(), context);

      case Addition sum -> {
        Val x = eval(sum.x(), context);
        Val y = eval(sum.y(), context);
        yield x instanceof ValNumber a && y instanceof ValNumber b
            ? number(new ValNumber(a.value().$plus(b.value())))
            : x instanceof ValString a && y instanceof ValString b
                ? joined(a, b)
                : super.eval(new Addition(known(x), known(y)), context);
      }
      case Subtraction difference -> {
        Val x = eval(difference.x(), context);
        Val y = eval(difference.y(), context);
        if (x instanceof ValNumber a && y instanceof ValNumber b)
          yield number(new ValNumber(a.value().$minus(b.value())));
        Val temporal = isStandard ? TemporalArithmetic.difference(x, y) : null;
        yield temporal != null
            ? temporal
            : super.eval(new Subtraction(known(x), known(y)), context);
      }
      case Multiplication product -> {
        Val x = eval(product.x(), context);
        Val y = eval(product.y(), context);
        if (x instanceof ValNumber a && y instanceof ValNumber b)
          yield number(new ValNumber(a.value().$times(b.value())));
        Val temporal = isStandard ? TemporalArithmetic.product(x, y) : null;
        yield temporal != null
            ? temporal
            : super.eval(new Multiplication(known(x), known(y)), context);
      }
      case Division quotient -> {
        Val x = eval(quotient.x(), context);
        Val y = eval(quotient.y(), context);
        Val temporal = isStandard ? TemporalArithmetic.quotient(x, y) : null;
        yield number(
            temporal != null ? temporal : super.eval(new Division(known(x), known(y)), context));
      }
      case ArithmeticNegation negation when isStandard -> {
        Val x = eval(negation.x(), context);
        if (x instanceof ValNumber a) yield new ValNumber(a.value().unary_$minus());
        Val temporal = TemporalArithmetic.negation(x);
        yield temporal != null ? temporal : super.eval(new ArithmeticNegation(known(x)), context);
      }
      case Exponentiation power -> {
        Val x = eval(power.x(), context);
        Val y = eval(power.y(), context);
        Val fractional = Operators.fractionalPower(x, y);
        if (fractional != null) yield fractional;
        Val exponent = isStandard ? StandardFunctions.bounded(y) : y;
        yield number(super.eval(new Exponentiation(known(x), known(exponent)), context));
      }

      case SomeItem some -> loop(some.iterators(), context).some(some.condition());
      case EveryItem every -> loop(every.iterators(), context).every(every.condition());
      case For each -> loop(each.iterators(), context).list(each.exp());
      case Filter filter -> {
        Val list = eval(filter.list(), context);
        if (list instanceof ValList items)
          budget.hold((long) Budget.PLACE_BYTES * items.itemsAsSeq().size());
        else budget.weigh(list);
        yield list instanceof ValList items && (isStandard || context instanceof NestedScope)
            ? filter(items, filter.filter(), context)
            : super.eval(new Filter(new Known(list), filter.filter()), context);
      }
      case PathExpression path -> path(eval(path.path(), context), path.key(), context);
      case ConstList list -> {
        budget.holdItems(list.items().size(), Budget.PLACE_BYTES);
        yield super.eval(list, context);
      }
      case ConstContext entries -> {
        // Each entry sees those before it, in a copy of them.
        long count = entries.entries().size();
        budget.spend((count * count) >> 5);
        budget.holdItems(count, Budget.ENTRY_BYTES);
        yield byShortcut(entries, context);
      }

      case In in -> {
        Val input = eval(in.x(), context);
        long around = inputSteps;
        inputSteps = budget.weigh(input);
        Val result = super.eval(new In(new Known(input), in.test()), context);
        inputSteps = around;
        yield result;
      }
      case InputEqualTo test -> test(new InputEqualTo(new Weighed(test.x())), context);
      case InputLessThan test -> test(new InputLessThan(new Weighed(test.x())), context);
      case InputLessOrEqual test -> test(new InputLessOrEqual(new Weighed(test.x())), context);
      case InputGreaterThan test -> test(new InputGreaterThan(new Weighed(test.x())), context);
      case InputGreaterOrEqual test ->
          test(new InputGreaterOrEqual(new Weighed(test.x())), context);
      case InputInRange test ->
          test(comparesInstants && !isOfNumbers(test) ? weighed(test) : test, context);
      case UnaryTestExpression test -> expressionTest(test.exp(), context);

      case Assignments assignments -> assignments.evaluate(this, budget, context);
      case MappingTrace trace -> trace.evaluate(this, budget, context);
      default -> super.eval(expression, context);
    };
  }

  private Val compare(Comparison comparison, Val left, Val right, EvalContext context) {
    Val quick = Operators.compare(comparison, left, right, isStandard);
    if (quick != null) return quick;
    Known x = known(left);
    Known y = known(right);
    Known other = comparesInstants && Instants.areSame(x.value(), y.value()) ? x : y;
    return super.eval(Operators.with(comparison, x, other), context);
  }

  private Val filter(ValList list, Exp condition, EvalContext context) {
    FilterKeys keys = juel == null && context instanceof NestedScope ? takeKeys(condition) : null;
    var filters = new Filters(this, budget, list, context, keys);
    Val value = isStandard ? filters.evaluate(condition) : filters.evaluateAsLibrary(condition);
    if (keys != null && filterKeys.size() < FilterKeys.MAX_FILTERS) filterKeys.put(condition, keys);
    return value;
  }

  /// Removes them for the time of a pass, because the condition may call the same filter.
  private FilterKeys takeKeys(Exp condition) {
    if (filterKeys == null) filterKeys = new IdentityHashMap<>(4);
    FilterKeys keys = filterKeys.remove(condition);
    return keys != null ? keys : FilterKeys.of(condition, this, budget, isStandard);
  }

  /// The value of a name or a literal that was just evaluated in this scope for one step.
  Val unpaid(Exp operand, EvalContext context) {
    return evaluate(operand, context);
  }

  private Val expressionTest(Exp test, EvalContext context) {
    Val input = isStandard ? input(context) : null;
    if (input == null || input instanceof ValError)
      return test(new UnaryTestExpression(new Weighed(test)), context);
    budget.spend(inputSteps);
    return new UnaryTests(this, budget, input, context).evaluate(test);
  }

  /// Evaluates what a unary test compares its input with, in a form that the library compares
  /// correctly.
  Val operand(Exp part, EvalContext context) {
    Val value = eval(part, context);
    budget.weigh(value);
    if (isStandard
        && value instanceof ValString text
        && CodePoints.affectsOrder(text.value())
        && input(context) instanceof ValString input) return CodePoints.align(text, input.value());
    return comparesInstants && Instants.mayContainZoned(value)
        ? Instants.align(value, input(context))
        : value;
  }

  /// The most frequent ranges, which are evaluated without a copy.
  private static boolean isOfNumbers(InputInRange test) {
    return test.range().start().value() instanceof ConstNumber;
  }

  /// The input of the current unary test, or an error if there is none.
  static Val input(EvalContext context) {
    var tests = FeelEngine.UnaryTests$.MODULE$;
    return context.variable(
        context.variable(tests.inputVariable()) instanceof ValString name
            ? name.value()
            : tests.defaultInputVariable());
  }

  private static InputInRange weighed(InputInRange test) {
    return new InputInRange(
        new ConstRange(weighed(test.range().start()), weighed(test.range().end())));
  }

  private static ConstRangeBoundary weighed(ConstRangeBoundary boundary) {
    var value = new Weighed(boundary.value());
    return boundary instanceof ClosedConstRangeBoundary
        ? new ClosedConstRangeBoundary(value)
        : new OpenConstRangeBoundary(value);
  }

  private Val test(Exp test, EvalContext context) {
    budget.spend(inputSteps);
    return byShortcut(test, context);
  }

  /// An operand, of which the library may look at all: to compare it, or to show it in a warning.
  Known known(Val value) {
    budget.weigh(value);
    return new Known(value);
  }

  private Val joined(ValString first, ValString second) {
    String a = first.value();
    String b = second.value();
    budget.hold((long) a.length() + b.length());
    budget.spend((a.length() + b.length()) >> 6);
    var both = new ValString(a + b);
    if (trail() != null) trail().joined(first, second, both);
    return both;
  }

  private SecretTrail trail() {
    return scope == null ? null : scope.trail();
  }

  private Val call(FunctionInvocation call, EvalContext context) {
    int before = trail() == null ? 0 : trail().references();
    Val value = isJuel(call, context) ? withJuelRules(call, context) : super.eval(call, context);
    if (trail() != null && trail().references() > before) trail().called(call.function(), value);
    return value;
  }

  /// An expression may define a function of that name itself.
  private boolean isJuel(FunctionInvocation call, EvalContext context) {
    return call.function().equals(JuelRules.FUNCTION)
        && !evaluation.replays(Replayed.NO_JUEL_FUNCTION)
        && call.params() instanceof PositionalFunctionParameters given
        && given.params().size() == 1
        && !(context.function(JuelRules.FUNCTION, 1) instanceof ValFunction);
  }

  private Val withJuelRules(FunctionInvocation call, EvalContext context) {
    JuelRules around = juel;
    juel = new JuelRules(this, budget, evaluation);
    try {
      return eval(((PositionalFunctionParameters) call.params()).params().head(), context);
    } finally {
      juel = around;
    }
  }

  boolean replays(Replayed behavior) {
    return evaluation.replays(behavior);
  }

  boolean has(Feature feature) {
    return evaluation.has(feature);
  }

  /// A mapping has given its target a value.
  void assigned(java.util.List<String> target, Val value) {
    if (trail() != null) trail().assigned(target, value);
  }

  /// A path that may name a secret, or a cluster variable that holds some.
  private Val belowRoot(Ref ref, EvalContext context) {
    java.util.List<String> names = CollectionConverters.asJava(ref.names());
    var path = java.util.List.copyOf(names).subList(1, names.size());
    SecretSight sight = scope == null ? SecretSight.NONE : scope.sightOf(path);
    if (sight == SecretSight.NONE || hidesRoot(context)) return ref(ref, context);
    return sight == SecretSight.REFERENCE
        ? scope.beginTrail().reference(path.getLast())
        : scope.beginTrail().marked(ref(ref, context));
  }

  /// Whether the expression itself, or an earlier mapping, has given the name to something else.
  @SuppressWarnings("ReferenceEquality") // the scope gives the same object each time
  private boolean hidesRoot(EvalContext context) {
    Val seen = context.variable(SecretTrail.ROOT);
    return !(seen instanceof ValError) && seen != turn.variable(SecretTrail.ROOT);
  }

  private Val number(Val value) {
    if (value instanceof ValNumber number) budget.check(number);
    return value;
  }

  /// Variables, and members of contexts within them.
  private Val ref(Ref ref, EvalContext context) {
    var names = ref.names();
    Val value = context.variable(names.head());
    // The library warns about what is missing.
    if (value instanceof ValError) return super.eval(ref, context);
    for (names = rest(names); !names.isEmpty(); names = rest(names)) {
      Option<Object> member =
          value instanceof ValContext of
              ? of.context().variableProvider().getVariable(names.head())
              : Option.empty();
      value = member.isDefined() ? values.toVal(member.get()) : path(value, names.head(), context);
    }
    return value;
  }

  @SuppressWarnings("unchecked") // Java sees none of Scala's bounds.
  private static List<String> rest(List<String> names) {
    return (List<String>) names.tail();
  }

  private Val path(Val of, String name, EvalContext context) {
    if (of instanceof ValList list) budget.spread(list);
    Val target = isStandard ? TemporalArithmetic.withWholeSeconds(of) : of;
    return byShortcut(new PathExpression(new Known(target), name), context);
  }

  private Iterations loop(List<Tuple2<String, Exp>> iterators, EvalContext context) {
    return new Iterations(this, budget, iterators, context);
  }

  /// Evaluates without a count of its own.
  public Val byLibrary(Exp expression, EvalContext context) {
    return super.eval(expression, context);
  }
}
