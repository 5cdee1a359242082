package io.skep.adapter.bpmn.feel;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.bpmn.feel.Assignments.Assignment;
import io.skep.adapter.bpmn.feel.MappingPlan.Name;
import io.skep.adapter.bpmn.feel.MappingPlan.Target;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFatalError;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNull$;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/// Evaluates the sources of an element's mappings. Each source is evaluated once, or twice if it
/// may need the fallback in the second case below: a trial first shows whether it does.
///
/// A source reads what it reads in Camunda ([MappingPlan]), except where Camunda loses a value:
///
/// - It sees a mapping above it that Camunda drops because a later one has an overlapping target.
/// - If its result there is or contains `null`, a path that does not exist gives what the mappings
///   above have assigned to it.
@NullMarked
final class MappingSources {
  private final Assignments mappings;
  private final MappingPlan plan;
  private final CountedInterpreter interpreter;
  private final Budget budget;
  private final EvalContext context;

  /// By mapping; `null` until it is evaluated.
  private final @Nullable Val[] values;

  private Map<String, Object> lastSeen = Map.of();

  /// The mappings that supply one name of a source.
  ///
  /// @param main as in Camunda
  /// @param fallback for paths that do not exist otherwise
  private record Suppliers(Name name, Collection<Integer> main, Collection<Integer> fallback) {}

  MappingSources(
      Assignments mappings, CountedInterpreter interpreter, Budget budget, EvalContext context) {
    this.mappings = mappings;
    this.plan = mappings.plan();
    this.interpreter = interpreter;
    this.budget = budget;
    this.context = context;
    this.values = new Val[mappings.all().size()];
  }

  /// The value of a source, after [#evaluate] has succeeded.
  Val value(int mapping) {
    return requireNonNull(values[mapping]);
  }

  /// Evaluates the sources from the top, and postpones those that need a later one.
  ///
  /// @param last ends as soon as this mapping has its value; -1 for all
  /// @return the error of the first source that fails, or `null`
  @Nullable Val evaluate(int last) {
    int left = values.length;
    // Sources that wait for each other: one of them goes without its fallback, as in Camunda.
    boolean isStuck = false;
    while (left > 0) {
      int before = left;
      for (int i = 0; i < values.length; i++) {
        budget.spend(1);
        if (values[i] != null) continue;
        List<Suppliers> suppliers = suppliers(i);
        if (!isReady(suppliers, isStuck)) continue;
        Assignment mapping = mappings.all().get(i);
        Map<String, Object> seen = seen(mapping, suppliers);
        Val value = interpreter.eval(mapping.source(), Assignments.with(context, seen));
        if (value instanceof ValError || value instanceof ValFatalError) return value;
        interpreter.assigned(mapping.path(), value);
        values[i] = value;
        lastSeen = seen;
        if (i == last) return null;
        left--;
        isStuck = false;
      }
      isStuck = left == before;
    }
    return null;
  }

  /// The names that the last evaluated source got from other mappings, with their values.
  Map<String, Object> lastSeen() {
    return lastSeen;
  }

  private List<Suppliers> suppliers(int reader) {
    List<Name> names = plan.names(reader);
    if (names.isEmpty()) return List.of();
    var all = new ArrayList<Suppliers>();
    for (Name name : names) {
      Collection<Integer> main = of(name.supplier(), name, i -> plan.supplies(i, name, reader));
      all.add(new Suppliers(name, main, of(name.earlier(), name, i -> i < reader)));
    }
    return Collections.unmodifiableList(all);
  }

  private Collection<Integer> of(@Nullable Target target, Name name, IntPredicate isSeen) {
    if (target == null) return List.of();
    var found = new TreeSet<Integer>();
    for (List<String> path : name.paths()) {
      target.collect(path, found);
      budget.spend(1L + found.size());
    }
    found.removeIf(i -> !isSeen.test(i));
    return Collections.unmodifiableCollection(found);
  }

  private boolean isReady(List<Suppliers> suppliers, boolean isStuck) {
    for (Suppliers each : suppliers) {
      // Finished entries come first in Camunda's order, so they cannot form a cycle.
      boolean needsMain = !isStuck || each.name.finished() != null;
      if (needsMain && !areEvaluated(each.main)) return false;
      if (!isStuck && !areEvaluated(each.fallback)) return false;
    }
    return true;
  }

  private boolean areEvaluated(Collection<Integer> indexes) {
    for (int i : indexes) if (values[i] == null) return false;
    return true;
  }

  @SuppressWarnings("ReferenceEquality") // the scope gives the same object each time
  private Map<String, Object> seen(Assignment mapping, List<Suppliers> suppliers) {
    if (suppliers.isEmpty()) return Map.of();
    var seen = new LinkedHashMap<String, Object>();
    var completed = new LinkedHashMap<String, Object>();
    for (Suppliers each : suppliers) {
      Name name = each.name;
      Target finished = name.finished();
      Val outer = finished == null ? variable(name.name()) : null;
      Val value = finished == null ? assign(outer, 1, each.main) : valueOf(finished, each.main);
      // A finished object hides the outer variable, also if no supplier is among its members.
      if (value == null && finished != null) value = Assignments.context(Map.of());
      if (value != null && value != outer) seen.put(name.name(), value);
      Val more = withFallback(value, each);
      if (more != null && more != value) completed.put(name.name(), more);
    }
    if (!completed.isEmpty() && !givesValue(mapping, seen)) seen.putAll(completed);
    return Collections.unmodifiableMap(seen);
  }

  /// A name's value with the paths that it lacks; the same object if there are none to add.
  private @Nullable Val withFallback(@Nullable Val given, Suppliers suppliers) {
    Name name = suppliers.name;
    Val value = given;
    for (List<String> path : name.paths()) {
      int length = existing(value, path) + 1;
      if (length > path.size()) continue;
      Target earlier = name.earlier();
      Val other = earlier == null ? variable(name.name()) : valueOf(earlier, suppliers.fallback);
      List<String> missing = path.subList(0, length);
      Val found = at(other, missing);
      if (found != null) value = Assignments.put(value, missing, 1, found, budget);
    }
    return value;
  }

  /// Tries a source. The warnings and failed assertions of that try are discarded.
  private boolean givesValue(Assignment mapping, Map<String, Object> seen) {
    EvalContext scope = Assignments.with(context, seen);
    var quiet = new NestedScope(scope.valueMapper(), scope, new Warnings());
    var open = new ArrayDeque<>(List.of(interpreter.eval(mapping.source(), quiet)));
    while (!open.isEmpty()) {
      budget.spend(1);
      switch (open.pop()) {
        case ValNull$ _, ValError _, ValFatalError _ -> {
          return false;
        }
        case ValList list -> open.addAll(CollectionConverters.asJava(list.itemsAsSeq()));
        case ValContext object ->
            ContextEntries.forEach(
                object.context(), (_, entry) -> open.add(Evaluator.VALUES.toVal(entry)));
        default -> {}
      }
    }
    return true;
  }

  /// The value that the given mappings produce for a target. Input mappings build it from scratch,
  /// and output mappings add to the existing value.
  private @Nullable Val valueOf(Target target, Collection<Integer> suppliers) {
    List<String> path = mappings.all().get(target.first()).path().subList(0, target.depth);
    Val start = mappings.merging() ? at(variable(path.getFirst()), path) : null;
    return assign(start, target.depth, suppliers);
  }

  private @Nullable Val assign(@Nullable Val start, int depth, Collection<Integer> suppliers) {
    Val value = start;
    for (int i : suppliers) {
      Val supplied = values[i];
      if (supplied != null)
        value = Assignments.put(value, mappings.all().get(i).path(), depth, supplied, budget);
    }
    return value;
  }

  private @Nullable Val variable(String name) {
    Val value = context.variable(name);
    return value instanceof ValError ? null : value;
  }

  /// How many names of a path exist. FEEL decides about the properties of lists and dates.
  private static int existing(@Nullable Val variable, List<String> path) {
    Val value = variable;
    for (int length = 1; value != null; length++) {
      if (length == path.size()) return length;
      if (!(value instanceof ValContext) && !(value instanceof ValNull$)) return path.size();
      value = member(value, path.get(length));
      if (value == null) return length;
    }
    return 0;
  }

  /// @param variable the value of the path's first name
  private static @Nullable Val at(@Nullable Val variable, List<String> path) {
    Val value = variable;
    for (String name : path.subList(1, path.size())) value = member(value, name);
    return value;
  }

  private static @Nullable Val member(@Nullable Val of, String name) {
    if (!(of instanceof ValContext object)) return null;
    var member = object.context().variableProvider().getVariable(name);
    return member.isDefined() ? Evaluator.VALUES.toVal(member.get()) : null;
  }
}
