package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.State;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.ProcessTable;
import io.skep.domain.engine.process.deployment.StartSubscription;
import io.skep.domain.engine.process.deployment.rollout.ListedVersion;
import io.skep.domain.engine.process.element.event.AwaitedEvent;
import io.skep.domain.engine.process.element.event.SignalThrowEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Collects the names of the messages and signals that a version, and the processes that it calls,
/// can wait for.
final class AwaitedNames {
  private final State state;
  private final Set<Long> visited = new HashSet<>();
  private final Deque<ProcessDefinition> left = new ArrayDeque<>();
  private final Collected messages = new Collected();
  private final Collected signals = new Collected();

  private boolean maySendSignals;

  private static final class Collected {
    final Set<String> known = new TreeSet<>();
    boolean isAny;

    void add(Expression name) {
      if (name instanceof StaticText fixed) known.add(fixed.text());
      else isAny = true;
    }

    Lag.Names names() {
      return new Lag.Names(isAny ? List.of() : List.copyOf(known), isAny);
    }
  }

  private AwaitedNames(ProcessDefinition root, State state) {
    this.state = state;
    visit(root);
    while (!left.isEmpty()) collect(left.remove());
  }

  /// Whether the instances of one call hierarchy can send signals to each other.
  static boolean hasOwnSignals(ProcessDefinition root, State state) {
    var names = new AwaitedNames(root, state);
    return names.maySendSignals && !names.signals.names().isEmpty();
  }

  /// The lag of a version's delayed instances on this partition.
  static Lag of(long definitionKey, State state) {
    ProcessDefinition root = state.processes().ofInstance(definitionKey);
    var names = new AwaitedNames(root, state);
    // The end of an instance lets the next message with its correlation key start one.
    for (StartSubscription start :
        state.startSubscriptions().of(root.bpmnProcessId(), root.tenantId()))
      if (start.trigger() == Trigger.MESSAGE) names.messages.known.add(start.name());
    return new Lag(
        state.partitionId(),
        definitionKey,
        root.tenantId(),
        names.messages.names(),
        names.signals.names(),
        false,
        false);
  }

  private void visit(@Nullable ProcessDefinition definition) {
    if (definition != null && visited.add(definition.key())) left.add(definition);
  }

  private void collect(ProcessDefinition definition) {
    ProcessModel model = definition.model();
    for (Element element : model.elements()) {
      if (element instanceof CallActivity call) visitCalled(call, definition);
      maySendSignals |= element instanceof SignalThrowEvent;
      for (AwaitedEvent event : Subscriptions.awaitedEvents(element, model)) {
        if (event.definition() instanceof MessageDefinition(Expression name, _)) messages.add(name);
        if (event.definition() instanceof SignalDefinition(Expression name)) signals.add(name);
      }
    }
  }

  private void visitCalled(CallActivity call, ProcessDefinition caller) {
    if (!(call.processId() instanceof StaticText id)) {
      messages.isAny = true;
      signals.isAny = true;
      return;
    }
    ProcessTable processes = state.processes();
    visit(processes.bound(id.text(), call.binding(), caller));
    // A release may choose the newest version, and running instances keep theirs.
    visit(processes.newest(id.text(), caller.tenantId()));
    for (ListedVersion each : processes.listed(id.text(), caller.tenantId()))
      if (state.elements().countInstances(each.key()) > 0) visit(processes.ofInstance(each.key()));
  }
}
