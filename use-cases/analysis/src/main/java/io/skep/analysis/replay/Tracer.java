package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.skep.analysis.replay.Trace.Evaluated;
import io.skep.analysis.replay.Trace.Move;
import io.skep.analysis.replay.Trace.Raised;
import io.skep.analysis.replay.Trace.Step;
import io.skep.analysis.replay.Trace.Subject;
import io.skep.analysis.replay.Trace.TimerId;
import io.skep.analysis.replay.Trace.Value;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.expression.EvaluatedDecision;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Follows the first process instance of a sandbox and those that it calls through their events,
/// and writes their [Trace]. It ignores other instances.
final class Tracer {
  /// The output of a multi-instance body for each of its iterations.
  static final String ITEM = "next item";

  private static final int VALUE_BYTES = 100;

  /// An element instance.
  ///
  /// @param parent its scope or call activity; `null` for the root
  record Node(Place place, Address address, long startMs, @Nullable Node parent) {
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

  final Trace trace = new Trace();

  private final Allowance allowance;
  private final Outputs outputs;
  private final Address.Counter addresses = new Address.Counter();
  private final Map<Subject, Integer> counts = new HashMap<>();
  private final Map<Long, Node> nodes = new HashMap<>();
  private final Map<Address, Node> active = new LinkedHashMap<>();
  private final Map<Long, Place> unlinked = new LinkedHashMap<>();

  /// The first variables of an instance come before it is known whether it is a called one.
  private final Map<Long, List<Assignment>> early = new HashMap<>();

  /// The activity whose boundary event has occurred last.
  private final Map<Boundary, Address> triggered = new HashMap<>();

  /// The keys of the element instances that are not activated yet.
  private final Set<Long> activating = new HashSet<>();

  /// The inputs that hide a variable, by its first value.
  private final Map<Subject, List<Subject>> hiding = new HashMap<>();

  /// The element instance of the latest step.
  private @Nullable Node current;

  Tracer(Sandbox sandbox, Allowance allowance) {
    this.allowance = allowance;
    outputs =
        new Outputs(
            sandbox,
            (key, name, text) -> {
              Node node = key == 0 ? current : nodes.get(key);
              if (node != null) noteOutput(node, name, text);
            });
  }

  /// What the address of an iteration keeps. Recursive calls can nest a thousand loops.
  static long bytesOf(Address iteration) {
    return (long) Integer.BYTES * iteration.items().size()
        + 2L * iteration.items().getLast().length();
  }

  /// Sets the element that the next command is for.
  void enter(Node node) {
    current = node;
  }

  /// @param events of whole turns
  void apply(List<Event> events, long nowMs) {
    for (int i = 0; i < events.size(); i++) {
      if (events.get(i) instanceof ElementEvent.ElementActivating(Place place, _, _))
        begin(place, events.subList(i, events.size()), nowMs);
      else apply(events.get(i), nowMs);
      outputs.apply(events.get(i), nowMs);
    }
    early.clear();
  }

  private void apply(Event event, long nowMs) {
    switch (event) {
      case ElementEvent.ProcessCalled(long callerKey, long calledKey, _) -> {
        Node caller = nodes.get(callerKey);
        Place called = unlinked.remove(calledKey);
        if (caller != null && called != null) add(called, caller, null, nowMs);
      }
      case ElementEvent.ElementCompleted(Place place) -> end(place, true, nowMs);
      case ElementEvent.ElementTerminated(Place place) -> end(place, false, nowMs);
      case ElementEvent.ElementActivated(Place place) -> activating.remove(place.key());
      case ElementEvent.ElementCompleting(Place place) -> current = nodes.get(place.key());
      case ElementEvent.EventTriggered(long key, int index, _, _) -> {
        Node holder = nodes.get(key);
        if (holder != null)
          triggered.put(new Boundary(holder.place.scopeKey(), index), holder.address);
      }
      case ElementEvent.FlowTaken(_, Place place, Flow flow, _) -> {
        Node from = nodes.get(place.key());
        if (from != null)
          trace.moves().add(new Move(from.address, from.element(flow.target()).id(), flow.id()));
      }
      case IncidentCreated created -> {
        Node node = nodes.get(created.elementInstanceKey());
        if (node != null)
          trace.incidents().add(new Raised(node.address, created.type(), created.message()));
      }
      case Assignment assignment -> assign(assignment);
      case DecisionEvaluated(var result, _, Place place)
          when place != null && nodes.containsKey(place.key()) -> {
        trace.evaluated().add(new Evaluated(result.decision().id(), 0));
        for (EvaluatedDecision decision : result.evaluated()) {
          trace.evaluated().add(new Evaluated(decision.id(), 0));
          for (var rule : decision.matchedRules())
            trace.evaluated().add(new Evaluated(decision.id(), rule.index()));
        }
      }
      case TimerEvent.TimerCreated timer -> {
        TimerId id = ifOverdue(timer, nowMs);
        if (id != null) trace.createdOverdue().add(id);
      }
      case TimerEvent.TimerCanceled timer -> noteIfOverdue(timer, nowMs);
      case TimerEvent.TimerTriggered timer -> noteIfOverdue(timer, nowMs);
      default -> {}
    }
  }

  private void begin(Place place, List<Event> following, long nowMs) {
    Node scope = nodes.get(place.scopeKey());
    current = null;
    if (scope != null && scope.element() instanceof MultiInstance loop) {
      String item = itemOf(place, loop.item(), following);
      add(place, scope, item, nowMs);
      // Another item gives another address, so nothing within the iteration would be compared.
      // From the second iteration on, the order determines whose results a worker sees.
      if (noteOutput(scope, ITEM, item) == 1)
        noteOutput(scope, "order of iterations", loop.sequential() ? "sequential" : "parallel");
    } else if (scope != null || nodes.isEmpty()) add(place, scope, null, nowMs);
    else if (place.scopeKey() == 0) unlinked.put(place.key(), place);
  }

  /// The item is the first variable of an iteration.
  private String itemOf(Place iteration, String name, List<Event> following) {
    if (name.isEmpty()) return "";
    if (allowance.masked().has(name)) return MaskedVariables.MASK_JSON;
    for (Event event : following)
      if (event instanceof Assignment first && first.scopeKey() == iteration.key())
        return new String(first.value(), UTF_8);
    return "";
  }

  private void add(Place place, @Nullable Node parent, @Nullable String item, long nowMs) {
    Element element = place.element();
    Address address =
        addresses.next(
            parent == null ? null : parent.address,
            place.definition().bpmnProcessId(),
            element.id(),
            item);
    if (item != null) allowance.take(bytesOf(address));
    var node = new Node(place, address, nowMs, parent);
    nodes.put(place.key(), node);
    active.put(address, node);
    if (place.scopeKey() != 0) activating.add(place.key());
    trace.steps().put(address, new Step(address, element, nowMs, Long.MAX_VALUE, false));
    current = node;
    early.getOrDefault(place.key(), List.of()).forEach(this::assign);
    if (parent == null || !element.node().incoming().isEmpty()) return;
    Address from = parent.address;
    if (element instanceof BoundaryEvent event)
      from = triggered.getOrDefault(new Boundary(parent.key(), event.index()), from);
    trace.moves().add(new Move(from, element.id(), null));
  }

  private void end(Place place, boolean isCompleted, long nowMs) {
    Node node = nodes.get(place.key());
    if (node == null) return;
    active.remove(node.address);
    trace
        .steps()
        .put(
            node.address, new Step(node.address, node.element(), node.startMs, nowMs, isCompleted));
  }

  private void assign(Assignment assignment) {
    Node scope = nodes.get(assignment.scopeKey());
    if (scope == null) {
      early.computeIfAbsent(assignment.scopeKey(), _ -> new ArrayList<>()).add(assignment);
      return;
    }
    String name = assignment.name();
    Node writer = requireNonNullElse(current, scope);
    int count = note(scope, name, true, assignment::value, writer);
    if (count == 0 && activating.contains(scope.key()) && !trace.isCollection(scope.address, name))
      noteInput(scope, name);
    // An element that is still active would see the new value without its input.
    List<Subject> inputs = hiding.remove(new Subject(scope.address, name, true, 0));
    for (Subject input : requireNonNullElse(inputs, List.<Subject>of()))
      if (active.containsKey(input.at()) && !input.at().equals(writer.address))
        trace.inputs().put(input, Optional.of(new Value(assignment::value, writer.address)));
  }

  private void noteInput(Node scope, String name) {
    allowance.take(VALUE_BYTES);
    var input = new Subject(scope.address, name, true, 0);
    Value hidden = null;
    for (Node outer = nodes.get(scope.place.scopeKey());
        outer != null && hidden == null;
        outer = nodes.get(outer.place.scopeKey())) {
      var first = new Subject(outer.address, name, true, 0);
      int last = counts.getOrDefault(first, 1) - 1;
      hidden = trace.values().get(new Subject(outer.address, name, true, last));
      if (hidden != null) hiding.computeIfAbsent(first, _ -> new ArrayList<>()).add(input);
    }
    trace.inputs().put(input, Optional.ofNullable(hidden));
  }

  private int noteOutput(Node node, String name, String text) {
    return note(node, name, false, () -> text.getBytes(UTF_8), node);
  }

  /// @return how many values the subject has had before
  private int note(
      Node node, String name, boolean isVariable, Supplier<byte[]> value, Node writer) {
    allowance.take(VALUE_BYTES);
    boolean isCollection = isVariable && trace.isCollection(node.address, name);
    int count =
        isCollection
            ? 0
            : counts.merge(new Subject(node.address, name, isVariable, 0), 1, Integer::sum) - 1;
    trace
        .values()
        .putLast(
            new Subject(node.address, name, isVariable, count),
            new Value(value, (isCollection ? node : writer).address));
    return count;
  }

  private void noteIfOverdue(TimerEvent timer, long nowMs) {
    TimerId id = ifOverdue(timer, nowMs);
    if (id != null) trace.overdueUntil().put(id, nowMs);
  }

  private @Nullable TimerId ifOverdue(TimerEvent timer, long nowMs) {
    long dueAtMs = timer.start().dueAtMs();
    Node holder = nodes.get(timer.elementInstanceKey());
    return holder != null && dueAtMs < nowMs
        ? new TimerId(holder.address, holder.element(timer.start().element()).id(), dueAtMs)
        : null;
  }

  /// The keys of the other process instances that have started since the last call.
  List<Long> takeStrangers() {
    List<Long> keys = List.copyOf(unlinked.keySet());
    unlinked.clear();
    return keys;
  }

  /// Also if it has ended; `null` if it belongs to another instance.
  @Nullable Node node(long key) {
    return nodes.get(key);
  }

  @Nullable Node active(Address address) {
    return active.get(address);
  }

  /// Oldest first.
  Collection<Node> active() {
    return active.values();
  }
}
