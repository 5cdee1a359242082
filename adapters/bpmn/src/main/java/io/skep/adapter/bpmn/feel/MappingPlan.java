package io.skep.adapter.bpmn.feel;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Says for each name in the sources of an element's mappings which other mappings can supply it.
/// Mappings are identified by their index.
///
/// Camunda evaluates the mappings as one context, in which each object stands at the position of
/// its first mapping. A source therefore sees the finished entries before it, in every object
/// around its target, but not these unfinished objects themselves.
@NullMarked
final class MappingPlan {
  private final List<List<Name>> names = new ArrayList<>();

  /// The lowest index of a mapping that writes to the same place, around it or inside it.
  private final int[] firstOverlap;

  /// The highest such index.
  private final int[] lastOverlap;

  private final Target root = new Target(0);

  /// A variable or member that mappings write to or into.
  static final class Target {
    /// The length of its path.
    final int depth;

    private final Map<String, Target> members = new HashMap<>(2);

    /// The mappings to exactly this place.
    private final List<Integer> own = new ArrayList<>(1);

    /// Those, and the mappings to places inside it.
    private final List<Integer> all = new ArrayList<>(1);

    private Target(int depth) {
      this.depth = depth;
    }

    /// The first mapping to or into it.
    int first() {
      return all.getFirst();
    }

    /// Adds the mappings that can change what a path gives. The path's first name is this target.
    void collect(List<String> path, Collection<Integer> into) {
      Target at = this;
      for (String name : path.subList(1, path.size())) {
        into.addAll(at.own);
        at = at.members.get(name);
        if (at == null) return;
      }
      into.addAll(at.all);
    }
  }

  /// A name that a source reads and that mappings write to.
  ///
  /// @param paths the name, each time with the members that follow it in the source
  /// @param finished the entry that Camunda gives for it; `null` if that is the scope's variable
  /// @param variable the variable of this name, `null` if no mapping writes to it
  /// @param earlier what the mappings above have set under this name; `null` if nothing
  record Name(
      String name,
      List<List<String>> paths,
      @Nullable Target finished,
      @Nullable Target variable,
      @Nullable Target earlier) {
    /// The target whose mappings can [supply][MappingPlan#supplies] the name.
    @Nullable Target supplier() {
      return finished != null ? finished : variable;
    }
  }

  MappingPlan(List<Mapping> mappings) {
    firstOverlap = new int[mappings.size()];
    lastOverlap = new int[mappings.size()];
    for (int i = 0; i < mappings.size(); i++) add(mappings.get(i).path(), i);
    for (int i = 0; i < mappings.size(); i++) {
      var targets = new ArrayList<>(List.of(root));
      for (String name : mappings.get(i).path()) targets.add(targets.getLast().members.get(name));
      findOverlaps(targets, i);
      names.add(namesOf(mappings.get(i), targets, i));
    }
  }

  private void add(List<String> path, int index) {
    Target at = root;
    for (String name : path) {
      int depth = at.depth + 1;
      at = at.members.computeIfAbsent(name, _ -> new Target(depth));
      at.all.add(index);
    }
    at.own.add(index);
  }

  private void findOverlaps(List<Target> targets, int index) {
    firstOverlap[index] = targets.getLast().first();
    lastOverlap[index] = targets.getLast().all.getLast();
    for (Target each : targets) {
      if (each.own.isEmpty()) continue;
      firstOverlap[index] = Math.min(firstOverlap[index], each.own.getFirst());
      lastOverlap[index] = Math.max(lastOverlap[index], each.own.getLast());
    }
  }

  /// @param targets from the root to the mapping's target
  private List<Name> namesOf(Mapping mapping, List<Target> targets, int index) {
    var found = new ArrayList<Name>();
    pathsByName(mapping)
        .forEach(
            (name, paths) -> {
              Target finished = null;
              Target earlier = null;
              // Inner objects hide outer ones.
              for (int depth = 0; depth + 1 < targets.size(); depth++) {
                Target entry = targets.get(depth).members.get(name);
                if (entry == null) continue;
                if (entry.first() < targets.get(depth + 1).first()) finished = entry;
                List<Integer> setters = depth == 0 ? entry.all : entry.own;
                if (!setters.isEmpty() && setters.getFirst() < index) earlier = entry;
              }
              if (finished != null || earlier != null)
                found.add(new Name(name, paths, finished, root.members.get(name), earlier));
            });
    return List.copyOf(found);
  }

  /// A function that a mapping has defined is read like a variable.
  private static Map<String, List<List<String>>> pathsByName(Mapping mapping) {
    var paths = new ArrayList<>(mapping.source().paths());
    SyntaxWalk.of(
        mapping.source(),
        node -> {
          if (node instanceof FunctionInvocation call) paths.add(List.of(call.function()));
          return true;
        });
    var byName = new LinkedHashMap<String, List<List<String>>>();
    for (List<String> path : paths)
      byName.computeIfAbsent(path.getFirst(), _ -> new ArrayList<>()).add(path);
    return byName;
  }

  /// The names in a mapping's source that can come from other mappings.
  List<Name> names(int mapping) {
    return names.get(mapping);
  }

  /// Whether a source sees a mapping to or into the [Name#supplier] of one of its names.
  boolean supplies(int mapping, Name name, int reader) {
    return name.finished() != null
        ? mapping < reader || !overwritesAbove(mapping, reader)
        : mapping < reader && isOverwritten(mapping);
  }

  /// Whether Camunda would drop a mapping in favor of a later one.
  private boolean isOverwritten(int mapping) {
    return lastOverlap[mapping] > mapping;
  }

  /// Whether a mapping overwrites one that is above `other`.
  private boolean overwritesAbove(int mapping, int other) {
    return firstOverlap[mapping] < other;
  }

  /// The last mapping to or into a variable.
  int lastOf(String variable) {
    Target target = root.members.get(variable);
    return target == null ? -1 : target.all.getLast();
  }
}
