package io.skep.adapter.bpmn.feel.function;

import io.skep.adapter.bpmn.feel.Budget;
import io.skep.adapter.bpmn.feel.Evaluator;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.camunda.feel.FeelEngine$;
import org.camunda.feel.context.Context;
import org.camunda.feel.impl.interpreter.BuiltinFunctions;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import scala.collection.immutable.List;

/// All functions that expressions can call but for those of the turn: our own ones before those of
/// the library, some of which [LibraryFunctions] has in another way. They pay from the [Budget] for
/// what they look at and for what they give.
public final class BuiltIns {
  /// Functions that do not look into the items of lists, and what they take: `L`ist, `N`umber,
  /// `S`tring, `C`ontext or `*`. Other arguments they would show in a warning.
  private static final Map<String, String> SHALLOW =
      Map.ofEntries(
          Map.entry("count", "L"),
          Map.entry("is empty", "L"),
          Map.entry("sublist", "LNN"),
          Map.entry("append", "LL"),
          Map.entry("concatenate", "L"),
          Map.entry("reverse", "L"),
          Map.entry("insert before", "LN*"),
          Map.entry("remove", "LN"),
          Map.entry("partition", "LN"),
          Map.entry("get value", "CS"),
          Map.entry("get or else", "**"),
          Map.entry("is defined", "*"));

  /// Items of a list that a function goes over in one step.
  private static final int ITEMS = 16;

  /// A search for a text compares so many characters in one step.
  private static final int COMPARISONS = 4_096;

  /// Bytes of memory for a character of JSON that is read at once.
  private static final int JSON_BYTES = 16;

  private static final Map<String, List<ValFunction>> BY_NAME = new HashMap<>();

  private static final scala.collection.immutable.Map<String, List<ValFunction>> LIBRARY =
      new BuiltinFunctions(FeelEngine$.MODULE$.defaultClock(), Evaluator.VALUES).functions();

  static {
    var names = LIBRARY.keysIterator();
    while (names.hasNext()) {
      String name = names.next();
      List<ValFunction> functions = EngineFunctions.none();
      var all = LIBRARY.apply(name).reverse().iterator();
      while (all.hasNext()) functions = prepend(counted(name, all.next()), functions);
      BY_NAME.put(name, functions);
    }
    EngineFunctions.forEach(
        (name, own) -> {
          List<ValFunction> functions = BY_NAME.getOrDefault(name, EngineFunctions.none());
          var all = own.reverse().iterator();
          while (all.hasNext()) functions = prepend(counted(name, all.next()), functions);
          BY_NAME.put(name, functions);
        });
  }

  private BuiltIns() {}

  /// The overloads of a function; empty if there is none.
  public static List<ValFunction> named(String name) {
    return BY_NAME.getOrDefault(name, EngineFunctions.none());
  }

  public static Set<String> names() {
    return Collections.unmodifiableSet(BY_NAME.keySet());
  }

  /// A function of the library with another body, which returns `null` to leave a call to the
  /// library.
  static List<ValFunction> replaced(String name, Function<List<Val>, Val> body) {
    return LIBRARY.apply(name).map(function -> counted(name, function, body));
  }

  /// As they were in logic version 1.
  static List<ValFunction> formerlyNamed(String name) {
    ValFunction former = EngineFunctions.former(name);
    return former == null ? named(name) : prepend(counted(name, former), named(name));
  }

  private static List<ValFunction> prepend(ValFunction function, List<ValFunction> others) {
    return new scala.collection.immutable.$colon$colon<>(function, others);
  }

  private static ValFunction counted(String name, ValFunction function) {
    return counted(name, function, LibraryFunctions.named(name));
  }

  private static ValFunction counted(
      String name, ValFunction function, Function<List<Val>, Val> body) {
    String shallow = SHALLOW.get(name);
    var surcharge = surcharge(name);
    return new ValFunction(
        function.params(),
        arguments -> {
          var budget = Budget.current();
          pay(shallow, arguments, budget);
          if (surcharge != null) surcharge.accept(arguments, budget);
          Object result = body == null ? null : body.apply(arguments);
          if (result == null) result = function.invoke().apply(arguments);
          hold(result, shallow == null ? Budget.ITEM_BYTES : Budget.PLACE_BYTES, budget);
          return result;
        },
        function.hasVarArgs());
  }

  private static void pay(String shallow, List<Val> arguments, Budget budget) {
    int count = arguments.size();
    boolean isShallow = shallow != null;
    for (int i = 0; i < count; i++) {
      Val argument = arguments.apply(i);
      if (argument instanceof ValNumber number) budget.check(number);
      isShallow = isShallow && i < shallow.length() && isA(shallow.charAt(i), argument);
    }
    for (int i = 0; i < count; i++) {
      Val argument = arguments.apply(i);
      if (!isShallow) budget.weigh(argument);
      else if (argument instanceof ValList list) budget.spend(list.itemsAsSeq().size() / ITEMS);
    }
  }

  /// What some functions take beyond looking at their arguments.
  private static BiConsumer<List<Val>, Budget> surcharge(String name) {
    return switch (name) {
      case "contains", "substring before", "substring after" -> BuiltIns::search;
      case "string join" -> BuiltIns::join;
      case "from json" -> BuiltIns::readJson;
      default -> null;
    };
  }

  private static void readJson(List<Val> arguments, Budget budget) {
    if (arguments.head() instanceof ValString json)
      budget.hold((long) JSON_BYTES * json.value().length());
  }

  private static void search(List<Val> arguments, Budget budget) {
    if (arguments.head() instanceof ValString in && arguments.apply(1) instanceof ValString text)
      budget.spend((long) in.value().length() * text.value().length() / COMPARISONS);
  }

  /// The separator comes once for each item.
  private static void join(List<Val> arguments, Budget budget) {
    if (arguments.size() > 1
        && arguments.head() instanceof ValList list
        && arguments.apply(1) instanceof ValString separator)
      budget.hold((long) list.itemsAsSeq().size() * separator.value().length());
  }

  private static boolean isA(char type, Val value) {
    return switch (type) {
      case 'L' -> value instanceof ValList;
      case 'N' -> value instanceof ValNumber;
      case 'S' -> value instanceof ValString;
      case 'C' -> value instanceof ValContext;
      default -> true;
    };
  }

  /// @param bytes for each item of a list or entry of a context
  private static void hold(Object result, int bytes, Budget budget) {
    switch (result) {
      case ValString text -> budget.hold(text.value().length());
      case ValNumber number -> budget.check(number);
      case ValList list -> budget.hold((long) bytes * list.itemsAsSeq().size());
      case ValContext context -> {
        if (context.context() instanceof Context.StaticContext entries)
          budget.hold((long) bytes * entries.variables().size());
      }
      case scala.collection.Iterable<?> values ->
          budget.hold((long) Budget.ITEM_BYTES * values.size());
      case null, default -> {}
    }
  }
}
