package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.function.TurnFunctions;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.camunda.feel.syntaxtree.ConstContext;
import org.camunda.feel.syntaxtree.ConstInputValue$;
import org.camunda.feel.syntaxtree.EveryItem;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.Filter;
import org.camunda.feel.syntaxtree.For;
import org.camunda.feel.syntaxtree.FunctionDefinition;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.In;
import org.camunda.feel.syntaxtree.InputEqualTo;
import org.camunda.feel.syntaxtree.InputGreaterOrEqual;
import org.camunda.feel.syntaxtree.InputGreaterThan;
import org.camunda.feel.syntaxtree.InputInRange;
import org.camunda.feel.syntaxtree.InputLessOrEqual;
import org.camunda.feel.syntaxtree.InputLessThan;
import org.camunda.feel.syntaxtree.SomeItem;
import org.camunda.feel.syntaxtree.UnaryTestExpression;
import org.jspecify.annotations.NullMarked;
import scala.Tuple2;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/// Finds what the parts of an expression take from outside: variables with their properties, the
/// input `?` of a unary test, and functions that are not built in or depend on the turn.
@NullMarked
final class FreeNames {
  static final String INPUT = "?";
  private static final Set<String> FUNCTIONS = FunctionNames.known();

  private final IdentityHashMap<Object, Set<List<String>>> known = new IdentityHashMap<>();

  /// In the order of the text. Empty for a constant.
  ///
  /// @param node a part of a syntax tree, as [SyntaxWalk#parts] gives them
  Set<List<String>> of(Object node) {
    Set<List<String>> paths = known.get(node);
    if (paths == null) {
      paths = new LinkedHashSet<>();
      collect(node, paths);
      if (paths.isEmpty()) paths = Set.of();
      known.put(node, paths);
    }
    return paths;
  }

  private void collect(Object node, Set<List<String>> into) {
    List<String> path = VariablePaths.pathOf(node);
    if (!path.isEmpty()) {
      into.add(path);
      return;
    }
    switch (node) {
      case ConstContext context -> define(context.entries(), into);
      case SomeItem some -> add(some.condition(), define(some.iterators(), into), into);
      case EveryItem every -> add(every.condition(), define(every.iterators(), into), into);
      case For loop -> {
        Set<String> defined = define(loop.iterators(), into);
        defined.add("partial");
        add(loop.exp(), defined, into);
      }
      case FunctionDefinition function ->
          add(function.body(), CollectionConverters.asJava(function.parameters()), into);
      case Filter filter -> {
        into.addAll(of(filter.list()));
        add(filter.filter(), List.of("item"), into);
      }
      case In in when !searchesInput(in) -> {
        into.addAll(of(in.x()));
        add(in.test(), List.of(INPUT), into);
      }
      default -> {
        if (readsInput(node)) into.add(List.of(INPUT));
        if (node instanceof FunctionInvocation call && !isConstant(call.function()))
          into.add(List.of(call.function()));
        for (Object part : SyntaxWalk.parts(node)) into.addAll(of(part));
      }
    }
  }

  /// Each entry sees the names of those before it. Returns all names.
  private Set<String> define(Seq<Tuple2<String, Exp>> entries, Set<List<String>> into) {
    var defined = new HashSet<String>();
    for (Tuple2<String, Exp> entry : CollectionConverters.asJava(entries)) {
      add(entry._2(), defined, into);
      defined.add(entry._1());
    }
    return defined;
  }

  private void add(Exp part, Collection<String> defined, Set<List<String>> into) {
    for (List<String> path : of(part)) if (!defined.contains(path.getFirst())) into.add(path);
  }

  /// Whether it has the form `"vip" in ?`, where `?` is the input of a test around it.
  static boolean searchesInput(In in) {
    return in.test() instanceof UnaryTestExpression test && test.exp() instanceof ConstInputValue$;
  }

  private static boolean isConstant(String function) {
    return FUNCTIONS.contains(function) && !TurnFunctions.NAMES.contains(function);
  }

  private static boolean readsInput(Object node) {
    return switch (node) {
      case ConstInputValue$ _, UnaryTestExpression _, InputEqualTo _, InputInRange _ -> true;
      case InputLessThan _, InputLessOrEqual _, InputGreaterThan _, InputGreaterOrEqual _ -> true;
      default -> false;
    };
  }
}
