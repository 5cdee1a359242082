package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.CountedInterpreter.Known;
import io.skep.adapter.bpmn.feel.function.ListFunctions;
import io.skep.adapter.bpmn.feel.syntax.EscapedSyntax;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.ConstBool;
import org.camunda.feel.syntaxtree.ConstInputValue$;
import org.camunda.feel.syntaxtree.ConstList;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.InputEqualTo;
import org.camunda.feel.syntaxtree.InputGreaterOrEqual;
import org.camunda.feel.syntaxtree.InputGreaterThan;
import org.camunda.feel.syntaxtree.InputInRange;
import org.camunda.feel.syntaxtree.InputLessOrEqual;
import org.camunda.feel.syntaxtree.InputLessThan;
import org.camunda.feel.syntaxtree.PathExpression;
import org.camunda.feel.syntaxtree.UnaryTestExpression;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNull$;
import org.jspecify.annotations.NullMarked;
import scala.Tuple2;

/// Evaluates a unary test that is an expression, in a table cell or after `in`, as the DMN standard
/// defines it.
///
/// The library defines `?` only after an evaluation without it has failed. That failure is lost
/// inside a list, a context or a variable number of arguments.
@NullMarked
record UnaryTests(CountedInterpreter interpreter, Budget budget, Val input, EvalContext context) {
  private static final String INPUT = "?";

  /// Whether the input passes the test: a boolean, or FEEL's null.
  Val evaluate(Exp test) {
    if (test instanceof EscapedSyntax both) return evaluate(both.standard());
    // The library takes every true result for a match, which is meant for conditions.
    if (test instanceof ConstBool literal && literal.value())
      return interpreter.eval(new InputEqualTo(test), context);
    if (!usesInput(test)) return compareWith(test);
    // In a cell such as `"vip" in ?`, the symbol is the input of the cell.
    boolean isNested = !(context.variable(INPUT) instanceof ValError);
    if (isNested && isPathOfInput(test)) return compareWith(test);
    Val result = interpreter.eval(test, context.add(new Tuple2<>(INPUT, input)));
    if (result instanceof ValBoolean) return result;
    return isNested ? compareWith(test) : ValNull$.MODULE$;
  }

  private Val compareWith(Exp test) {
    if (test instanceof ConstList list && list.items().exists(UnaryTests::isRange))
      return new ValBoolean(list.items().exists(this::matchesItem));
    Val value = interpreter.operand(test, context);
    // The library finds other inputs in a list, but compares contexts by identity.
    boolean mayHaveContext = input instanceof ValContext || input instanceof ValList;
    if (mayHaveContext && value instanceof ValList list && ListFunctions.contains(list, input))
      return new ValBoolean(true);
    return interpreter.byShortcut(new UnaryTestExpression(new Known(value)), context);
  }

  private boolean matchesItem(Exp item) {
    Exp test = isRange(item) ? item : new InputEqualTo(item);
    return interpreter.eval(test, context) instanceof ValBoolean result && result.value();
  }

  private static boolean isRange(Exp item) {
    return item instanceof InputInRange
        || item instanceof InputLessThan
        || item instanceof InputLessOrEqual
        || item instanceof InputGreaterThan
        || item instanceof InputGreaterOrEqual;
  }

  private boolean usesInput(Object node) {
    if (node instanceof ConstInputValue$) return true;
    for (Object part : SyntaxWalk.parts(node)) {
      budget.spend(1);
      if (usesInput(part)) return true;
    }
    return false;
  }

  private static boolean isPathOfInput(Exp test) {
    return test instanceof PathExpression path
        ? isPathOfInput(path.path())
        : test instanceof ConstInputValue$;
  }
}
