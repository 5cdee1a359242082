package io.skep.analysis.check;

import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.LinkThrowEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.gateway.EventBasedGateway;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.ReceiveTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;

/// Which elements of a process can follow which, regardless of conditions and joins.
final class FlowGraph {
  private final ProcessModel model;
  private final List<List<Integer>> successors = new ArrayList<>();
  private final Map<Integer, BitSet> after = new HashMap<>();
  private final BitSet onMainPath;
  private final LongConsumer budget;

  FlowGraph(ProcessModel model, LongConsumer budget) {
    this.budget = budget;
    this.model = model;
    var starts = new ArrayList<Integer>();
    for (Element element : model.elements()) successors.add(successorsOf(element));
    for (Element element : model.elements()) {
      if (!isEntry(element)) continue;
      starts.add(element.index());
      if (element.index() > 0) successors.get(element.node().scope()).add(element.index());
    }
    onMainPath =
        closure(
            starts,
            index ->
                !(model.element(index) instanceof BoundaryEvent event) || event.interrupting());
  }

  static List<Integer> successorsOf(Element element) {
    var next = new ArrayList<Integer>(element.node().boundaryEvents());
    for (Flow flow : element.node().outgoing()) next.add(flow.target());
    if (element instanceof LinkThrowEvent link) next.add(link.target());
    if (element instanceof BoundaryEvent boundary
        && boundary.event() instanceof CompensationDefinition(int handler)) next.add(handler);
    return next;
  }

  /// Whether a scope can enter an element without a sequence flow.
  private boolean isEntry(Element element) {
    if (element.index() == 0 || element.type() == ElementType.START_EVENT) return true;
    if (element instanceof EventSubProcess || element instanceof AdHocActivation) return true;
    Element scope = model.element(element.node().scope());
    return !(element instanceof BoundaryEvent)
        && element.node().incoming().isEmpty()
        && (scope instanceof MultiInstance || scope instanceof AdHocActivation);
  }

  List<Integer> successors(int element) {
    return successors.get(element);
  }

  /// The elements behind an element or inside it. It is among them only if it is in a loop. The
  /// result is shared, and must not be changed.
  BitSet after(int element) {
    budget.accept(after.containsKey(element) ? 0 : successors.size() / Byte.SIZE);
    return after.computeIfAbsent(element, _ -> closure(successors.get(element), _ -> true));
  }

  /// The elements of all loops through an element.
  BitSet loopAround(int element) {
    var loop = new BitSet();
    if (after(element).get(element))
      after(element).stream().filter(each -> after(each).get(element)).forEach(loop::set);
    return loop;
  }

  /// Whether a path that is an alternative to the loops through an element leaves them.
  boolean hasExit(int element) {
    BitSet loop = loopAround(element);
    return loop.stream()
        .filter(each -> !isFork(model.element(each)))
        .anyMatch(each -> !successors.get(each).stream().allMatch(loop::get));
  }

  /// Whether tokens at some elements can still arrive on a flow, without passing its target.
  boolean canArrive(List<Integer> tokens, Flow flow) {
    return closure(tokens, each -> each != flow.target()).get(flow.source());
  }

  /// The elements that a token can reach instead of a join, as opposed to those of parallel
  /// branches.
  BitSet alternativesTo(Element join) {
    var turns = new ArrayList<Integer>();
    for (Element each : model.elements())
      if (each.node().scope() == join.node().scope()
          && !isFork(each)
          && after(each.index()).get(join.index()))
        for (int next : successors.get(each.index()))
          if (next != join.index() && !after(next).get(join.index())) turns.add(next);
    return closure(turns, _ -> true);
  }

  /// Whether a token gets from one element to another without a choice or a join on the way.
  boolean leadsStraightTo(int from, int to) {
    var seen = new BitSet();
    var open = new ArrayDeque<>(List.of(model.element(from)));
    while (!open.isEmpty()) {
      Element at = open.remove();
      if (isChoice(at)) continue;
      for (Flow flow : at.node().outgoing()) {
        Element next = model.element(flow.target());
        if (!seen.get(next.index()) && !next.isJoin()) open.add(next);
        seen.set(next.index());
      }
    }
    return seen.get(to);
  }

  private static boolean isChoice(Element element) {
    return element instanceof EventBasedGateway
        || !SteeredModel.conditionalFlows(element).isEmpty();
  }

  private static boolean isFork(Element element) {
    return element.node().outgoing().size() > 1 && !isChoice(element);
  }

  /// Whether an element gets tokens only from non-interrupting events of its scope. Several tokens
  /// are normal there.
  boolean isOnSidePath(int element) {
    return element >= successors.size()
        || !onMainPath.get(element)
        || model.element(element) instanceof EventSubProcess;
  }

  /// Whether a token can return to an element without waiting for an input.
  boolean isInInstantLoop(int element) {
    return closure(successors.get(element), index -> !waits(model.element(index))).get(element);
  }

  /// Whether an element waits for one input, and has no other effect on the token flow.
  static boolean isTask(Element element) {
    return element instanceof JobTask
        || element instanceof UserJobTask
        || element instanceof NativeUserTask;
  }

  private static boolean waits(Element element) {
    return isTask(element)
        || element instanceof CallActivity
        || element instanceof ReceiveTask
        || element instanceof IntermediateCatchEvent;
  }

  private BitSet closure(List<Integer> first, IntPredicate isPassable) {
    budget.accept(0);
    var found = new BitSet();
    var open = new ArrayDeque<>(first);
    while (!open.isEmpty()) {
      int at = open.remove();
      if (found.get(at) || !isPassable.test(at)) continue;
      found.set(at);
      open.addAll(successors.get(at));
    }
    return found;
  }
}
