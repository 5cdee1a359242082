package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.CountedInterpreter.Known;
import io.skep.adapter.bpmn.feel.function.ListFunctions;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.Comparison;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.Filter;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.QualifiedFunctionInvocation;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValFatalError;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNumber;
import org.jspecify.annotations.NullMarked;
import scala.Tuple2;
import scala.collection.immutable.VectorBuilder;

/// Evaluates `list[filter]`. The library marks rejected items with the string `"_"`, and so also
/// drops the items that are that string.
@NullMarked
record Filters(CountedInterpreter interpreter, ValList list, EvalContext context) {

  /// The items that meet a condition, or the item at a position.
  Val evaluate(Exp filter) {
    boolean isEmpty = list.itemsAsSeq().isEmpty();
    if (mayBePosition(filter, isEmpty)
        && interpreter.eval(filter, context) instanceof ValNumber position) return item(position);
    var matching = new VectorBuilder<Val>();
    var items = list.itemsAsSeq().iterator();
    for (boolean isFirst = true; items.hasNext(); isFirst = false) {
      Val item = items.next();
      Val result = interpreter.eval(filter, with(item));
      if (isFirst && result instanceof ValNumber position) return item(position);
      if (result instanceof ValFatalError) return result;
      if (result instanceof ValBoolean condition && condition.value()) matching.addOne(item);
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

  private Val item(ValNumber position) {
    return interpreter.byLibrary(
        new Filter(new Known(list), new ConstNumber(position.value())), context);
  }

  private EvalContext with(Val item) {
    EvalContext named = context.add(new Tuple2<>("item", item));
    return item instanceof ValContext entries ? named.merge(entries.context()) : named;
  }
}
