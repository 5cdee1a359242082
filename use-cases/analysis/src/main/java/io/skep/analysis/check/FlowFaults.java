package io.skep.analysis.check;

import static java.util.stream.Collectors.joining;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.container.ProcessRoot;
import io.skep.domain.engine.process.element.container.SubProcess;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.EscalationThrowEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.SignalThrowEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.event.definition.ThrownDefinition;
import io.skep.domain.engine.process.element.gateway.EventBasedGateway;
import io.skep.domain.engine.process.element.gateway.ParallelGateway;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Collects the faults that a search meets, and recognizes deadlocks, duplicate tokens and
/// unreachable elements. It reports the cause of a fault, and leaves out its consequences further
/// along the flow.
final class FlowFaults {
  /// The search does not continue from a state with more tokens at one place.
  private static final int MAX_TOKENS = 4;

  /// The same behind non-interrupting events, which a loop can trigger any number of times.
  private static final int MAX_SIDE_TOKENS = 2;

  /// A step of a path with its text, also in a response.
  private static final int PATH_STEP_BYTES = 600;

  private final ProcessModel model;
  private final FlowGraph graph;
  private final SourceFile source;
  private final LongConsumer budget;

  /// The first trail to each element, by index.
  private final Map<Integer, Trail> reached = new HashMap<>();

  /// The first finding of each rule and element.
  private final Map<Map.Entry<Rule, Integer>, Finding> found = new LinkedHashMap<>();

  private final Map<Integer, Trail> duplicates = new LinkedHashMap<>();

  /// Elements behind which it is no fault of its own if an element is not reached.
  private final Set<Integer> unexplored = new HashSet<>();

  FlowFaults(ProcessModel model, FlowGraph graph, SourceFile source, LongConsumer budget) {
    this.budget = budget;
    this.model = model;
    this.graph = graph;
    this.source = source;
  }

  void reached(int element, Trail trail) {
    reached.putIfAbsent(element, trail);
  }

  /// The search has dropped a path at an element.
  void leftUnexplored(int element) {
    unexplored.add(element);
  }

  void add(Rule rule, Element element, String message, Trail trail) {
    found.computeIfAbsent(
        Map.entry(rule, element.index()), _ -> finding(rule, element, message, trail));
  }

  /// @param element in a loop that a token cannot leave, or the process
  void endless(int element, Trail trail) {
    String message =
        element == 0
            ? "After these steps, no end of the process %s is reachable."
            : "No path leads out of the loop around %s, so the instance can never end. Add an exit to the loop.";
    add(
        Rule.NO_END,
        model.element(element),
        message.formatted(source.label(model.element(element).id())),
        trail);
  }

  /// Looks at the events of a step, and at the state after it.
  ///
  /// @return the index of an element with too many tokens to continue, or -1
  int findDuplicates(SteeredRun run, List<Event> events, Trail trail) {
    var thrown = new HashSet<List<Long>>();
    for (Event event : events) {
      if (!(event instanceof ElementActivating entered)
          || !isHeardOutside(entered.place().element())) continue;
      int index = entered.place().element().index();
      long scopeKey = entered.place().scopeKey();
      boolean isAgain =
          !thrown.add(List.of(scopeKey, (long) index)) && !graph.isInInstantLoop(index);
      if (isAgain || isFollowed(entered, run)) duplicates.putIfAbsent(index, trail);
    }
    int crowded = -1;
    for (ElementInstance scope : run.instances()) {
      if (!hasSequenceFlows(scope.element().index())) continue;
      var tokens = new TreeMap<Integer, Integer>();
      for (ElementInstance child : run.children(scope))
        tokens.merge(child.element().index(), 1, Integer::sum);
      SteeredRun.tokensAtJoins(scope)
          .forEach(
              (flow, count) -> tokens.merge(model.flows().get(flow).target(), count, Math::max));
      for (Map.Entry<Integer, Integer> entry : tokens.entrySet()) {
        boolean isSide = graph.isOnSidePath(entry.getKey());
        if (entry.getValue() > 1 && !isSide) duplicates.putIfAbsent(entry.getKey(), trail);
        if (entry.getValue() > (isSide ? MAX_SIDE_TOKENS : MAX_TOKENS)) crowded = entry.getKey();
      }
    }
    return crowded;
  }

  /// Whether a second token does harm at an element that does not wait, and so never has two.
  private boolean isHeardOutside(Element element) {
    return (element instanceof SignalThrowEvent || element instanceof EscalationThrowEvent)
        && hasSequenceFlows(element.node().scope())
        && !graph.isOnSidePath(element.index());
  }

  /// Whether another token is on its way to an element that a token has just passed.
  private boolean isFollowed(ElementActivating entered, SteeredRun run) {
    int index = entered.place().element().index();
    ElementInstance scope = run.instance(entered.place().scopeKey());
    return scope != null
        && run.children(scope).stream()
            .filter(
                child ->
                    child.key() < entered.key() || !graph.after(index).get(child.element().index()))
            .anyMatch(child -> graph.leadsStraightTo(child.element().index(), index));
  }

  /// Looks for joins that lack a token which nothing in their scope can bring. Other branches may
  /// still wait for events, even for one that would cancel the scope: it need not ever occur. But a
  /// token that has turned away from the join may be on its way to end the scope.
  ///
  /// @return whether the state has a deadlock
  boolean findDeadlocks(SteeredRun run, Trail trail) {
    boolean hasDeadlock = false;
    for (ElementInstance scope : run.instances()) {
      var joins = new TreeSet<Integer>();
      for (int flow : SteeredRun.tokensAtJoins(scope).keySet())
        joins.add(model.flows().get(flow).target());
      if (!hasSequenceFlows(scope.element().index())) {
        // The search does not activate an activity again while its token waits.
        unexplored.addAll(joins);
        continue;
      }
      if (joins.isEmpty() || !hasOnlyWaits(scope, run)) continue;
      List<Integer> others =
          run.children(scope).stream().map(child -> child.element().index()).toList();
      for (int index : first(joins)) {
        if (!(model.element(index) instanceof ParallelGateway join)) continue;
        String missing =
            join.node().incoming().stream()
                .filter(flow -> scope.tokensOn(flow) == 0 && !graph.canArrive(others, flow))
                .map(flow -> source.label(model.element(flow.source()).id()))
                .distinct()
                .collect(joining(" and "));
        if (missing.isEmpty() || others.stream().anyMatch(graph.alternativesTo(join)::get))
          continue;
        hasDeadlock = true;
        unexplored.add(index);
        add(
            Rule.DEADLOCK,
            join,
            "The gateway %s can wait forever for a token from %s. If not all of its incoming flows get a token, use an inclusive or exclusive gateway."
                .formatted(source.label(join.id()), missing),
            trail);
      }
    }
    return hasDeadlock;
  }

  /// Whether everything in a scope waits for an event.
  private static boolean hasOnlyWaits(ElementInstance scope, SteeredRun run) {
    return run.children(scope).stream()
        .allMatch(
            child ->
                switch (child.element()) {
                  case IntermediateCatchEvent _, EventBasedGateway _ -> true;
                  case SubProcess _, MultiInstance _ -> hasOnlyWaits(child, run);
                  default -> false;
                });
  }

  /// In an ad-hoc sub-process, a later activation can still bring a missing token.
  private boolean hasSequenceFlows(int scope) {
    return scope < model.elements().size()
        && switch (model.element(scope)) {
          case ProcessRoot _, SubProcess _, EventSubProcess _ -> true;
          default -> false;
        };
  }

  /// Those of some elements that do not merely follow another of them.
  private List<Integer> first(Collection<Integer> elements) {

    return elements.stream()
        .filter(
            each ->
                elements.stream()
                    .noneMatch(
                        other -> graph.after(other).get(each) && !graph.after(each).get(other)))
        .toList();
  }

  /// The faults that need no further work.
  List<Finding> found() {
    return List.copyOf(found.values());
  }

  /// @param isComplete whether the search has visited all states
  List<Finding> findings(boolean isComplete) {
    var findings = new ArrayList<>(found.values());
    var explained = new BitSet();
    for (int index : first(duplicates.keySet())) {
      if (explained.get(index)) continue;
      explained.or(graph.after(index));
      findings.add(duplicate(firstTaskBefore(model.element(index)), duplicates.get(index)));
    }
    if (isComplete) addUnreachable(findings);
    return findings;
  }

  /// The search hurries through a sequence of tasks, and sees duplicates only at its end.
  private Element firstTaskBefore(Element element) {
    Element at = element;
    while (FlowGraph.isTask(at) && at.node().incoming().size() == 1) {
      Element before = model.element(at.node().incoming().getFirst().source());
      if (!FlowGraph.isTask(before)) break;
      at = before;
    }
    return at;
  }

  private Finding duplicate(Element element, @Nullable Trail trail) {
    return finding(
        Rule.DUPLICATE_TOKEN,
        element,
        "Several tokens can reach %s, because concurrent paths merge without waiting for each other. To continue only once, join them with a parallel or inclusive gateway."
            .formatted(source.label(element.id())),
        trail);
  }

  private void addUnreachable(List<Finding> findings) {
    var explained = new BitSet();
    reached.keySet().forEach(explained::set);
    for (int cause : unexplored) {
      explained.set(cause);
      explained.or(graph.after(cause));
    }
    var open = new ArrayList<Integer>();
    for (Element element : model.elements())
      if (!explained.get(element.index()) && !isCompensationBoundary(element))
        open.add(element.index());
    for (int index : first(open)) {
      if (explained.get(index)) continue;
      explained.or(graph.after(index));
      findings.add(unreachable(model.element(index)));
    }
  }

  private Finding unreachable(Element element) {
    Trail nearest = null;
    for (Element before : model.elements())
      if (nearest == null && graph.successors(before.index()).contains(element.index()))
        nearest = reached.get(before.index());
    String message =
        "No token can reach %s%s".formatted(source.label(element.id()), reason(element));
    return finding(Rule.UNREACHABLE_ELEMENT, element, message, nearest);
  }

  private String reason(Element element) {
    Element event =
        element instanceof EventSubProcess handler ? model.element(handler.startEvent()) : element;
    if (event instanceof BoundaryEvent boundary
        && model.element(boundary.attachedTo()) instanceof NativeUserTask)
      return ", because a Camunda user task cannot throw errors or escalations.";
    if (event instanceof AttachedEvent && PossibleInputs.waitsInVain(event, budget))
      return ", because its condition can never hold.";
    if (event instanceof AttachedEvent attached)
      return attached.event() instanceof ThrownDefinition
          ? ", because nothing that it catches can get to it."
          : ", because its activity or scope never waits.";
    if (model.isCompensationHandler(element.index()))
      return ", because no event triggers its compensation.";
    return element.node().incoming().isEmpty()
        ? ", because no sequence flow leads to it."
        : ". Check the conditions and gateways before it.";
  }

  private static boolean isCompensationBoundary(Element element) {
    return element instanceof BoundaryEvent boundary
        && boundary.event() instanceof CompensationDefinition;
  }

  private Finding finding(Rule rule, Element element, String message, @Nullable Trail trail) {
    List<PathStep> path = trail == null ? List.of() : trail.describe(model, source);
    budget.accept((long) PATH_STEP_BYTES * path.size());
    return source.finding(rule, model.bpmnProcessId(), element.id(), message, path);
  }
}
