package io.skep.analysis.check;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.EscalationThrowEvent;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.Subscription;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Runs one instance of a [SteeredModel] at a time, and describes its state.
final class SteeredRun {
  /// A command that causes more events is taken for an endless loop.
  static final int MAX_EVENTS = 20_000;

  private final ProcessModel steered;
  private final FlowGraph graph;
  private final Sandbox sandbox;

  /// The non-interrupting events whose last token is still on its way. They do not occur again
  /// until it has ended, so that the number of states is finite.
  private final Set<Occurrence> busy = new HashSet<>();

  private List<ElementInstance> instances = List.of();

  private record Occurrence(long holderKey, int event) {}

  SteeredRun(ProcessModel steered, FlowGraph graph) {
    this.steered = steered;
    this.graph = graph;
    sandbox =
        new Sandbox((_, _) -> new ProcessReader.Readable(List.of(steered), List.of(), 1), 0, 0);
    sandbox.limitEvents(MAX_EVENTS);
    expectAccepted(sandbox.deploy(List.of(new Resource("check.bpmn", new byte[0]))));
  }

  /// Applies an input. A start replaces the current instance.
  ///
  /// @throws Sandbox.LimitExceeded in an endless loop; the run is unusable afterward
  void apply(Input input) {
    if (input.action() == PathStep.Action.START) {
      busy.clear();
      if (!instances.isEmpty())
        sandbox.process(new CancelProcessInstance(instances.getFirst().key()));

      expectAccepted(sandbox.start(steered.bpmnProcessId(), JsonObject.empty()));
    } else {
      ElementInstance holder = instances.get(input.holder());
      Command command = commandFor(input, holder);
      if (startsSidePath(input))
        busy.add(new Occurrence(holder.key(), input.elements().getFirst()));
      expectAccepted(sandbox.process(command));
    }
    instances = sandbox.elements();
    busy.removeIf(each -> !places().intersects(graph.after(startOfPath(each.event()))));
  }

  /// The events of the last input, also after it has thrown.
  List<Event> events() {
    return sandbox.events();
  }

  boolean hasIncidents() {
    return !sandbox.incidents().isEmpty();
  }

  private int startOfPath(int event) {
    return steered.element(event) instanceof HandlerStartEvent start ? start.node().scope() : event;
  }

  /// Whether an input triggers a non-interrupting event.
  boolean startsSidePath(Input input) {
    return input.action() == PathStep.Action.TRIGGER
        && steered.element(input.elements().getFirst()) instanceof AttachedEvent event
        && !event.interrupting();
  }

  private Command commandFor(Input input, ElementInstance holder) {
    long job = holder.part(PartKind.JOB);
    JsonObject none = JsonObject.empty();
    return switch (input.action()) {
      case COMPLETE ->
          holder.element() instanceof AdHocSubProcess
              ? new CompleteJob(job, none, new JobResult(List.of(), true, true))
              : new CompleteJob(job, none);
      case ACTIVATE -> {
        List<Activity> activities =
            input.elements().stream()
                .map(index -> new Activity(steered.element(index).id(), none))
                .toList();
        yield new CompleteJob(job, none, new JobResult(activities, false, false));
      }
      case THROW_ERROR -> new ThrowError(job, input.code(), "", none);
      case TRIGGER -> trigger(holder, input.elements().getFirst());
      case ESCALATE ->
          trigger(
              holder,
              awaitedEvents(holder).stream()
                  .filter(timer -> escalationAfter(timer).equals(input.code()))
                  .findFirst()
                  .orElseThrow());
      case START, TAKE_FLOW, SKIP_EMPTY ->
          throw new IllegalArgumentException("Expected an input, but got " + input);
    };
  }

  private Command trigger(ElementInstance holder, int event) {
    for (Subscription<?> subscription : subscriptions(holder)) {
      if (subscription.event() != event) continue;
      return subscription instanceof SignalSubscription signal
          ? new BroadcastSignal(signal.start().signalName(), JsonObject.empty(), Tenants.DEFAULT)
          : new FireTimer(subscription.key());
    }
    throw new IllegalArgumentException("Expected a subscription for the event " + event);
  }

  /// The code that a timer inside a called process leads to.
  String escalationAfter(int timer) {
    int thrower = steered.element(timer).node().outgoing().getFirst().target();
    return ((EscalationThrowEvent) steered.element(thrower)).code().text();
  }

  private void expectAccepted(Answer answer) {
    if (answer instanceof Rejection rejection)
      throw new IllegalStateException(
          "Expected the engine to accept a step of the search in process '%s', but: %s"
              .formatted(steered.bpmnProcessId(), rejection.message()));
  }

  /// All element instances, oldest first; empty if the process instance has ended.
  List<ElementInstance> instances() {
    return instances;
  }

  /// The indexes of the active elements, and of the joins at which tokens wait.
  BitSet places() {
    var places = new BitSet();
    for (ElementInstance instance : instances) {
      places.set(instance.element().index());
      for (int flow : tokensAtJoins(instance).keySet())
        places.set(steered.flows().get(flow).target());
    }
    return places;
  }

  /// The numbers of waiting tokens in a scope, by the index of their flow.
  static Map<Integer, Integer> tokensAtJoins(ElementInstance scope) {
    var tokens = new TreeMap<Integer, Integer>();
    long[] pairs = scope.tokensAtJoins();
    for (int i = 0; i < pairs.length; i += 2)
      if (pairs[i + 1] > 0) tokens.put((int) pairs[i], (int) pairs[i + 1]);
    return tokens;
  }

  ElementInstance instance(long key) {
    return sandbox.state().elements().get(key);
  }

  List<ElementInstance> children(ElementInstance scope) {
    var children = new ArrayList<ElementInstance>();
    for (long key = scope.firstChild(); key != 0; key = children.getLast().nextSibling())
      children.add(instance(key));
    return children;
  }

  /// The indexes of the events that the search can trigger for an element instance.
  List<Integer> awaitedEvents(ElementInstance holder) {
    return subscriptions(holder).stream().map(Subscription::event).sorted().toList();
  }

  private List<Subscription<?>> subscriptions(ElementInstance holder) {
    var subscriptions = new ArrayList<Subscription<?>>();
    for (int i = 0; i < holder.partCount(); i++) {
      Part part = sandbox.state().elements().parts(holder.partKind(i)).get(holder.partKey(i));
      if (part instanceof Subscription<?> subscription
          && !busy.contains(new Occurrence(holder.key(), subscription.event())))
        subscriptions.add(subscription);
    }
    return subscriptions;
  }

  /// A text that is equal for two states if the same can happen in both.
  String fingerprint() {
    return instances.isEmpty() ? "" : fingerprint(instances.getFirst());
  }

  private String fingerprint(ElementInstance instance) {

    var compensable = new TreeSet<Integer>();
    for (long key : instance.parts(PartKind.COMPENSATION))
      compensable.add(sandbox.state().compensations().get(key).event());
    return instance.element().index()
        + (instance.part(PartKind.JOB) == 0 ? "-" : "j")
        + (instance.isActive() ? "" : instance.state())
        + awaitedEvents(instance)
        + tokensAtJoins(instance)
        + compensable
        + children(instance).stream().map(this::fingerprint).sorted().toList();
  }
}
