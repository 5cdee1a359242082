package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.CountedInterpreter.Known;
import org.camunda.feel.context.VariableProvider;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.Conjunction;
import org.camunda.feel.syntaxtree.ConstContext;
import org.camunda.feel.syntaxtree.Disjunction;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.If;
import org.camunda.feel.syntaxtree.PathExpression;
import org.camunda.feel.syntaxtree.UnaryTestExpression;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFatalError;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import org.jspecify.annotations.NullMarked;
import scala.Option;
import scala.Tuple2;
import scala.collection.immutable.Map;
import scala.collection.immutable.Seq;
import scala.collection.immutable.SeqMap$;

/// Evaluates frequent parts of expressions faster than the library does, with the same results,
/// warnings and charges. Operands of unusual types go back to the library, which words the
/// warnings.
@NullMarked
record Shortcuts(CountedInterpreter interpreter) {

  /// An operand that is evaluated and paid for. Unlike [Known], it takes no further step.
  record Paid(Val value) implements Exp {}

  Val evaluate(Exp expression, EvalContext context) {
    if (expression instanceof Conjunction and) return and(and, context);
    if (expression instanceof Disjunction or) return or(or, context);
    if (expression instanceof If choice) return choice(choice, context);
    if (expression instanceof PathExpression path) return path(path, context);
    if (expression instanceof ConstContext entries) return entries(entries, context);
    if (expression instanceof UnaryTestExpression test) return test(test, context);
    return interpreter.byLibrary(expression, context);
  }

  private Val and(Conjunction and, EvalContext context) {
    Val x = interpreter.eval(and.x(), context);
    if (!(x instanceof ValBoolean first))
      return interpreter.byLibrary(new Conjunction(new Paid(x), and.y()), context);
    if (!first.value()) return x;
    Val y = interpreter.eval(and.y(), context);
    return y instanceof ValBoolean
        ? y
        : interpreter.byLibrary(new Conjunction(new Paid(x), new Paid(y)), context);
  }

  private Val or(Disjunction or, EvalContext context) {
    Val x = interpreter.eval(or.x(), context);
    if (!(x instanceof ValBoolean first))
      return interpreter.byLibrary(new Disjunction(new Paid(x), or.y()), context);
    if (first.value()) return x;
    Val y = interpreter.eval(or.y(), context);
    return y instanceof ValBoolean
        ? y
        : interpreter.byLibrary(new Disjunction(new Paid(x), new Paid(y)), context);
  }

  private Val choice(If choice, EvalContext context) {
    Val condition = interpreter.eval(choice.condition(), context);
    return condition instanceof ValBoolean isMet
        ? interpreter.eval(isMet.value() ? choice.statement() : choice.elseStatement(), context)
        : interpreter.byLibrary(
            new If(new Paid(condition), choice.statement(), choice.elseStatement()), context);
  }

  @SuppressWarnings("unchecked") // Java sees none of Scala's bounds.
  private Val path(PathExpression path, EvalContext context) {
    Val of = interpreter.eval(path.path(), context);
    if (of instanceof ValList list && list.itemsAsSeq().forall(item -> item instanceof ValContext))
      return new ValList(
          (Seq<Val>) list.itemsAsSeq().map(item -> member(item, path.key(), context)));
    return member(of, path.key(), context);
  }

  private Val member(Val of, String name, EvalContext context) {
    if (of instanceof ValContext entries) {
      Option<Object> member = entries.context().variableProvider().getVariable(name);
      // The warning would list all names of the context.
      if (member.isEmpty() && discardsWarnings(context)) return ValNull$.MODULE$;
      Val value = member.isEmpty() ? null : context.valueMapper().toVal(member.get());
      if (value != null && !(value instanceof ValError)) return value;
    }
    return interpreter.byLibrary(new PathExpression(new Paid(of), name), context);
  }

  /// `input in list`. If the input is no item, the library writes the whole list into a warning.
  private Val test(UnaryTestExpression test, EvalContext context) {
    Val input = discardsWarnings(context) ? CountedInterpreter.input(context) : ValNull$.MODULE$;
    if (!isNumberOrString(input)) return interpreter.byLibrary(test, context);
    Val value = interpreter.eval(test.exp(), context);
    if (value instanceof ValList list && list.itemsAsSeq().forall(Shortcuts::isNumberOrString))
      return new ValBoolean(list.itemsAsSeq().contains(input));
    if (!(value instanceof ValFatalError))
      return interpreter.byLibrary(new UnaryTestExpression(new Paid(value)), context);
    // The library defines `?` only after an evaluation without it has failed.
    Val result = interpreter.eval(test.exp(), context.add(new Tuple2<>("?", input)));
    return result instanceof ValBoolean ? result : ValNull$.MODULE$;
  }

  private static boolean isNumberOrString(Val value) {
    return value instanceof ValNumber || value instanceof ValString;
  }

  private static boolean discardsWarnings(EvalContext context) {
    return context.failureCollector() instanceof Warnings warnings && warnings.isFull();
  }

  /// The library copies all earlier entries for each one that it adds.
  @SuppressWarnings("unchecked") // Java sees none of Scala's bounds.
  private Val entries(ConstContext literal, EvalContext context) {
    Map<String, Object> variables = SeqMap$.MODULE$.empty();
    EvalContext made = EvalContext.empty(context.valueMapper());
    for (var entries = literal.entries().iterator(); entries.hasNext(); ) {
      var entry = entries.next();
      Val value = interpreter.eval(entry._2(), context.merge(made));
      if (value.toEither().isLeft()) return value.toEither().swap().toOption().get();
      if (value instanceof ValFunction) {
        made = made.add(new Tuple2<>(entry._1(), value));
        continue;
      }
      variables = (Map<String, Object>) variables.updated(entry._1(), value);
      made =
          new EvalContext(
              made.valueMapper(),
              new VariableProvider.StaticVariableProvider(variables),
              made.functionProvider(),
              made.failureCollector());
    }
    return new ValContext(made);
  }
}
