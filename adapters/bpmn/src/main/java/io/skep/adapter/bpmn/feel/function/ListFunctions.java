package io.skep.adapter.bpmn.feel.function;

import io.skep.adapter.bpmn.feel.Budget;
import io.skep.adapter.bpmn.feel.Evaluator;
import io.skep.adapter.bpmn.feel.Instants;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.camunda.feel.impl.interpreter.ValComparator;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.syntaxtree.ValList;
import scala.collection.immutable.$colon$colon;
import scala.collection.immutable.Vector;
import scala.collection.immutable.VectorBuilder;

/// FEEL functions that compare the items of lists with each other. The library's versions may
/// compare every pair of items, or continue after an error that must end the evaluation.
public final class ListFunctions {
  private static final ValComparator COMPARATOR = new ValComparator(Evaluator.VALUES);

  private ListFunctions() {}

  /// An item, equal to others if FEEL finds their keys equal. Pays for each comparison.
  private record Item(Val value, Val key, Budget budget) {
    @Override
    public int hashCode() {
      return COMPARATOR.hashCode(key);
    }

    @Override
    public boolean equals(Object other) {
      budget.spend(1);
      return other instanceof Item item && COMPARATOR.equals(key, item.key);
    }
  }

  /// How often each item comes, in the order of the first ones.
  private static Map<Item, Integer> counts(ValList list, UnaryOperator<Val> key) {
    var budget = Budget.current();
    var counts = new LinkedHashMap<Item, Integer>();
    var items = list.itemsAsSeq().iterator();
    while (items.hasNext()) {
      Val item = items.next();
      counts.merge(new Item(item, key.apply(item), budget), 1, Integer::sum);
    }
    return counts;
  }

  /// Whether an item equals the value by FEEL's `=`. The caller must have weighed the list.
  public static boolean contains(ValList list, Val value) {
    var items = list.itemsAsSeq().iterator();
    while (items.hasNext()) {
      Val item = items.next();
      if (item.getClass() != value.getClass()) continue;
      // Each comparison visits the value again.
      if (value instanceof ValContext || value instanceof ValList) Budget.current().weigh(value);
      if (COMPARATOR.equals(item, value) || Instants.areSame(item, value)) return true;
    }
    return false;
  }

  static Val distinct(ValList list, UnaryOperator<Val> key) {
    return repeated(list, key, 1);
  }

  static Val duplicates(ValList list, UnaryOperator<Val> key) {
    return repeated(list, key, 2);
  }

  private static Val repeated(ValList list, UnaryOperator<Val> key, int times) {
    var values = new VectorBuilder<Val>();
    counts(list, key)
        .forEach(
            (item, count) -> {
              if (count >= times) values.addOne(item.value());
            });
    return list(values);
  }

  static Val union(ValList lists, UnaryOperator<Val> key) {
    var all = new VectorBuilder<Val>();
    var each = lists.itemsAsSeq().iterator();
    while (each.hasNext()) {
      Val item = each.next();
      if (item instanceof ValList list) all.addAll(list.itemsAsSeq());
      else all.addOne(item);
    }
    return distinct((ValList) list(all), key);
  }

  /// @param precedes says of two items whether the first comes before the second
  static Val sort(ValList list, ValFunction precedes) {
    Val[] items = new Val[list.itemsAsSeq().size()];
    list.itemsAsSeq().copyToArray(items);
    try {
      Arrays.sort(
          items, (x, y) -> isBefore(x, y, precedes) ? -1 : isBefore(y, x, precedes) ? 1 : 0);
    } catch (IllegalArgumentException e) {
      return new ValError(
          "fail to sort list by given precedes function: %s".formatted(e.getMessage()));
    }
    var sorted = new VectorBuilder<Val>();
    for (Val item : items) sorted.addOne(item);
    return list(sorted);
  }

  private static boolean isBefore(Val x, Val y, ValFunction precedes) {
    var arguments = new $colon$colon<>(x, EngineFunctions.only(y));
    Object result = precedes.invoke().apply(arguments);
    if (result instanceof ValBoolean bool) return bool.value();
    throw new IllegalArgumentException("expected boolean but found '%s'".formatted(result));
  }

  public static Val list(VectorBuilder<Val> items) {
    Vector<Val> vector = items.result();
    return new ValList(vector);
  }
}
