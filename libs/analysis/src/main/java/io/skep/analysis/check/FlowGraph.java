package io.skep.analysis.check;

import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.LinkThrowEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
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
import java.util.List;
import java.util.function.IntPredicate;

/// Which elements of a process can follow which, regardless of conditions and joins.
final class FlowGraph {
  private final ProcessModel model;
  private final List<List<Integer>> successors = new ArrayList<>();
  private final BitSet onMainPath;

  FlowGraph(ProcessModel model) {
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

  private static List<Integer> successorsOf(Element element) {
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

  /// The elements behind an element or inside it. It is among them only if it is in a loop.
  BitSet after(int element) {
    return closure(successors.get(element), _ -> true);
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
