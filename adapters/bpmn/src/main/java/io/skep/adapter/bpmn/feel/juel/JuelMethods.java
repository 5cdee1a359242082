package io.skep.adapter.bpmn.feel.juel;

import io.skep.adapter.bpmn.feel.Budget;
import io.skep.adapter.bpmn.feel.ContextEntries;
import io.skep.adapter.bpmn.feel.Evaluator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/// Properties, and the methods of Java and Spin that FEEL lacks. Within `juel()` a method is a
/// function of the same name whose first argument is the target.
public final class JuelMethods {
  /// The functions that exist only within `juel()`.
  public static final Set<String> NAMES =
      Set.of(
          "S",
          "boolValue",
          "containsKey",
          "doubleValue",
          "elements",
          "empty",
          "equals",
          "get",
          "isEmpty",
          "item",
          "keySet",
          "numberValue",
          "prop",
          "size",
          "stringValue",
          "toString",
          "values");

  private static final Val NULL = ValNull$.MODULE$;

  private final Budget budget;

  JuelMethods(Budget budget) {
    this.budget = budget;
  }

  /// Null if FEEL's function of this name applies.
  ///
  /// @param arguments at least one
  @Nullable Val call(String name, List<Val> arguments) {
    Val target = arguments.getFirst();
    Val last = arguments.getLast();
    return switch (name + "/" + arguments.size()) {
      case "empty/1" -> new ValBoolean(target instanceof ValNull$ || length(target) == 0);
      case "isEmpty/1" -> {
        if (length(target) < 0) throw wrongTarget(name, "a string, a list or an object", target);
        yield new ValBoolean(length(target) == 0);
      }
      case "size/1" -> {
        if (target instanceof ValString || length(target) < 0)
          throw wrongTarget(name, "a list or an object", target);
        yield JuelNumbers.of(length(target));
      }
      case "equals/2" -> new ValBoolean(areSame(target(name, target), last));
      case "contains/2" -> {
        if (!(target instanceof ValList list))
          throw wrongTarget(name, "a string or a list", target);
        yield new ValBoolean(items(list).stream().anyMatch(item -> areSame(item, last)));
      }
      case "containsKey/2" -> new ValBoolean(member(object(name, target), last) != null);
      case "keySet/1" ->
          list(entries(object(name, target)).keySet().stream().<Val>map(ValString::new).toList());
      case "values/1" -> list(new ArrayList<>(entries(object(name, target)).values()));
      case "item/2" -> item(target, last);
      case "get/2" -> get(target(name, target), last);
      case "prop/2" -> {
        Val member = member(object(name, target), last);
        if (member == null) throw JuelFailure.expected("the name of a JSON property", last);
        yield member;
      }
      case "elements/1" -> typed(name, target, ValList.class, "a list");
      case "stringValue/1" -> typed(name, target, ValString.class, "a string");
      case "boolValue/1" -> typed(name, target, ValBoolean.class, "a boolean");
      case "numberValue/1" -> typed(name, target, ValNumber.class, "a number");
      case "doubleValue/1" ->
          JuelNumbers.ofDouble(
              JuelNumbers.toDouble(typed(name, target, ValNumber.class, "a number")));
      case "substring/2", "substring/3" -> substring(arguments);
      default -> null;
    };
  }

  /// `target[key]` and `target.key`. A null target, a missing member and an index out of range give
  /// null. Lists count from 0.
  Val item(Val target, Val key) {
    if (target instanceof ValNull$ || key instanceof ValNull$) return NULL;
    if (target instanceof ValContext object) {
      Val member = member(object, key);
      return member == null ? NULL : member;
    }
    if (target instanceof ValList list) {
      long index = index(key);
      budget.spend(list.itemsAsSeq().size() >> 4);
      return index < 0 || index >= length(list) ? NULL : list.itemsAsSeq().apply((int) index);
    }
    String name = key instanceof ValString text ? text.value() : key.toString();
    if (target instanceof ValString text) {
      budget.weigh(text);
      if (name.equals("empty")) return new ValBoolean(text.value().isEmpty());
      if (name.equals("blank")) return new ValBoolean(text.value().isBlank());
    }
    Val property = JuelDates.property(target, name);
    if (property != null) return property;
    throw JuelFailure.expected("a value with the property " + JuelFailure.quote(name), target);
  }

  /// Java's `equals()`, which converts nothing.
  boolean areSame(Val x, Val y) {
    budget.spend(1);
    return switch (x) {
      case ValNumber _ ->
          y instanceof ValNumber
              && JuelNumbers.isDouble(x) == JuelNumbers.isDouble(y)
              && JuelNumbers.compare(x, y) == 0;
      case ValList first -> y instanceof ValList second && areSame(items(first), items(second));
      case ValContext first -> {
        if (!(y instanceof ValContext second)) yield false;
        Map<String, Val> own = entries(first);
        Map<String, Val> other = entries(second);
        yield own.keySet().equals(other.keySet())
            && areSame(List.copyOf(own.values()), own.keySet().stream().map(other::get).toList());
      }
      default -> {
        budget.weigh(x);
        boolean areDates = JuelDates.parse(x) != null && JuelDates.parse(y) != null;
        yield (areDates && JuelDates.areDates(x, y)) ? JuelDates.compare(x, y) == 0 : x.equals(y);
      }
    };
  }

  private boolean areSame(List<Val> first, List<Val> second) {
    if (first.size() != second.size()) return false;
    for (int i = 0; i < first.size(); i++) if (!areSame(first.get(i), second.get(i))) return false;
    return true;
  }

  /// The target of a method call, which must not be null.
  static Val target(String method, Val value) {
    if (value instanceof ValNull$) throw wrongTarget(method, "a value", value);
    return value;
  }

  private Val get(Val target, Val key) {
    if (target instanceof ValList && (index(key) < 0 || index(key) >= length(target)))
      throw JuelFailure.expected("an index into a list of " + length(target) + " items", key);
    return item(target, target instanceof ValList ? JuelNumbers.of(index(key)) : key);
  }

  private static long index(Val key) {
    if (key instanceof ValString text && !text.value().matches("[-+]?\\d{1,9}"))
      throw JuelFailure.expected("an index into a list", key);
    return JuelNumbers.toLong(key);
  }

  /// With FEEL's arguments, a position from 1 and a length, but with Java's range check.
  private Val substring(List<Val> arguments) {
    String text = typed("substring", arguments.getFirst(), ValString.class, "a string").value();
    long from = JuelNumbers.toLong(arguments.get(1)) - 1;
    long to = arguments.size() == 2 ? text.length() : from + JuelNumbers.toLong(arguments.get(2));
    if (from < 0 || to < from || to > text.length())
      throw new JuelFailure(
          "Expected a substring within %d characters, but got the range from %d to %d"
              .formatted(text.length(), from, to));
    budget.hold(to - from);
    return new ValString(text.substring((int) from, (int) to));
  }

  /// -1 for a value that is not a string, a list or an object.
  private int length(Val value) {
    return switch (value) {
      case ValString text -> text.value().length();
      case ValList list -> list.itemsAsSeq().size();
      case ValContext object -> {
        int size = object.context().variableProvider().keys().size();
        budget.spend(size);
        yield size;
      }
      default -> -1;
    };
  }

  private static @Nullable Val member(ValContext object, Val key) {
    String name = key instanceof ValString text ? text.value() : key.toString();
    var member = object.context().variableProvider().getVariable(name);
    return member.isDefined() ? Evaluator.VALUES.toVal(member.get()) : null;
  }

  private List<Val> items(ValList list) {
    budget.weigh(list);
    return List.copyOf(CollectionConverters.asJava(list.itemsAsSeq()));
  }

  private Map<String, Val> entries(ValContext object) {
    budget.weigh(object);
    var entries = new LinkedHashMap<String, Val>();
    ContextEntries.forEach(
        object.context(), (name, value) -> entries.put(name, Evaluator.VALUES.toVal(value)));
    budget.holdItems(entries.size(), Budget.ENTRY_BYTES);
    return entries;
  }

  private static Val list(List<Val> items) {
    return new ValList(CollectionConverters.asScala(items).toVector());
  }

  private static ValContext object(String method, Val target) {
    return typed(method, target, ValContext.class, "an object");
  }

  private static <T extends Val> T typed(String method, Val target, Class<T> type, String what) {
    if (!type.isInstance(target)) throw wrongTarget(method, what, target);
    return type.cast(target);
  }

  private static JuelFailure wrongTarget(String method, String what, Val target) {
    return JuelFailure.expected("%s for %s()".formatted(what, method), target);
  }
}
