package io.skep.analysis.check;

import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The states that a search has visited and the steps between them. It finds the states from which
/// no end is reachable.
final class StateGraph {
  private final Map<String, State> byFingerprint = new HashMap<>();
  private final IdentityHashMap<Trail, State> byTrail = new IdentityHashMap<>();
  private final List<State> states = new ArrayList<>();

  /// The instance has ended, or has a fault that is reported.
  private final BitSet settled = new BitSet();

  /// A step from here was left out, so anything may follow.
  private final BitSet open = new BitSet();

  /// The states that follow a start event.
  private final BitSet starts = new BitSet();

  /// @param trail the first one that led here
  /// @param places see [SteeredRun#places]
  /// @param before the steps that lead here
  private record State(int index, Trail trail, BitSet places, List<Step> before) {}

  /// @param from the index of a state
  private record Step(int from, Input input) {}

  /// Records the last step of a trail.
  ///
  /// @param hasFault whether a finding explains why the instance cannot end
  /// @return whether the state is new
  boolean visit(Trail trail, SteeredRun run, boolean hasFault) {
    int next = states.size();
    State state =
        byFingerprint.computeIfAbsent(
            run.fingerprint(), _ -> new State(next, trail, run.places(), new ArrayList<>()));
    State from = byTrail.get(trail.before());
    if (from == null) starts.set(state.index());
    else state.before().add(new Step(from.index(), trail.input()));
    if (state.index() < next) return false;
    states.add(state);
    byTrail.put(trail, state);
    settled.set(next, hasFault || state.places().isEmpty());
    return true;
  }

  /// The search does not take or follow the last step of a trail.
  void leaveOut(Trail trail) {
    State from = byTrail.get(trail.before());
    if (from != null) open.set(from.index());
  }

  int size() {
    return states.size();
  }

  /// Finds the loops that a token cannot leave, inner loops first. The process stands for any other
  /// reason why no end is reachable. Call it once, after the search.
  ///
  /// @return the first trail into each, by the index of an element at which it waits
  Map<Integer, Trail> endlessLoops(ProcessModel model, FlowGraph graph) {
    var loops = new LinkedHashMap<Integer, Trail>();
    var explained = (BitSet) settled.clone();
    explained.or(open);
    addPredecessors(explained);
    var suspects = new LinkedHashSet<Element>();
    for (State state : states)
      if (!explained.get(state.index()))
        state.places().stream()
            .filter(at -> at < model.elements().size())
            .forEach(at -> suspects.add(model.element(at)));
    for (Element element :
        suspects.stream().sorted(Comparator.comparingInt(each -> -each.node().scope())).toList()) {
      BitSet loop = graph.loopAround(element.index());
      if (element.index() == 0) loop.set(0);
      // A token that stays at a join does not circle. The cause is in the branch that it waits for.
      for (Element each : model.elements()) if (each.isJoin()) loop.clear(each.index());
      var trapped = (BitSet) explained.clone();
      for (State state : states) if (!state.places().intersects(loop)) trapped.set(state.index());
      addPredecessors(trapped);
      trapped.flip(0, states.size());
      if (trapped.isEmpty()) continue;
      State first = states.get(trapped.nextSetBit(0));
      loop.and(first.places());
      loops.put(loop.nextSetBit(0), first.trail());
      settled.or(trapped);
      explained.or(trapped);
      addPredecessors(explained);
    }
    return loops;
  }

  /// Whether each state leads to an end or to a finding, after [#endlessLoops].
  boolean isDecided() {
    var decided = (BitSet) settled.clone();
    addPredecessors(decided);
    return decided.cardinality() == states.size();
  }

  /// Whether every run needs one of some inputs to get to an end or to a finding, after
  /// [#endlessLoops].
  boolean needs(Predicate<Input> inputs) {
    var avoiding = (BitSet) settled.clone();
    avoiding.or(open);
    addPredecessors(avoiding, inputs.negate());
    return !starts.isEmpty() && !starts.intersects(avoiding);
  }

  private void addPredecessors(BitSet found) {
    addPredecessors(found, _ -> true);
  }

  private void addPredecessors(BitSet found, Predicate<Input> isAllowed) {
    var left = new ArrayDeque<>(found.stream().boxed().toList());
    while (!left.isEmpty()) {
      for (Step step : states.get(left.remove()).before()) {
        if (found.get(step.from()) || !isAllowed.test(step.input())) continue;
        left.add(step.from());
        found.set(step.from());
      }
    }
  }
}
