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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Visits the states of a process on the real engine.
///
/// The engine cannot copy its state, so each run repeats the inputs that lead to an untried input.
/// It then continues until it reaches a known state.
final class FlowSearch {
  /// A command with many events counts as one more step for each so many.
  private static final int EVENTS_PER_STEP = 100;

  private final ProcessModel model;
  private final SourceFile source;
  private final int maxSteps;
  private final FlowGraph graph;
  private final PossibleInputs inputs;
  private final FlowFaults faults;
  private final Steering steering = new Steering();
  private final Map<Integer, SteeredRun> runsByStart = new HashMap<>();
  private final Set<String> visited = new HashSet<>();
  private final Deque<Trail> untried = new ArrayDeque<>();
  private long steps;
  private String stoppedEarly = "";

  FlowSearch(ProcessModel model, SourceFile source, int maxSteps) {
    this.model = model;
    this.source = source;
    this.maxSteps = maxSteps;
    graph = new FlowGraph(model);
    inputs = new PossibleInputs(model);
    faults = new FlowFaults(model, graph, source);
  }

  /// Runs the search. Call it once.
  Exploration run() {
    for (Element element : model.elements())
      if (element.type() == ElementType.START_EVENT && element.node().scope() == 0)
        untried.add(next(null, new Input(Action.START, 0, element.index())));
    while (!untried.isEmpty() && steps < maxSteps) explore(untried.remove());
    if (!untried.isEmpty()) stoppedEarly = "it reached the limit of %d steps".formatted(maxSteps);
    String id = model.bpmnProcessId();
    return new Exploration(source.name(), source.line(id), id, visited.size(), stoppedEarly);
  }

  /// The faults that [#run] has found. Only a complete search finds unreachable elements.
  List<Finding> findings() {
    return faults.findings(stoppedEarly.isEmpty());
  }

  private void explore(Trail first) {
    List<Trail> all = first.fromStart();
    int start = all.getFirst().input().elements().getFirst();
    SteeredRun run =
        runsByStart.computeIfAbsent(
            start, _ -> new SteeredRun(SteeredModel.of(model, graph, steering, start)));
    try {
      for (Trail known : all.subList(0, all.size() - 1)) apply(known, run);
      Trail next = first;
      while (next != null && steps < maxSteps) next = advance(next, run);
      if (next != null) untried.add(next);
    } catch (Sandbox.LimitExceeded _) {
      runsByStart.remove(start);
      steps += SteeredRun.MAX_EVENTS / EVENTS_PER_STEP;
      stoppedEarly = "the process can loop without ever waiting";
    }
  }

  private List<Event> apply(Trail trail, SteeredRun run) {
    steering.begin(trail.choices());
    List<Event> events = run.apply(trail.input());
    steps += 1 + events.size() / EVENTS_PER_STEP;
    return events;
  }

  /// Tries an input, and returns the next one for the same run; `null` if the run ends here.
  private @Nullable Trail advance(Trail planned, SteeredRun run) {
    List<Event> events = apply(planned, run);
    for (List<Integer> choices : steering.alternatives())
      untried.add(new Trail(planned.before(), planned.input(), choices, List.of()));
    var trail = new Trail(planned.before(), planned.input(), steering.choices(), decisions(events));
    for (Event event : events)
      if (event instanceof ElementActivating entered)
        faults.reached(entered.place().element().index(), trail);
    if (steering.cutAt() >= 0) {
      cutOff(steering.cutAt(), graph.isInInstantLoop(steering.cutAt()));
      return null;
    }
    events.forEach(this::noteIncident);
    if (!visited.add(run.fingerprint())) return null;
    int crowded = faults.inspect(run, trail);
    if (crowded >= 0) {
      cutOff(crowded, graph.isOnSidePath(crowded));
      return null;
    }
    List<Input> possible = inputs.of(run);
    if (possible.isEmpty()) return null;
    for (Input other : possible.subList(1, possible.size())) untried.add(next(trail, other));
    return next(trail, possible.getFirst());
  }

  /// Incidents that the model itself causes are ordinary states. Any other hides what follows it.
  private void noteIncident(Event event) {
    if (event instanceof IncidentCreated incident
        && incident.type() != IncidentType.CONDITION_ERROR
        && incident.type() != IncidentType.UNHANDLED_ERROR_EVENT)
      stoppedEarly =
          "%s raised an incident (%s)"
              .formatted(source.label(incident.place().element().id()), incident.message());
  }

  /// @param isRepetition whether the path would only repeat what a shorter one does
  private void cutOff(int element, boolean isRepetition) {
    faults.leftUnexplored(element);
    if (!isRepetition)
      stoppedEarly = "too many tokens can reach " + source.label(model.element(element).id());
  }

  private static Trail next(@Nullable Trail before, Input input) {
    return new Trail(before, input, List.of(), List.of());
  }

  private List<Decision> decisions(List<Event> events) {
    var decisions = new ArrayList<Decision>();
    var loops = new HashMap<Long, Integer>();
    for (Event event : events) {
      if (event instanceof FlowTaken taken && isChoice(taken.place().element()))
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

  private static boolean isChoice(Element element) {
    return SteeredModel.isDecision(element)
        && element.node().outgoing().stream().anyMatch(flow -> flow.condition() != null);
  }
}
