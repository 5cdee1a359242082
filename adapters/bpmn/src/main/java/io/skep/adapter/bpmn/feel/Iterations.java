package io.skep.adapter.bpmn.feel;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.function.Predicate;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.ConstNull$;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.Filter;
import org.camunda.feel.syntaxtree.IterationContext;
import org.camunda.feel.syntaxtree.Not;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFatalError;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import scala.Tuple2;
import scala.collection.immutable.List;
import scala.collection.immutable.Map;
import scala.collection.immutable.Map$;
import scala.collection.immutable.Vector;
import scala.collection.immutable.Vector$;
import scala.jdk.javaapi.CollectionConverters;
import scala.math.BigDecimal;

/// Evaluates one `for`, `some` or `every`, item by item. The library makes lists of all ranges and
/// of all combinations first.
final class Iterations {
  private final CountedInterpreter interpreter;
  private final Budget budget;
  private final EvalContext context;
  private final java.util.List<Source> sources = new ArrayList<>(1);

  /// The result if there is nothing to go over, else `null`.
  private Val failure;

  /// What one of the iterators goes over.
  private record Source(String name, Iterable<Val> values) {}

  Iterations(
      CountedInterpreter interpreter,
      Budget budget,
      List<Tuple2<String, Exp>> iterators,
      EvalContext context) {
    this.interpreter = interpreter;
    this.budget = budget;
    this.context = context;
    var each = iterators.iterator();
    while (each.hasNext()) {
      var iterator = each.next();
      sources.add(new Source(iterator._1(), values(iterator._2())));
    }
  }

  /// Whether a condition holds for one of the combinations; null if that is not known.
  Val some(Exp condition) {
    return search(condition, true);
  }

  /// Whether a condition holds for all combinations; null if that is not known.
  Val every(Exp condition) {
    return search(condition, false);
  }

  /// @param sought the result of the condition that ends the search
  private Val search(Exp condition, boolean sought) {
    if (failure != null) return failure;
    Val[] result = {new ValBoolean(!sought)};
    forEach(
        variables -> {
          Val found = interpreter.eval(condition, context.addAll(variables));
          boolean isBoolean = found instanceof ValBoolean;
          if (found instanceof ValFatalError
              || (isBoolean && ((ValBoolean) found).value() == sought)) {
            result[0] = found;
            return false;
          }
          // The first that is neither is worth a warning.
          if (!isBoolean && !(result[0] instanceof ValNull$))
            result[0] = interpreter.eval(new Not(interpreter.known(found)), context);
          return true;
        });
    return result[0];
  }

  /// The values of an expression for all combinations. It sees those before it as `partial`.
  Val list(Exp expression) {
    if (failure != null) return failure;
    var results = new Results();
    forEach(
        variables -> {
          budget.hold(Budget.ITEM_BYTES);
          var all = with(variables, "partial", new ValList(results.values));
          results.add(interpreter.eval(expression, context.addAll(all)));
          return true;
        });
    return new ValList(results.values);
  }

  private static final class Results {
    private Vector<Val> values = Vector$.MODULE$.empty();

    @SuppressWarnings("unchecked") // Java sees none of Scala's bounds.
    void add(Val value) {
      values = (Vector<Val>) values.$colon$plus(value);
    }
  }

  private Iterable<Val> values(Exp iterator) {
    if (iterator instanceof IterationContext range) {
      Val from = interpreter.eval(range.start(), context);
      Val to = interpreter.eval(range.end(), context);
      if (from instanceof ValNumber first && to instanceof ValNumber last)
        return () -> new Numbers(first.value(), last.value());
      return fail(
          interpreter.byLibrary(
              new IterationContext(interpreter.known(from), interpreter.known(to)), context));
    }
    Val items = interpreter.eval(iterator, context);
    if (items instanceof ValList list) return CollectionConverters.asJava(list.itemsAsSeq());
    // A filter asks for a list as well, and warns in the same words.
    return fail(
        interpreter.eval(new Filter(interpreter.known(items), ConstNull$.MODULE$), context));
  }

  private Iterable<Val> fail(Val reason) {
    if (failure == null) failure = reason instanceof ValError ? ValNull$.MODULE$ : reason;
    return java.util.List.of();
  }

  /// @param body receives the variables of a combination, and returns whether to continue
  private void forEach(Predicate<Map<String, Val>> body) {
    forEach(0, Map$.MODULE$.empty(), body);
  }

  @SuppressWarnings("unchecked") // Java sees none of Scala's bounds.
  static Map<String, Val> with(Map<String, Val> variables, String name, Val value) {
    return (Map<String, Val>) variables.updated(name, value);
  }

  private boolean forEach(int at, Map<String, Val> outer, Predicate<Map<String, Val>> body) {
    if (at == sources.size()) return body.test(outer);
    var source = sources.get(at);
    for (Val value : source.values()) {
      budget.spend(1);
      // Of two iterators with the same name the first counts.
      var variables = outer.contains(source.name()) ? outer : with(outer, source.name(), value);
      if (!forEach(at + 1, variables, body)) return false;
    }
    return true;
  }

  /// Counts up or down, to the last number that is not beyond the end.
  private static final class Numbers implements Iterator<Val> {
    private static final BigDecimal ONE = BigDecimal.valueOf(1);

    private final BigDecimal last;
    private final boolean up;
    private BigDecimal next;

    Numbers(BigDecimal first, BigDecimal last) {
      this.next = first;
      this.last = last;
      this.up = first.compare(last) < 0;
    }

    @Override
    public boolean hasNext() {
      int order = next.compare(last);
      return order == 0 || order < 0 == up;
    }

    @Override
    public Val next() {
      var number = new ValNumber(next);
      next = up ? next.$plus(ONE) : next.$minus(ONE);
      return number;
    }
  }
}
