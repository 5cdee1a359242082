package io.skep.domain.engine.process.queue;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.event.AwaitedEvent;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.event.definition.ThrownDefinition;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.engine.process.message.CatchUpCommand.ContinueCatchUp;
import java.util.ArrayList;
import java.util.List;

/// The called instances of a root instance. One of them continues while its callers are stopped if
/// no waiting cause can affect it. Its result still waits for its turn in the caller.
public final class CalledInstances {
  private CalledInstances() {}

  /// The keys of a process instance and of those that it has called, at any depth, the nearest
  /// first.
  ///
  /// @param maxElements calls are not followed in instances beyond this many element instances
  public static List<Long> of(ElementInstance process, long maxElements, Turn turn) {
    var keys = new ArrayList<>(List.of(process.key()));
    long left = maxElements;
    for (int i = 0; i < keys.size(); i++) {
      ElementInstance each = turn.state().elements().get(keys.get(i));
      left -= each.owner().elements();
      if (left < 0) break;
      for (ElementInstance at : Children.withDescendants(each, turn))
        if (at.calledKey() != 0) keys.add(at.calledKey());
    }
    return keys;
  }

  /// @param process an instance below the root instance
  static boolean isIndependent(ElementInstance process, ElementInstance root, Turn turn) {
    Delay delay = requireNonNull(root.delay());
    // An overdue timer that was queued in this turn has not had its first turn yet.
    boolean isStopped = delay.isStopped() || root.isSuspended();
    if (!isStopped || process.callDepth() <= delay.callDepth()) return false;
    ElementInstanceTable elements = turn.state().elements();
    for (var at = elements.get(process.callerKey()); at != null; at = elements.get(at.aroundKey()))
      if (elements.get(at.processInstanceKey()).callDepth() <= delay.callDepth()
          && mayEndChildren(at)) return false;
    // A suspended instance misses signals, so it need not keep its called instances from them.
    return Subscriptions.goesOn(process, turn)
        && KeptSignals.nextFor(root, turn.state()) == null
        && (root.isSuspended() || !AwaitedNames.hasOwnSignals(root.definition(), turn.state()));
  }

  /// Whether steps of its own process instance can end what runs in an element instance.
  private static boolean mayEndChildren(ElementInstance at) {
    ProcessModel model = at.definition().model();
    Element element = at.element();
    if (element instanceof AdHocSubProcess) return true;
    if (element instanceof MultiInstance loop && loop.completion() != null) return true;
    for (AwaitedEvent event : Subscriptions.awaitedEvents(element, model)) {
      EventDefinition kind = event.definition();
      if (kind instanceof ThrownDefinition) return true;
      if (event.interrupting()
          && (kind instanceof ConditionDefinition || kind instanceof SignalDefinition)) return true;
    }
    if (!(element instanceof Container)) return false;
    return model.elements().stream()
        .anyMatch(inner -> inner.endsScope() && inner.node().scope() == element.index());
  }

  /// The depth of the instances that a waiting step can affect. A catch-up may bring any event.
  static int depthOf(Command step, ElementInstance at, Turn turn) {
    return QueuedInterruptions.interrupts(step, turn)
            || step instanceof InstanceChange
            || step instanceof ContinueCatchUp
        ? Delay.ALL_DEPTHS
        : turn.state().elements().get(at.processInstanceKey()).callDepth();
  }
}
