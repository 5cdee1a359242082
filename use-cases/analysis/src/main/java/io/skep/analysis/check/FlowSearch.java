package io.skep.analysis.check;

import io.skep.analysis.check.CheckReport.Exploration;
import io.skep.analysis.check.PathStep.Action;
import io.skep.analysis.check.Trail.Decision;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementEvent.FlowTaken;
import io.skep.domain.engine.process.element.ElementEvent.LoopStarted;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.incident.IncidentType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Visits the states of a process on the real engine.
///
/// The engine cannot copy its state, so each run repeats the inputs that lead to an untried input.
/// It then continues until it reaches a known state.
final class FlowSearch {
  /// A command with many events counts as one more step for each so many.
  private static final int EVENTS_PER_STEP = 100;

  /// A trail without its choices, and its entries in the graph of states.
  private static final int TRAIL_BYTES = 250;

  /// An element in a [SteeredModel], or in the fingerprint of a state.
  private static final int ELEMENT_BYTES = 300;

  private static final int PLACE_BYTES = 20;

  private static final String ENDLESS = "the process can loop without ever waiting";

  private final ProcessModel model;
  private final SourceFile source;
  private final int maxSteps;
  private final LongConsumer budget;
  private final FlowGraph graph;
  private final PossibleInputs inputs;
  private final FlowFaults faults;
  private final Steering steering;
  private final Map<Integer, SteeredRun> runsByStart = new HashMap<>();
  private final StateGraph states = new StateGraph();
  private final Deque<Trail> untried = new ArrayDeque<>();
  private long steps;
  private String stoppedEarly = "";

  /// Why a path was left out that should only repeat what a shorter one does.
  private String repetition = "";

  /// @param budget takes the bytes that the search keeps, and 0 during other long work. It ends the
  ///   search by throwing, and must then throw on every further call
  FlowSearch(ProcessModel model, SourceFile source, int maxSteps, LongConsumer budget) {
    this.budget = budget;
    this.model = model;
    this.source = source;
    this.maxSteps = maxSteps;
    graph = new FlowGraph(model, budget);
    inputs = new PossibleInputs(model, budget);
    faults = new FlowFaults(model, graph, source, budget);
    var byGateway = new HashMap<Integer, List<ConditionFault>>();
    steering =
        new Steering(
            gateway ->
                byGateway.computeIfAbsent(
                    gateway.index(), _ -> ConditionFault.of(gateway, model, source, budget)),
            budget);
  }

  /// Runs the search. Call it once.
  Exploration run() {
    for (Element element : model.elements())
      if (element.type() == ElementType.START_EVENT && element.node().scope() == 0)
        postpone(next(null, new Input(Action.START, 0, element.index())));
    while (!untried.isEmpty() && steps < maxSteps) explore(untried.remove());
    if (!untried.isEmpty()) stoppedEarly = "it reached the limit of %d steps".formatted(maxSteps);
    untried.forEach(states::leaveOut);
    states.endlessLoops(model, graph).forEach(faults::endless);
    if (stoppedEarly.isEmpty() && !states.isDecided()) stoppedEarly = repetition;
    String id = model.bpmnProcessId();
    return new Exploration(source.name(), source.line(id), id, states.size(), stoppedEarly);
  }

  /// The faults that [#run] has found. Only a complete search finds unreachable elements.
  List<Finding> findings() {
    return faults.findings(stoppedEarly.isEmpty());
  }

  /// The faults that were found before the budget ended the search.
  List<Finding> findingsSoFar() {
    return faults.found();
  }

  StateGraph states() {
    return states;
  }

  private void explore(Trail first) {
    List<Trail> all = first.fromStart();
    int start = all.getFirst().input().elements().getFirst();
    if (!runsByStart.containsKey(start))
      budget.accept((long) ELEMENT_BYTES * model.elements().size());
    SteeredRun run =
        runsByStart.computeIfAbsent(
            start, _ -> new SteeredRun(SteeredModel.of(model, graph, steering, start), graph));
    Trail next = first;
    try {
      for (Trail known : all.subList(0, all.size() - 1)) apply(known, run);
      while (next != null && steps < maxSteps) next = advance(next, run);
      if (next != null) untried.add(next);
    } catch (Sandbox.LimitExceeded _) {
      runsByStart.remove(start);
      steps += SteeredRun.MAX_EVENTS / EVENTS_PER_STEP;
      stoppedEarly = ENDLESS;
      Trail trail = trailOf(Objects.requireNonNull(next), run.events());
      states.leaveOut(trail);
      for (Event event : run.events())
        if (event instanceof ElementActivating entered
            && isEndless(entered.place().element().index())) {
          faults.endless(entered.place().element().index(), trail);
          break;
        }
    }
  }

  /// Whether an element is in a loop without a wait state that has no exit.
  private boolean isEndless(int element) {
    return element < model.elements().size()
        && graph.isInInstantLoop(element)
        && !graph.hasExit(element);
  }

  private List<Event> apply(Trail trail, SteeredRun run) {
    steering.begin(trail.choices());
    try {
      run.apply(trail.input());
    } finally {
      // The engine catches what the budget throws in a condition.
      budget.accept(0);
    }
    List<Event> events = run.events();
    steps += 1 + events.size() / EVENTS_PER_STEP;
    return events;
  }

  /// The trail of the command that has just run, whose other choices are still to be tried.
  private Trail trailOf(Trail planned, List<Event> events) {
    for (List<Integer> choices : steering.alternatives())
      postpone(new Trail(planned.before(), planned.input(), choices, List.of()));
    return new Trail(planned.before(), planned.input(), steering.choices(), decisions(events));
  }

  /// Tries an input, and returns the next one for the same run; `null` if the run ends here.
  private @Nullable Trail advance(Trail planned, SteeredRun run) {
    List<Event> events = apply(planned, run);
    Trail trail = trailOf(planned, events);
    for (Event event : events)
      if (event instanceof ElementActivating entered)
        faults.reached(entered.place().element().index(), trail);
    for (ConditionFault fault : steering.faults())
      faults.add(fault.rule(), fault.gateway(), fault.message(), trail.upTo(fault.gateway()));
    int cut = steering.cutAt();
    if (cut >= 0) {
      if (isEndless(cut)) faults.endless(cut, trail);
      cutOff(cut, graph.isInInstantLoop(cut));
      states.leaveOut(trail);
      return null;
    }
    for (Event event : events)
      if (event instanceof IncidentCreated incident) noteIncident(incident, trail);
    int crowded = faults.findDuplicates(run, events, trail);
    boolean hasFault = faults.findDeadlocks(run, trail) || run.hasIncidents();
    if (crowded >= 0) {
      cutOff(crowded, graph.isOnSidePath(crowded));
      // No instance needs one more token on a side path in order to end.
      if (!graph.isOnSidePath(crowded) || !run.startsSidePath(trail.input()))
        states.leaveOut(trail);
      return null;
    }
    if (!states.visit(trail, run, hasFault)) return null;
    budget.accept(TRAIL_BYTES + (long) PLACE_BYTES * run.instances().size());
    List<Input> possible = inputs.of(run);
    if (possible.isEmpty()) return null;
    for (Input other : possible.subList(1, possible.size())) postpone(next(trail, other));
    return next(trail, possible.getFirst());
  }

  /// Incidents that the model itself causes are ordinary states. Any other hides what follows it.
  private void noteIncident(IncidentCreated incident, Trail trail) {
    Element element = incident.place().element();
    if (incident.type() == IncidentType.CONDITION_ERROR)
      faults.add(
          Rule.CONDITION_GAP,
          element,
          "After these steps, it is possible that no condition of the gateway %s holds, which raises an incident. Add a default flow, or correct a condition."
              .formatted(source.label(element.id())),
          trail);
    else if (incident.type() != IncidentType.UNHANDLED_ERROR_EVENT)
      stoppedEarly =
          "%s raised an incident (%s)".formatted(source.label(element.id()), incident.message());
  }

  /// @param isRepetition whether the path should only repeat what a shorter one does
  private void cutOff(int element, boolean isRepetition) {
    faults.leftUnexplored(element);
    String reason = "too many tokens can reach " + source.label(model.element(element).id());
    if (isRepetition) repetition = graph.isInInstantLoop(element) ? ENDLESS : reason;
    else stoppedEarly = reason;
  }

  private void postpone(Trail trail) {
    budget.accept(TRAIL_BYTES + (long) Integer.BYTES * trail.choices().size());
    untried.add(trail);
  }

  private static Trail next(@Nullable Trail before, Input input) {
    return new Trail(before, input, List.of(), List.of());
  }

  private List<Decision> decisions(List<Event> events) {
    var decisions = new ArrayList<Decision>();
    var loops = new HashMap<Long, Integer>();
    for (Event event : events) {
      if (event instanceof FlowTaken taken
          && !SteeredModel.conditionalFlows(taken.place().element()).isEmpty())
        decisions.add(new Decision(Action.TAKE_FLOW, taken.flow().index()));
      if (event instanceof ElementActivating entered
          && entered.place().element() instanceof MultiInstance loop)
        loops.put(entered.key(), loop.index());
      if (event instanceof LoopStarted started && started.size() == 0) {
        Integer loop = loops.get(started.key());
        if (loop != null) decisions.add(new Decision(Action.SKIP_EMPTY, loop));
      }
    }
    return decisions;
  }
}
