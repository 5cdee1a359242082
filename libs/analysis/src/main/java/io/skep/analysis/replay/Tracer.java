package io.skep.analysis.replay;

import static java.util.Objects.requireNonNull;

import io.skep.analysis.replay.Trace.Move;
import io.skep.analysis.replay.Trace.Raised;
import io.skep.analysis.replay.Trace.Step;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.job.JobEvent.JobCompleted;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Follows one process instance and those that it calls through the events of a sandbox, and gives
/// each element instance its [Address]. It ignores other instances.
final class Tracer {
  /// An element instance.
  static final class Node {
    final Place place;
    final Address address;
    final long startMs;

    /// Its scope or call activity; `null` for the root.
    final @Nullable Node parent;

    private long endMs = Past.NEVER;
    private boolean isCompleted;
    private int children;

    private Node(Place place, Address address, long startMs, @Nullable Node parent) {
      this.place = place;
      this.address = address;
      this.startMs = startMs;
      this.parent = parent;
    }

    long key() {
      return place.key();
    }

    Element element() {
      return place.element();
    }

    /// Another element of the same model.
    Element element(int index) {
      return place.definition().model().element(index);
    }
  }

  private record Boundary(long scopeKey, int event) {}

  private final Allowance allowance;
  private final long rootKey;
  private final Address rootAddress;
  private final Map<Long, Node> nodes = new LinkedHashMap<>();
  private final Map<Address, Node> active = new LinkedHashMap<>();
  private final Map<Address, Integer> occurrences = new HashMap<>();
  private final Map<Long, Place> unlinked = new LinkedHashMap<>();

  /// The activity whose boundary event has occurred last.
  private final Map<Boundary, Address> triggered = new HashMap<>();

  private final List<Move> moves = new ArrayList<>();
  private final List<Raised> incidents = new ArrayList<>();
  private final List<OverdueTimer> overdueTimers = new ArrayList<>();
  private final Map<String, byte[]> variables = new LinkedHashMap<>();
  private final Map<String, Address> writers = new HashMap<>();
  private Address current;

  Tracer(long rootKey, Address rootAddress, Allowance allowance) {
    this.allowance = allowance;
    this.rootKey = rootKey;
    this.rootAddress = rootAddress;
    current = rootAddress;
  }

  /// Sets the element that the next command is for.
  void enter(Address address) {
    current = address;
  }

  void apply(Event event, long nowMs) {
    switch (event) {
      case ElementEvent.ElementActivating(Place place, _, _) -> begin(place, nowMs);
      case ElementEvent.ProcessCalled(long callerKey, long calledKey, _) -> {
        Place called = unlinked.remove(calledKey);
        Node caller = nodes.get(callerKey);
        if (called != null && caller != null) add(called, caller, nowMs);
      }
      case ElementEvent.ElementCompleted(Place place) -> end(place, true, nowMs);
      case ElementEvent.ElementTerminated(Place place) -> end(place, false, nowMs);
      case ElementEvent.ElementCompleting(Place place) -> touch(place.key());
      case ElementEvent.EventTriggered(long key, int index, _, _) -> {
        Node holder = nodes.get(key);
        if (holder != null)
          triggered.put(new Boundary(holder.place.scopeKey(), index), holder.address);
      }
      case JobCompleted completed -> touch(completed.origin().elementInstanceKey());
      case ElementEvent.FlowTaken taken -> take(taken);
      case IncidentCreated created -> {
        Node node = nodes.get(created.elementInstanceKey());
        if (node != null)
          incidents.add(new Raised(node.address, created.type(), created.message()));
      }
      case Assignment assignment when assignment.scopeKey() == rootKey -> {
        variables.put(assignment.name(), assignment.value());
        writers.put(assignment.name(), current);
      }
      case TimerEvent.TimerCanceled timer -> noteIfOverdue(timer, nowMs);
      case TimerEvent.TimerTriggered timer -> noteIfOverdue(timer, nowMs);
      default -> {}
    }
  }

  private void begin(Place place, long nowMs) {
    Node scope = nodes.get(place.scopeKey());
    if (scope != null || place.key() == rootKey) add(place, scope, nowMs);
    else if (place.scopeKey() == 0) unlinked.put(place.key(), place);
  }

  private void add(Place place, @Nullable Node parent, long nowMs) {
    var node =
        new Node(place, parent == null ? rootAddress : addressOf(place, parent), nowMs, parent);
    if (parent == null) occurrences.put(rootAddress, 1);
    nodes.put(place.key(), node);
    active.put(node.address, node);
    current = node.address;
    Element element = place.element();
    if (parent == null || !element.node().incoming().isEmpty()) return;
    Address from = parent.address;
    if (element instanceof BoundaryEvent event)
      from = triggered.getOrDefault(new Boundary(parent.key(), event.index()), from);
    moves.add(new Move(from, element.id(), null));
  }

  private Address addressOf(Place place, Node parent) {
    List<Integer> iterations = parent.address.iterations();
    parent.children++;
    if (parent.element() instanceof MultiInstance) {
      // Recursive calls can nest a thousand loops.
      allowance.take((long) Integer.BYTES * iterations.size());
      iterations = new ArrayList<>(iterations);
      iterations.add(parent.children);
    }
    String processId = place.definition().bpmnProcessId();
    var first = new Address(processId, place.element().id(), List.copyOf(iterations), 0);
    int occurrence = occurrences.merge(first, 1, Integer::sum) - 1;
    return new Address(processId, first.elementId(), first.iterations(), occurrence);
  }

  private void end(Place place, boolean isCompleted, long nowMs) {
    Node node = nodes.get(place.key());
    if (node == null) return;
    node.endMs = nowMs;
    node.isCompleted = isCompleted;
    active.remove(node.address);
  }

  private void touch(long key) {
    Node node = nodes.get(key);
    if (node != null) current = node.address;
  }

  private void take(ElementEvent.FlowTaken taken) {
    Node from = nodes.get(taken.place().key());
    if (from == null) return;
    String toId = from.element(taken.flow().target()).id();
    moves.add(new Move(from.address, toId, taken.flow().id()));
  }

  private void noteIfOverdue(TimerEvent timer, long nowMs) {
    Node holder = nodes.get(timer.elementInstanceKey());
    long dueAtMs = timer.start().dueAtMs();
    if (holder != null && dueAtMs < nowMs)
      overdueTimers.add(
          new OverdueTimer(
              holder.address, holder.element(timer.start().element()).id(), dueAtMs, nowMs));
  }

  /// The keys of the other process instances that have started since the last call.
  List<Long> takeStrangers() {
    List<Long> keys = List.copyOf(unlinked.keySet());
    unlinked.clear();
    return keys;
  }

  long rootKey() {
    return rootKey;
  }

  Node root() {
    return requireNonNull(nodes.get(rootKey));
  }

  /// Also if it has ended; `null` if it belongs to another instance.
  @Nullable Node node(long key) {
    return nodes.get(key);
  }

  @Nullable Node active(Address address) {
    return active.get(address);
  }

  /// Oldest first.
  Iterable<Node> active() {
    return active.values();
  }

  boolean hasEnded() {
    return active.isEmpty();
  }

  List<Raised> incidents() {
    return incidents;
  }

  List<OverdueTimer> overdueTimers() {
    return overdueTimers;
  }

  /// @param mask hides the values of masked variables
  Trace trace(UnaryOperator<JsonObject> mask) {
    var steps = new ArrayList<Step>(nodes.size());
    for (Node node : nodes.values())
      steps.add(
          new Step(
              node.address, node.element().type(), node.startMs, node.endMs, node.isCompleted));
    JsonObject values =
        JsonObject.of(List.copyOf(variables.keySet()), List.copyOf(variables.values()));
    return new Trace(steps, moves, incidents, mask.apply(values), writers);
  }
}
