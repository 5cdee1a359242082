package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.Activity;
import io.camunda.zeebe.model.bpmn.instance.AdHocSubProcess;
import io.camunda.zeebe.model.bpmn.instance.Association;
import io.camunda.zeebe.model.bpmn.instance.BoundaryEvent;
import io.camunda.zeebe.model.bpmn.instance.CompensateEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.FlowElement;
import io.camunda.zeebe.model.bpmn.instance.FlowNode;
import io.camunda.zeebe.model.bpmn.instance.IntermediateCatchEvent;
import io.camunda.zeebe.model.bpmn.instance.LinkEventDefinition;
import io.camunda.zeebe.model.bpmn.instance.Process;
import io.camunda.zeebe.model.bpmn.instance.SequenceFlow;
import io.camunda.zeebe.model.bpmn.instance.StartEvent;
import io.camunda.zeebe.model.bpmn.instance.SubProcess;
import io.skep.domain.engine.process.element.model.ElementType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The nodes and sequence flows of a process with their places in the model, before anything is
/// made of them.
///
/// References are resolved here by id: the library would throw where one leads to an element of
/// another kind.
final class ProcessOutline {
  /// @param scope place of the container
  record Placed(int index, FlowNode node, int scope, Role role) {
    ElementType type() {
      return switch (role) {
        case ITSELF -> Support.type(node);
        case LOOP -> ElementType.MULTI_INSTANCE_BODY;
        case ACTIVATION -> ElementType.AD_HOC_SUB_PROCESS_INNER_INSTANCE;
      };
    }
  }

  /// What an element of the engine is of its node.
  enum Role {
    ITSELF,
    /// A multi-instance activity as a whole. The activity itself follows it and lies in it.
    LOOP,
    /// What follows an ad-hoc sub-process and lies in it. Its activities lie in that.
    ACTIVATION
  }

  record PlacedFlow(int index, SequenceFlow flow, Placed source, Placed target) {
    String id() {
      return flow.getId();
    }
  }

  private final Process process;
  private final Problems problems;
  private final List<Placed> nodes = new ArrayList<>();
  private final Map<String, Placed> nodesById = new LinkedHashMap<>();
  private final List<PlacedFlow> flows = new ArrayList<>();
  private final Map<FlowElement, Integer> scopes = new LinkedHashMap<>();

  // Whatever is asked for each node is looked up, for there may be many thousands.
  private final Map<Integer, List<Placed>> nodesByScope = new HashMap<>();
  private final Map<Placed, List<PlacedFlow>> flowsBySource = new HashMap<>();
  private final Set<Placed> targets = new HashSet<>();
  private final Map<Placed, List<Integer>> boundaryEvents = new HashMap<>();
  private final Map<Link, Placed> links = new HashMap<>();

  /// Ids of nodes by those that they are associated with; `null` until one is asked for.
  private Map<String, String> associations;

  private boolean hasFlowsOutsideTheirScope;

  private record Link(String name, int scope) {}

  private ProcessOutline(Process process, Problems problems) {
    this.process = process;
    this.problems = problems;
  }

  static ProcessOutline of(Process process, Problems problems) {
    var outline = new ProcessOutline(process, problems);
    outline.place(process.getFlowElements(), 0);
    outline.placeFlows();
    outline.nodes.forEach(outline::attach);
    outline.nodes.forEach(outline::checkDefaultFlow);
    outline.nodes.forEach(outline::checkLink);
    return outline;
  }

  Process process() {
    return process;
  }

  /// In document order, containers before what they hold. The first one has index 1: 0 is the
  /// process.
  List<Placed> nodes() {
    return nodes;
  }

  /// In document order within each container.
  List<PlacedFlow> flows() {
    return flows;
  }

  /// Whether a flow is written elsewhere than in the sub-process that has both of its ends.
  boolean hasFlowsOutsideTheirScope() {
    return hasFlowsOutsideTheirScope;
  }

  /// Whether a boundary event that is not for compensation has no outgoing flow.
  boolean hasBoundaryEventsWithoutFlows() {
    return nodes().stream()
        .filter(placed -> placed.node() instanceof BoundaryEvent event && !isCompensation(event))
        .anyMatch(placed -> flowsFrom(placed).isEmpty());
  }

  /// Those that lie directly in a scope, in document order.
  List<Placed> nodesIn(int scope) {
    return nodesByScope.getOrDefault(scope, List.of());
  }

  /// In document order.
  List<PlacedFlow> flowsFrom(Placed source) {
    return flowsBySource.getOrDefault(source, List.of());
  }

  boolean hasFlowsTo(Placed target) {
    return targets.contains(target);
  }

  /// Indexes of the events on the edge of an activity.
  List<Integer> boundaryEventsOf(Placed activity) {
    return List.copyOf(boundaryEvents.getOrDefault(activity, List.of()));
  }

  /// The activity that a boundary event is attached to.
  Placed attachedTo(BoundaryEvent event) {
    return nodesById.get(event.getAttributeValue("attachedToRef"));
  }

  /// Index of the start event with which a scope begins of itself, or an event sub-process by its
  /// event; -1 if there is none.
  int startOf(int scope) {
    for (var placed : nodesIn(scope)) {
      if (placed.node() instanceof StartEvent start
          && (start.getEventDefinitions().isEmpty() || Support.isHandler(start.getParentElement())))
        return placed.index();
    }
    return -1;
  }

  /// Indexes of the start events of the event sub-processes in a scope.
  List<Integer> handlersIn(int scope) {
    return nodesIn(scope).stream()
        .filter(placed -> Support.isHandler(placed.node()))
        .map(placed -> startOf(placed.index()))
        .toList();
  }

  /// Whether an event says how its activity is undone.
  static boolean isCompensation(FlowNode event) {
    return !event.getChildElementsByType(CompensateEventDefinition.class).isEmpty();
  }

  /// The activity at the other end of an event's association, `null` if there is none.
  Placed associatedWith(BoundaryEvent event) {
    if (associations == null) associations = associations();
    String other = associations.get(event.getId());
    return other == null ? null : nodesById.get(other);
  }

  private Map<String, String> associations() {
    var found = new HashMap<String, String>();
    for (var association : process.getModelInstance().getModelElementsByType(Association.class)) {
      var source = association.getAttributeValue("sourceRef");
      var target = association.getAttributeValue("targetRef");
      if (nodesById.containsKey(target)) found.putIfAbsent(source, target);
      if (nodesById.containsKey(source)) found.putIfAbsent(target, source);
    }
    return found;
  }

  /// The node with an id, `null` if there is none.
  Placed find(String id) {
    return nodesById.get(id);
  }

  /// The catch event of a link, `null` if there is none in this scope.
  Placed linkTarget(String name, int scope) {
    return links.get(new Link(name, scope));
  }

  /// The name of the link that a node catches, `null` if it catches none.
  static String linkCaughtBy(FlowNode node) {
    if (!(node instanceof IntermediateCatchEvent event)) return null;
    for (var link : event.getChildElementsByType(LinkEventDefinition.class))
      return link.getName() == null ? "" : link.getName();
    return null;
  }

  /// Who jumps to a link has to know where.
  private void checkLink(Placed placed) {
    var name = linkCaughtBy(placed.node());
    if (name != null && !name.isEmpty() && linkTarget(name, placed.scope()) != placed) {
      problems.add(
          placed.node(),
          "Expected one link catch event with the name '%s' in the same process or sub-process, but there are several"
              .formatted(name));
    }
  }

  private void place(Collection<FlowElement> elements, int scope) {
    for (var element : elements) {
      if (isBlank(element.getId()))
        problems.add(element, "Element id must be present and not empty.");
      scopes.put(element, scope);
      if (!(element instanceof FlowNode node)) continue;
      var placed = add(node, scope, Support.isLoop(node) ? Role.LOOP : Role.ITSELF);
      nodesById.put(node.getId(), placed);
      if (placed.role() == Role.LOOP) placed = add(node, placed.index(), Role.ITSELF);
      if (node instanceof AdHocSubProcess adHoc) placeActivities(adHoc, placed.index());
      else if (node instanceof SubProcess subProcess)
        place(subProcess.getFlowElements(), placed.index());
    }
  }

  private Placed add(FlowNode node, int scope, Role role) {
    var placed = new Placed(nodes.size() + 1, node, scope, role);
    nodes.add(placed);
    nodesByScope.computeIfAbsent(scope, _ -> new ArrayList<>()).add(placed);
    String link = linkCaughtBy(node);
    if (link != null) links.putIfAbsent(new Link(link, scope), placed);
    return placed;
  }

  /// Event sub-processes belong to the whole, everything else to one activation.
  private void placeActivities(AdHocSubProcess adHoc, int index) {
    int activation = add(adHoc, index, Role.ACTIVATION).index();
    var elements = adHoc.getFlowElements();
    place(elements.stream().filter(Support::isHandler).toList(), index);
    place(elements.stream().filter(element -> !Support.isHandler(element)).toList(), activation);
  }

  private void placeFlows() {
    scopes.forEach(
        (element, scope) -> {
          if (element instanceof SequenceFlow flow) place(flow, scope);
        });
  }

  private void place(SequenceFlow flow, int scope) {
    var from = nodesById.get(flow.getAttributeValue("sourceRef"));
    var to = nodesById.get(flow.getAttributeValue("targetRef"));
    if (from != null && to != null && from.scope() == to.scope() && from.scope() != scope) {
      hasFlowsOutsideTheirScope = true;
      scope = from.scope();
    }
    var source = end(flow, "sourceRef", scope);
    var target = end(flow, "targetRef", scope);
    if (source == null || target == null) return;
    var placed = new PlacedFlow(flows.size(), flow, source, target);
    flows.add(placed);
    flowsBySource.computeIfAbsent(source, _ -> new ArrayList<>()).add(placed);
    targets.add(target);
  }

  private Placed end(SequenceFlow flow, String attribute, int scope) {
    var id = flow.getAttributeValue(attribute);
    var end = nodesById.get(id);
    if (end != null && end.scope() == scope) return end;
    problems.add(
        flow,
        "Expected %s to name an element that can have sequence flows in the same process or sub-process, but '%s' does not"
            .formatted(attribute, id));
    return null;
  }

  private void attach(Placed placed) {
    if (!(placed.node() instanceof BoundaryEvent event)) return;
    var activity = attachedTo(event);
    if (activity == null
        || !(activity.node() instanceof Activity)
        || activity.scope() != placed.scope()) {
      problems.add(event, "Must be attached to an activity");
    } else {
      boundaryEvents.computeIfAbsent(activity, _ -> new ArrayList<>()).add(placed.index());
    }
  }

  private void checkDefaultFlow(Placed placed) {
    var id = FlowReader.isChoice(placed.node()) ? placed.node().getAttributeValue("default") : null;
    if (id != null && flowsFrom(placed).stream().noneMatch(flow -> id.equals(flow.id()))) {
      problems.add(placed.node(), "Default flow must start at gateway");
    }
  }

  private static boolean isBlank(String text) {
    return text == null || text.isBlank();
  }
}
