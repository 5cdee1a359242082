package io.skep.converter.bpmn;

import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Reports parallel paths whose variables may depend on their order. Camunda 7 runs each path up to
/// its first wait state before it begins the next. Skep begins all paths at once, so it evaluates
/// their expressions before any of their jobs has run.
final class SharedVariables {
  private static final Set<String> WAIT_STATES =
      Set.of("userTask", "receiveTask", "intermediateCatchEvent", "eventBasedGateway");

  private final Paths paths;
  private final Map<String, List<Element>> leaving;
  private final Map<String, Element> nodes = new HashMap<>();
  private final Set<String> waitStates = new HashSet<>();

  private SharedVariables(Element scope) {
    paths = new Paths(scope);
    leaving = Flows.flowsBy(scope, "sourceRef");
    for (Element node : scope.children()) {
      if (!BpmnConversion.isNode(node)) continue;
      nodes.put(node.id(), node);
      if (waits(node)) waitStates.add(node.id());
    }
  }

  /// Runs before the nodes of a process or a sub-process are converted.
  static void check(Element scope, Report report) {
    var variables = new SharedVariables(scope);
    for (Element node : scope.children()) {
      if (Model.isParallelLoop(node) && variables.isSharedByIterations(node))
        report.review(
            node,
            "An expression or a mapping of this parallel loop may read a variable that an iteration sets. Camunda 7 ran the iterations one after the other, so each saw the earlier results. Skep begins them all at once, with the previous value.",
            "If an iteration needs the result of an earlier one, make the loop sequential.");
      if (variables.isSharedByBranches(node))
        report.review(
            node,
            "One of these parallel branches may set a variable that another one uses. Camunda 7 ran them one after the other, in the order of their flows. Skep begins them all at once, in reverse order, so a condition or a mapping does not see the result of another branch.",
            "If one branch needs the result of another, or both set the same variable, put those steps into one branch.");
    }
  }

  private static boolean waits(Element node) {
    return WAIT_STATES.contains(node.name())
        || Model.SOURCES.stream().anyMatch(each -> node.get(each, "type").equals("external"));
  }

  private boolean isSharedByIterations(Element activity) {
    var use = new VariableUse();
    add(activity.id(), use);
    use.ignore("loopCounter");
    for (Element loop : activity.children("multiInstanceLoopCharacteristics"))
      for (String namespace : Model.SOURCES) use.ignore(loop.get(namespace, "elementVariable"));
    return use.readsResultOf(use);
  }

  /// A node behind a join is reached by all joined branches. Two nodes therefore have no order if
  /// no branch reaches both.
  private boolean isSharedByBranches(Element fork) {
    List<Element> flows = leaving.getOrDefault(fork.id(), List.of());
    if (flows.size() < 2 || fork.is("exclusiveGateway") || fork.is("eventBasedGateway"))
      return false;
    var branchesByNode = new HashMap<String, BitSet>();
    var immediate = new HashSet<String>();
    for (int i = 0; i < flows.size(); i++) {
      String first = flows.get(i).get("targetRef");
      for (String id : paths.from(first, fork.id()))
        branchesByNode.computeIfAbsent(id, _ -> new BitSet()).set(i);
      immediate.addAll(paths.upTo(waitStates, first, fork.id()));
    }
    var uses = new HashMap<BitSet, VariableUse>();
    branchesByNode.forEach(
        (id, branches) -> {
          if (immediate.contains(id))
            add(id, uses.computeIfAbsent(branches, _ -> new VariableUse()));
        });
    for (var one : uses.entrySet())
      for (var other : uses.entrySet())
        if (!one.getKey().intersects(other.getKey())
            && (one.getValue().readsResultOf(other.getValue())
                || one.getValue().overwrites(other.getValue()))) return true;
    return false;
  }

  /// Adds a node with its outgoing flows, and a sub-process's contents up to their wait states.
  private void add(String id, VariableUse use) {
    Element node = nodes.get(id);
    if (node == null) return;
    boolean isLeft = !waitStates.contains(id);
    use.add(node, isLeft);
    if (isLeft) for (Element flow : leaving.getOrDefault(id, List.of())) use.add(flow, true);
    for (Element start : node.children("startEvent")) {
      var inner = new SharedVariables(node);
      for (String each : inner.paths.upTo(inner.waitStates, start.id(), "")) inner.add(each, use);
    }
  }
}
