package io.skep.analysis.check;

import static java.util.stream.Collectors.joining;

import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.container.ProcessRoot;
import io.skep.domain.engine.process.element.container.SubProcess;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.event.definition.ThrownDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Recognizes deadlocks, duplicate tokens and unreachable elements in the states of a search. It
/// reports the cause of a fault, and leaves out its consequences further along the flow.
final class FlowFaults {
  /// The search does not continue from a state with more tokens at one place.
  private static final int MAX_TOKENS = 4;

  /// The same behind non-interrupting events, which a loop can trigger any number of times.
  private static final int MAX_SIDE_TOKENS = 2;

  private final ProcessModel model;
  private final FlowGraph graph;
  private final SourceFile source;

  /// The first trail to each element, by index.
  private final Map<Integer, Trail> reached = new HashMap<>();

  private final Map<Integer, Finding> deadlocks = new TreeMap<>();
  private final Map<Integer, Trail> duplicates = new LinkedHashMap<>();
  private final Set<Integer> unexplored = new HashSet<>();

  FlowFaults(ProcessModel model, FlowGraph graph, SourceFile source) {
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

  /// Looks at a new state.
  ///
  /// @return the index of an element with too many tokens to continue, or -1
  int inspect(SteeredRun run, Trail trail) {
    int crowded = -1;
    for (ElementInstance scope : run.instances()) {
      if (!hasSequenceFlows(scope.element())) continue;
      var tokens = new TreeMap<Integer, Integer>();
      for (ElementInstance child : run.children(scope))
        tokens.merge(child.element().index(), 1, Integer::sum);
      var joins = new TreeSet<Integer>();
      long[] waiting = scope.tokensAtJoins();
      for (int i = 0; i < waiting.length; i += 2) {
        if (waiting[i + 1] == 0) continue;
        int join = model.flows().get((int) waiting[i]).target();
        joins.add(join);
        tokens.merge(join, (int) waiting[i + 1], Math::max);
      }
      // Only an element of the same scope could bring the missing tokens.
      if (!scope.hasChildren())
        for (int join : first(joins))
          deadlocks.computeIfAbsent(join, _ -> deadlock(model.element(join), scope, trail));
      for (Map.Entry<Integer, Integer> entry : tokens.entrySet()) {
        boolean isSide = graph.isOnSidePath(entry.getKey());
        if (entry.getValue() > 1 && !isSide) duplicates.putIfAbsent(entry.getKey(), trail);
        if (entry.getValue() > (isSide ? MAX_SIDE_TOKENS : MAX_TOKENS)) crowded = entry.getKey();
      }
    }
    return crowded;
  }

  /// In an ad-hoc sub-process, a later activation can still bring a missing token.
  private boolean hasSequenceFlows(Element scope) {
    return model.elements().size() > scope.index()
        && switch (model.element(scope.index())) {
          case ProcessRoot _, SubProcess _, EventSubProcess _ -> true;
          default -> false;
        };
  }

  /// Those of some elements that do not merely follow another of them.
  private List<Integer> first(Collection<Integer> elements) {
    if (elements.size() < 2) return List.copyOf(elements);
    var after = new HashMap<Integer, BitSet>();
    Function<Integer, BitSet> behind = each -> after.computeIfAbsent(each, graph::after);
    return elements.stream()
        .filter(
            each ->
                elements.stream()
                    .noneMatch(
                        other -> behind.apply(other).get(each) && !behind.apply(each).get(other)))
        .toList();
  }

  private Finding deadlock(Element join, ElementInstance scope, Trail trail) {
    String missing =
        join.node().incoming().stream()
            .filter(flow -> scope.tokensOn(flow) == 0)
            .map(flow -> source.label(model.element(flow.source()).id()))
            .distinct()
            .collect(joining(" and "));
    return finding(
        Rule.DEADLOCK,
        join,
        "The gateway %s can wait forever for a token from %s. If not all of its incoming flows get a token, use an inclusive or exclusive gateway."
            .formatted(source.label(join.id()), missing),
        trail);
  }

  /// @param isComplete whether the search has visited all states
  List<Finding> findings(boolean isComplete) {
    var findings = new ArrayList<>(deadlocks.values());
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
        "Several tokens can be at %s at the same time, because concurrent paths merge without waiting for each other. To continue only once, join them with a parallel or inclusive gateway."
            .formatted(source.label(element.id())),
        trail);
  }

  private void addUnreachable(List<Finding> findings) {
    var explained = new BitSet();
    reached.keySet().forEach(explained::set);
    for (Set<Integer> causes : List.of(deadlocks.keySet(), unexplored)) {
      for (int cause : causes) {
        explained.set(cause);
        explained.or(graph.after(cause));
      }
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
    if (event instanceof AttachedEvent attached)
      return attached.event() instanceof ThrownDefinition
          ? ", because nothing in its scope throws what it catches."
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
    return source.finding(rule, model.bpmnProcessId(), element.id(), message, path);
  }
}
