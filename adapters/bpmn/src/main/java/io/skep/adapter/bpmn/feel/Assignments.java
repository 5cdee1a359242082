package io.skep.adapter.bpmn.feel;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Replayed;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.camunda.feel.context.Context;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFatalError;
import org.camunda.feel.syntaxtree.ValFunction;
import org.jspecify.annotations.Nullable;
import scala.Tuple2;
import scala.collection.immutable.Map$;
import scala.collection.immutable.TreeSeqMap;

/// Mappings as one expression, which gives a context of variables. [MappingSources] evaluates the
/// sources, and their values are assigned from the top. In log entries of older logic versions,
/// each source sees all that the mappings above it have assigned.
///
/// @param merging whether a target within a variable leaves the rest of what the scope has there
///   alone; else only what earlier mappings have assigned stays
record Assignments(List<Assignment> all, boolean merging, MappingPlan plan) implements Exp {
  /// @param path the variable, and the names of entries within it
  /// @param text of the source
  record Assignment(List<String> path, Exp source, String text) {
    FeelExpression expression() {
      return new FeelExpression(new ParsedExpression(source, text));
    }
  }

  Val evaluate(CountedInterpreter interpreter, Budget budget, EvalContext context) {
    if (interpreter.replays(Replayed.GROUPED_MAPPINGS))
      return new FormerMappings(interpreter, merging).evaluate(all, context);
    return new Run(interpreter, budget, context).evaluate(-1);
  }

  /// The [MappingTrace] of a mapping where each source sees all that is assigned above it.
  Val traceInOrder(int index, CountedInterpreter interpreter, Budget budget, EvalContext context) {
    return new Run(interpreter, budget, context).evaluate(index);
  }

  private final class Run {
    private final CountedInterpreter interpreter;
    private final Budget budget;
    private final EvalContext context;
    private final Map<String, Object> variables = new LinkedHashMap<>();

    /// What is written where that is not what later sources see: members were put into a variable
    /// that a local one hides.
    private final Map<String, Val> hidden = new HashMap<>();

    /// What was assigned within variables, by the path to it without the last name.
    private final Map<List<String>, Map<String, Val>> within = new HashMap<>();

    private Run(CountedInterpreter interpreter, Budget budget, EvalContext context) {
      this.interpreter = interpreter;
      this.budget = budget;
      this.context = context;
    }

    /// @param traced the mapping whose trace is the result; -1 for the variables of all
    private Val evaluate(int traced) {
      MappingSources sources = null;
      if (interpreter.has(Feature.MAPPINGS_AS_ONE_CONTEXT)) {
        sources = new MappingSources(Assignments.this, interpreter, budget, context);
        Val error = sources.evaluate(-1);
        if (error != null) return error;
      }
      for (int i = 0; i < all.size(); i++) {
        var path = all.get(i).path();
        Val value;
        if (sources != null) {
          value = sources.value(i);
        } else {
          Map<String, Object> seen = visible(path);
          value = interpreter.eval(all.get(i).source(), with(context, seen));
          if (value instanceof ValError || value instanceof ValFatalError) return value;
          if (i == traced) return MappingTrace.of(value, readBy(all.get(i), seen));
          interpreter.assigned(path, value);
          remember(path, value);
        }
        Val current = current(path.getFirst());
        if (merging) putHidden(current, path, value);
        variables.put(path.getFirst(), put(current, path, 1, value, budget));
      }
      variables.putAll(hidden);
      return context(variables);
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private void putHidden(Val visible, List<String> path, Val value) {
      String name = path.getFirst();
      if (path.size() == 1) {
        hidden.remove(name);
      } else if (hidden.containsKey(name)) {
        hidden.put(name, put(hidden.get(name), path, 1, value, budget));
      } else if (!variables.containsKey(name)) {
        Val target = context.variable(TurnScope.TARGET + name);
        boolean hasMembers = target instanceof ValContext || visible instanceof ValContext;
        if (hasMembers && target != visible) hidden.put(name, put(target, path, 1, value, budget));
      }
    }

    /// The variables so far, and for a target within one what was assigned beside it: Zeebe lets
    /// sources name that without its path.
    private Map<String, Object> visible(List<String> path) {
      if (variables.isEmpty()) return Map.of();
      var names = new HashMap<>(variables);
      for (int length = 1; length < path.size(); length++)
        names.putAll(within.getOrDefault(path.subList(0, length), Map.of()));
      budget.spend(names.size());
      return Collections.unmodifiableMap(names);
    }

    private static Map<String, Object> readBy(Assignment mapping, Map<String, Object> seen) {
      var read = new LinkedHashMap<String, Object>();
      for (List<String> path : mapping.expression().paths())
        if (seen.containsKey(path.getFirst())) read.put(path.getFirst(), seen.get(path.getFirst()));
      return read;
    }

    private void remember(List<String> path, Val value) {
      // What was assigned within the target before is gone.
      if (!within.isEmpty())
        within
            .keySet()
            .removeIf(p -> p.size() >= path.size() && p.subList(0, path.size()).equals(path));
      if (path.size() == 1) return;
      within
          .computeIfAbsent(path.subList(0, path.size() - 1), _ -> new LinkedHashMap<>())
          .put(path.getLast(), value);
    }

    /// What a target within this variable is put into, `null` if there is nothing.
    private Val current(String name) {
      var assigned = (Val) variables.get(name);
      return assigned == null && merging ? context.variable(name) : assigned;
    }
  }

  /// A scope in which these names hide others.
  static EvalContext with(EvalContext context, Map<String, Object> names) {
    if (names.isEmpty()) return context;
    scala.collection.immutable.Map<String, Val> values = Map$.MODULE$.empty();
    var visible = context;
    for (var entry : names.entrySet()) {
      var value = (Val) entry.getValue();
      if (value instanceof ValFunction) visible = visible.add(new Tuple2<>(entry.getKey(), value));
      else values = Iterations.with(values, entry.getKey(), value);
    }
    return visible.addAll(values);
  }

  /// Puts a value into a copy of a context. What is no context makes room for one.
  static Val put(@Nullable Val into, List<String> path, int at, Val value, Budget budget) {
    if (at == path.size()) return value;
    var entries = new LinkedHashMap<String, Object>();
    if (into instanceof ValContext known) ContextEntries.forEach(known.context(), entries::put);
    budget.spend(entries.size());
    budget.hold((long) Budget.ENTRY_BYTES * entries.size());
    var name = path.get(at);
    Object inner = entries.get(name);
    Val member = inner == null ? null : Evaluator.VALUES.toVal(inner);
    entries.put(name, put(member, path, at + 1, value, budget));
    return context(entries);
  }

  /// A context with entries in this order.
  static Val context(Map<String, Object> entries) {
    var ordered = TreeSeqMap.<String, Object>newBuilder();
    entries.forEach((name, value) -> ordered.addOne(new Tuple2<>(name, value)));
    return new ValContext(new Context.StaticContext(ordered.result(), Map$.MODULE$.empty()));
  }
}
