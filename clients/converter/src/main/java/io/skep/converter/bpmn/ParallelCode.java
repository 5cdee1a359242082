package io.skep.converter.bpmn;

import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Reports delegates, listeners and scripts on parallel paths. Camunda 7 ran them one after the
/// other, so each saw the variables that the others had set. Of all workers, only the Spring Boot
/// starter does the same.
final class ParallelCode {
  /// The headers in which an [Implementation] names its code.
  private static final Set<String> CODE_HEADERS =
      Set.of("class", "delegateExpression", "expression", "language");

  private final Paths paths;
  private final Report report;

  /// The IDs of the nodes that run code.
  private final Set<String> withCode = new HashSet<>();

  private ParallelCode(Element scope, Report report) {
    this.paths = new Paths(scope);
    this.report = report;
    for (Element node : scope.children()) if (hasCode(node)) withCode.add(node.id());
  }

  /// Checks a process or sub-process whose nodes have been converted.
  static void check(Element scope, Report report) {
    var code = new ParallelCode(scope, report);
    Map<String, List<Element>> leaving = Flows.flowsBy(scope, "sourceRef");
    for (Element node : scope.children()) {
      code.checkLoop(node);
      if (node.is("boundaryEvent")) code.checkBoundaryEvent(node);
      if (!node.is("exclusiveGateway") && !node.is("eventBasedGateway"))
        code.checkFork(node, leaving.getOrDefault(node.id(), List.of()));
    }
  }

  private void checkLoop(Element node) {
    if (Model.isParallelLoop(node) && withCode.contains(node.id()))
      report(node, "iterations", "make the loop sequential");
  }

  private void checkBoundaryEvent(Element event) {
    String activity = event.get("attachedToRef");
    if (!Model.interrupts(event, "cancelActivity")
        && withCode.contains(activity)
        && paths.from(event.id(), activity).stream().anyMatch(withCode::contains))
      report(event, "branches", "give the event's branch its own variables");
  }

  /// A node behind a join is reached by all joined branches. Two nodes therefore run at the same
  /// time if no branch reaches both.
  private void checkFork(Element fork, List<Element> flows) {
    if (flows.size() < 2) return;
    var branchesByNode = new HashMap<String, BitSet>();
    for (int i = 0; i < flows.size(); i++)
      for (String id : paths.from(flows.get(i).get("targetRef"), fork.id()))
        if (withCode.contains(id)) branchesByNode.computeIfAbsent(id, _ -> new BitSet()).set(i);
    Set<BitSet> branches = Set.copyOf(branchesByNode.values());
    if (branches.stream().anyMatch(one -> !branches.stream().allMatch(one::intersects)))
      report(fork, "branches", "put those tasks into one branch");
  }

  private static boolean hasCode(Element node) {
    for (Element each : node.tree()) {
      if (Model.findZeebe(each, "executionListeners") != null) return true;
      Element headers = Model.findZeebe(each, "taskHeaders");
      if (headers != null
          && headers.children().stream().anyMatch(one -> CODE_HEADERS.contains(one.get("key"))))
        return true;
    }
    return false;
  }

  private void report(Element at, String kind, String remedy) {
    report.review(
        at,
        "In workers of your own, the delegates, listeners and scripts of these parallel %s now run at the same time, and do not see each other's changes to variables. Camunda 7 ran them one after the other, and so does Skep's Spring Boot starter."
            .formatted(kind),
        "If they change the same variable, such as a counter or a list, %s.".formatted(remedy));
  }
}
