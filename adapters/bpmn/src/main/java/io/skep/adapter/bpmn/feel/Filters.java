package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.CountedInterpreter.Known;
import io.skep.adapter.bpmn.feel.Shortcuts.Paid;
import io.skep.adapter.bpmn.feel.function.ListFunctions;
import io.skep.domain.engine.Feature;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.ArithmeticNegation;
import org.camunda.feel.syntaxtree.Comparison;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.Filter;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.QualifiedFunctionInvocation;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFatalError;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import scala.Tuple2;
import scala.collection.immutable.VectorBuilder;

/// Evaluates `list[filter]`.
///
/// @param keys `null` if the interpreter must evaluate the filter for each item
@NullMarked
record Filters(
    CountedInterpreter interpreter,
    Budget budget,
    ValList list,
    EvalContext context,
    @Nullable FilterKeys keys) {
  static final String ITEM = "item";

  private static final Val FALSE = new ValBoolean(false);

  /// The items that meet a condition, or the item at a position.
  Val evaluate(Exp filter) {
    boolean isEmpty = list.itemsAsSeq().isEmpty();
    if (mayBePosition(filter, isEmpty)
        && interpreter.eval(filter, context) instanceof ValNumber position)
      return item(new Known(list), position);
    var matching = new VectorBuilder<Val>();
    var items = list.itemsAsSeq().iterator();
    for (int i = 0; items.hasNext(); i++) {
      Val item = items.next();
      Val result = test(filter, i, item);
      if (i == 0 && result instanceof ValNumber position) return item(new Known(list), position);
      if (result instanceof ValFatalError) return result;
      if (result instanceof ValBoolean condition && condition.value()) matching.addOne(item);
    }
    return ListFunctions.list(matching);
  }

  /// The library's results and charges, for models without [Feature#STANDARD_EXPRESSIONS]. It
  /// reports an error only for the first item. It marks the other rejected items with the string
  /// `"_"`, and so also drops the items that are that string.
  Val evaluateAsLibrary(Exp filter) {
    if (filter instanceof ConstNumber
        || (filter instanceof ArithmeticNegation minus && minus.x() instanceof ConstNumber))
      return interpreter.byLibrary(new Filter(new Known(list), filter), context);
    interpreter.eval(new Known(list), context);
    if (mayBePosition(filter, false)
        && interpreter.eval(filter, context) instanceof ValNumber position)
      return item(new Paid(list), position);
    var matching = new VectorBuilder<Val>();
    var items = list.itemsAsSeq().iterator();
    for (int i = 0; items.hasNext(); i++) {
      Val item = items.next();
      Val result = test(filter, i, item);
      if (i == 0 && result instanceof ValNumber position) return item(new Paid(list), position);
      if (i == 0 && result instanceof ValFatalError) return result;
      if (i == 0 && result instanceof ValError) return ValNull$.MODULE$;
      if (!(result instanceof ValBoolean condition && condition.value())) continue;
      if (i > 0 && (item instanceof ValError || item instanceof ValFatalError))
        return ValNull$.MODULE$;
      if (i == 0 || !(item instanceof ValString text && text.value().equals("_")))
        matching.addOne(item);
    }
    return ListFunctions.list(matching);
  }

  /// Whether to evaluate the filter without an item first. A call is evaluated for the first item
  /// instead, because it may fail without one. `count` cannot, and `list[count(list)]` is usual.
  private static boolean mayBePosition(Exp filter, boolean isEmpty) {
    if (filter instanceof FunctionInvocation call)
      return isEmpty && call.function().equals("count");
    return !(filter instanceof Comparison || filter instanceof QualifiedFunctionInvocation);
  }

  private Val item(Exp of, ValNumber position) {
    return interpreter.byLibrary(new Filter(of, new ConstNumber(position.value())), context);
  }

  private Val test(Exp filter, int position, Val item) {
    if (keys == null) return interpreter.eval(filter, with(item));
    if (position == 0) keys.begin(list);
    if (keys.rejects(position)) return FALSE;
    EvalContext scope = with(item);
    long before = budget.stepsLeft();
    Val result = interpreter.eval(filter, scope);
    if (result instanceof ValBoolean isMet && !isMet.value())
      keys.rejected(position, item, scope, before - budget.stepsLeft());
    return result;
  }

  private EvalContext with(Val item) {
    EvalContext named = context.add(new Tuple2<>(ITEM, item));
    return item instanceof ValContext entries ? named.merge(entries.context()) : named;
  }
}
