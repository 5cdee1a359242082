package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.MappingPlan.Name;
import io.skep.adapter.bpmn.feel.MappingPlan.Target;
import io.skep.domain.expression.RuleEffect.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the sources of an element's mappings that read something else as one context
/// ([MappingSources]) than one after another.
@NullMarked
final class MappingEffects {
  record Found(Kind kind, String text) {}

  private final List<Mapping> mappings;
  private final boolean areOutputs;
  private final MappingPlan plan;
  private final FreeNames names = new FreeNames();
  private final Map<String, Boolean> isOuter = new HashMap<>();

  private MappingEffects(List<Mapping> mappings, boolean areOutputs) {
    this.mappings = mappings;
    this.areOutputs = areOutputs;
    plan = new MappingPlan(mappings);
  }

  /// At most one for each mapping, from the top.
  static List<Found> of(List<Mapping> mappings, boolean areOutputs) {
    if (mappings.stream().allMatch(each -> each.path().size() == 1)) return List.of();
    var effects = new MappingEffects(mappings, areOutputs);
    var all = new ArrayList<Found>();
    for (int reader = 0; reader < mappings.size(); reader++) {
      Found found = effects.ofSource(reader);
      if (found != null) all.add(found);
    }
    return Collections.unmodifiableList(all);
  }

  private @Nullable Found ofSource(int reader) {
    Found first = null;
    for (Name name : plan.names(reader))
      for (List<String> path : name.paths()) {
        Found found = read(reader).contains(path) ? ofPath(reader, name, path) : null;
        if (found != null && found.kind == Kind.MISSED_MAPPING) return found;
        if (first == null) first = found;
      }
    return first;
  }

  private @Nullable Found ofPath(int reader, Name name, List<String> path) {
    Target earlier = name.earlier();
    // A property that was named alone had only what was assigned to it as a whole.
    SortedSet<Integer> formerly =
        earlier == null || earlier.depth == 1
            ? suppliers(earlier, path, i -> i < reader)
            : suppliers(
                earlier, path, i -> i < reader && mappings.get(i).path().size() == earlier.depth);
    SortedSet<Integer> now = suppliers(name.supplier(), path, i -> plan.supplies(i, name, reader));
    String reads =
        "The %s mapping to '%s' reads '%s'"
            .formatted(areOutputs ? "output" : "input", target(reader), String.join(".", path));
    for (int setter : formerly.reversed())
      if (!now.contains(setter) && !isCopyOfItself(setter))
        return missed(reader, setter, path, reads);
    for (int setter : now)
      if (!formerly.contains(setter))
        return new Found(
            Kind.CHANGED_VALUE,
            "%s. The rules of 0.4 ignore the mapping to '%s' there, and later rules give its value."
                .formatted(reads, target(setter)));
    Target finished = name.finished();
    if (finished != null && !finished.equals(earlier))
      return new Found(
          Kind.CHANGED_VALUE,
          "%s. The rules of 0.4 look for a variable '%s', and later rules use the object of that name that the mapping to '%s' writes into."
              .formatted(reads, name.name(), target(finished.first())));
    if (areOutputs || finished != null || !formerly.isEmpty()) return null;
    return new Found(
        Kind.CORRECTED,
        "%s. The rules of 0.4 give null, because a mapping above it hides the variable '%s'. Later rules give the value."
            .formatted(reads, name.name()));
  }

  private Found missed(int reader, int setter, List<String> path, String reads) {
    List<String> own = mappings.get(reader).path();
    List<String> set = mappings.get(setter).path();
    if (!own.getFirst().equals(path.getFirst()) || !set.getFirst().equals(path.getFirst()))
      return new Found(
          Kind.OUTER_VALUE,
          "%s. The rules of 0.4 give the value of the mapping to '%s', but later rules prefer another variable '%s' if there is one. To read the mapped value, put that mapping first."
              .formatted(reads, target(setter), path.getFirst()));
    boolean areSiblings = own.subList(0, own.size() - 1).equals(set.subList(0, set.size() - 1));
    return new Found(
        isPlausible(reader, setter) ? Kind.OUTER_VALUE : Kind.MISSED_MAPPING,
        "%s, %s. The rules of 0.4 give the new value, but later rules give the value from before the mappings. To read the new value, %s. To read the former one, move this mapping above the other."
            .formatted(
                reads,
                set.equals(path)
                    ? "which a mapping above it sets"
                    : "and a mapping above it sets '%s'".formatted(target(setter)),
                areSiblings
                    ? "write '%s' alone".formatted(set.getLast())
                    : "repeat the source of that mapping"));
  }

  /// Whether a correct model could be written that way: the source only saves the former value, or
  /// reads the new value from its origin too, or the inputs show no sign of an outer variable.
  private boolean isPlausible(int reader, int setter) {
    String variable = mappings.get(reader).path().getFirst();
    var origin = new HashSet<>(read(setter));
    origin.remove(mappings.get(setter).path());
    return !pathOf(reader).isEmpty()
        || (!origin.isEmpty() && read(reader).containsAll(origin))
        || (!areOutputs && !isOuter.computeIfAbsent(variable, this::readsOuter));
  }

  /// Whether a source reads a part of a variable that no mapping above it has set.
  private boolean readsOuter(String variable) {
    for (int i = 0; i < mappings.size(); i++)
      for (List<String> path : read(i))
        if (path.getFirst().equals(variable)
            && mappings.subList(0, i).stream().noneMatch(above -> overlap(above.path(), path)))
          return true;
    return false;
  }

  private static boolean overlap(List<String> one, List<String> other) {
    int length = Math.min(one.size(), other.size());
    return one.subList(0, length).equals(other.subList(0, length));
  }

  private boolean isCopyOfItself(int mapping) {
    return pathOf(mapping).equals(mappings.get(mapping).path());
  }

  private static SortedSet<Integer> suppliers(
      @Nullable Target target, List<String> path, IntPredicate isSeen) {
    if (target == null) return Collections.emptySortedSet();
    var found = new TreeSet<Integer>();
    target.collect(path, found);
    found.removeIf(i -> !isSeen.test(i));
    return Collections.unmodifiableSortedSet(found);
  }

  private Set<List<String>> read(int mapping) {
    return mappings.get(mapping).source() instanceof ParsedFeel feel
        ? names.of(feel.syntax().expression())
        : Set.of();
  }

  /// Empty unless the source is a plain path.
  private List<String> pathOf(int mapping) {
    return mappings.get(mapping).source() instanceof ParsedFeel feel
        ? VariablePaths.pathOf(feel.syntax().expression())
        : List.of();
  }

  private String target(int mapping) {
    return String.join(".", mappings.get(mapping).path());
  }
}
