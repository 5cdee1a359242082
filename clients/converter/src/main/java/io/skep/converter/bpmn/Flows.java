package io.skep.converter.bpmn;

import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Sequence flows: their conditions, their order and their listeners.
final class Flows {
  private static final String XSI = "http://www.w3.org/2001/XMLSchema-instance";
  private static final String CONDITION = "conditionExpression";
  private static final Set<String> BEFORE_OUTGOING =
      Set.of(
          "documentation",
          "extensionElements",
          "auditing",
          "monitoring",
          "categoryValueRef",
          "incoming");

  private final Model model;
  private final Events events;
  private final Diagram diagram;
  private final Report report;

  Flows(Model model, Events events, Report report) {
    this.model = model;
    this.events = events;
    this.report = report;
    diagram = new Diagram(model);
  }

  /// Converts the flows of a process or a sub-process. Runs before its nodes, which get listeners.
  void convert(Element scope) {
    Map<String, List<Element>> leaving = flowsBy(scope, "sourceRef");
    Map<String, List<Element>> arriving = flowsBy(scope, "targetRef");
    for (Element node : scope.children()) {
      List<Element> flows = leaving.getOrDefault(node.id(), List.of());
      for (Element flow : flows)
        moveListeners(
            flow, flows.size(), arriving.getOrDefault(flow.get("targetRef"), List.of()).size());
      if (!flows.isEmpty()) convertConditions(node, flows);
      else if (node.is("boundaryEvent") && !Model.isEvent(node, "compensate")) end(node);
    }
  }

  /// Connects a new start event so that it continues as an existing one does.
  void leadAlike(Element added, Element original) {
    Element scope = Model.parentOf(original);
    List<Element> flows = flowsBy(scope, "sourceRef").getOrDefault(original.id(), List.of());
    diagram.drawAbove(original, added);
    if (flows.isEmpty()) return;
    Element first = flows.getFirst();
    Element target = model.find(first.get("targetRef"));
    // A second incoming flow would make a parallel gateway wait.
    if (flows.size() > 1
        || target == null
        || target.is("parallelGateway")
        || first.child(CONDITION) != null
        || !Model.extensions(first, "executionListener").isEmpty()) {
      boolean splits = flows.size() > 1 || first.child(CONDITION) != null;
      target =
          addBehind(original, splits ? "inclusiveGateway" : "exclusiveGateway", "_merge", flows);
    }
    Element link = connect(added, target, added.id() + "_flow");
    added.add("outgoing").setText(link.id());
    List<Element> incoming = target.children("incoming");
    if (!incoming.isEmpty())
      target.add("incoming").moveBehind(incoming.getLast()).setText(link.id());
    diagram.drawFlow(added, link, target);
  }

  /// An event-based gateway needs two events. The gateway stays, because instances wait there, and
  /// the listeners and parameters of its event run only when the event occurs.
  void addSecondEvent(Element gateway) {
    Element scope = Model.parentOf(gateway);
    List<Element> flows = flowsBy(scope, "sourceRef").getOrDefault(gateway.id(), List.of());
    Element first = flows.size() == 1 ? model.find(flows.getFirst().get("targetRef")) : null;
    if (first == null) return;
    Element event = scope.add("intermediateCatchEvent").moveBehind(gateway);
    model.identify(event, gateway.id() + "_never");
    Element link = connect(gateway, event, event.id() + "_flow");
    List<Element> outgoing = gateway.children("outgoing");
    if (!outgoing.isEmpty())
      gateway.add("outgoing").moveBehind(outgoing.getLast()).setText(link.id());
    event.add("incoming").setText(link.id());
    event.add("conditionalEventDefinition").add("condition").setText("=false");
    diagram.drawAbove(first, event);
    diagram.drawFlow(gateway, link, event);
    report.note(
        gateway,
        "An event-based gateway needs two events, so the event '%s' is added, which never occurs."
            .formatted(event.id()),
        "Tidy the diagram there.");
  }

  private Element connect(Element source, Element target, String wantedId) {
    Element flow = Model.parentOf(source).add("sequenceFlow").moveBehind(source);
    return model
        .identify(flow, wantedId)
        .set("sourceRef", source.id())
        .set("targetRef", target.id());
  }

  /// Whether a gateway of a process or a sub-process can start parallel paths.
  static boolean hasFork(Element scope) {
    return scope.child("parallelGateway") != null || scope.child("inclusiveGateway") != null;
  }

  /// @param end `sourceRef` or `targetRef`
  static Map<String, List<Element>> flowsBy(Element scope, String end) {
    return scope.children("sequenceFlow").stream()
        .filter(flow -> !flow.get(end).isEmpty())
        .collect(Collectors.groupingBy(flow -> flow.get(end)));
  }

  private void convertConditions(Element node, List<Element> flows) {
    boolean ignoresConditions = node.is("parallelGateway") || node.is("eventBasedGateway");
    boolean hasCondition = false;
    for (Element flow : flows) {
      for (Element condition : flow.children(CONDITION)) {
        boolean isEmpty =
            condition.text().isEmpty()
                && condition.attributes().stream()
                    .noneMatch(each -> each.name().equals("resource"));
        if (isEmpty || ignoresConditions || isDefault(node, flow)) {
          condition.remove();
        } else {
          checkParameters(node, condition);
          events.convertCondition(condition);
          hasCondition = true;
        }
      }
    }
    boolean isChoice = node.is("exclusiveGateway") || node.is("inclusiveGateway");
    boolean hasDefault = flows.size() > 1 && flows.stream().anyMatch(flow -> isDefault(node, flow));
    if (isChoice) choose(node, flows);
    else if (!node.name().endsWith("Gateway") && (hasCondition || hasDefault))
      choose(split(node, flows), flows);
  }

  /// Camunda 7 evaluates the conditions of an activity's flows before it leaves the activity.
  private void checkParameters(Element node, Element condition) {
    List<String> words = List.of(condition.text().split("[^\\p{L}\\p{N}_]+", -1));
    for (String direction : List.of("input", "output")) {
      for (String name : Mappings.parameterNames(node, direction)) {
        if (!words.contains(name)) continue;
        report.review(
            condition,
            "The condition reads '%s', an %s parameter of '%s'. In Camunda 7 it saw the input parameters and not yet the output parameters. Now it is the other way round."
                .formatted(name, direction, node.id()),
            "Copy the value that it needs to another variable with a first output mapping, and read that variable.");
      }
    }
  }

  private void choose(Element gateway, List<Element> flows) {
    if (flows.size() == 1) return;
    List<Element> tested = flows.stream().filter(flow -> !isDefault(gateway, flow)).toList();
    for (Element flow : tested) {
      if (flow.child(CONDITION) != null) continue;
      Element condition = flow.add(CONDITION).setText("=true");
      condition.set(
          XSI, "xsi", "type", condition.qualifiedName().replace(CONDITION, "tFormalExpression"));
      if (gateway.is("exclusiveGateway")) {
        report.review(
            flow,
            "The flow has no condition and is not the default, so it now has the condition true: it is taken unless a flow before it is.",
            "Make it the default flow, or give it a condition.");
      }
    }
    if (!gateway.is("exclusiveGateway") || tested.size() < 2) return;
    Element scope = Model.parentOf(gateway);
    for (int i = 0; i < tested.size() / 2; i++)
      scope.swap(tested.get(i), tested.get(tested.size() - 1 - i));
    report.noteOnce(
        gateway,
        "If several conditions of an exclusive gateway are true, Camunda 7 takes the first flow in the file and Skep the last. Their order is reversed, so the same flow is taken.",
        "Nothing. Conditions that exclude each other do not depend on the order.");
  }

  /// Only gateways have conditions here; an inclusive one does what the activity did.
  private Element split(Element node, List<Element> flows) {
    Element gateway = addBehind(node, "inclusiveGateway", "_split", flows);
    String fallback = node.take("default");
    if (!fallback.isEmpty()) gateway.set("default", fallback);
    report.note(
        node,
        "Only flows out of gateways have conditions, so the inclusive gateway '%s' is added."
            .formatted(gateway.id()),
        "Tidy the diagram there.");
    return gateway;
  }

  private void end(Element boundary) {
    Element end = addBehind(boundary, "endEvent", "_end", List.of());
    report.note(
        boundary,
        "A boundary event needs an outgoing flow, so the end event '%s' is added."
            .formatted(end.id()),
        "Tidy the diagram there.");
  }

  /// Adds a node between one and its outgoing flows.
  Element addBehind(Element node, String kind, String suffix, List<Element> flows) {
    Element scope = Model.parentOf(node);
    Element added = model.identify(scope.add(kind).moveBehind(node), node.id() + suffix);
    Element link = connect(node, added, added.id() + "_flow");
    node.children("outgoing").forEach(Element::remove);
    node.add("outgoing").moveBehind(BEFORE_OUTGOING).setText(link.id());
    added.add("incoming").setText(link.id());
    for (Element flow : flows) {
      flow.set("sourceRef", added.id());
      added.add("outgoing").setText(flow.id());
    }
    diagram.drawNext(node, link, added, flows);
    return added;
  }

  /// Flows have no listeners here. One that is the only way in or out gives them to that node, and
  /// any other to a new event.
  private void moveListeners(Element flow, int leavingSource, int arrivingAtTarget) {
    List<Element> listeners = Model.extensions(flow, "executionListener");
    Element source = model.find(flow.get("sourceRef"));
    Element target = model.find(flow.get("targetRef"));
    if (listeners.isEmpty() || source == null || target == null) return;
    // End listeners run before output parameters, and those of a flow ran after them.
    boolean toSource =
        leavingSource == 1
            && flow.child(CONDITION) == null
            && takes(source, "end")
            && !Mappings.hasOutputParameters(source);
    boolean fitsTarget = arrivingAtTarget == 1 && takes(target, "start");
    // Only a catch event can follow an event-based gateway.
    if (!fitsTarget && source.is("eventBasedGateway")) return;
    Element node = toSource ? source : fitsTarget ? target : addEventOn(flow, target);
    report.review(
        flow,
        "Sequence flows have no listeners, so those of this one are now %s listeners of '%s'."
            .formatted(toSource ? "end" : "start", node.id()),
        "Check that they do not depend on the element that they run in.");
    for (Element listener : toSource ? listeners : listeners.reversed()) {
      Model.extensionElements(node).append(listener).set("event", toSource ? "end" : "start");
      listener.set(Listeners.FLOW, flow.id());
      if (!toSource) listener.moveBehind(Set.of());
    }
  }

  /// The flow keeps its ID and its condition, and ends at the new none event.
  private Element addEventOn(Element flow, Element target) {
    Element event = Model.parentOf(flow).add("intermediateThrowEvent").moveBehind(flow);
    model.identify(event, flow.id() + "_take");
    Element link = connect(event, target, event.id() + "_flow");
    flow.set("targetRef", event.id());
    event.add("incoming").setText(flow.id());
    event.add("outgoing").setText(link.id());
    for (Element incoming : target.children("incoming"))
      if (incoming.text().equals(flow.id())) incoming.setText(link.id());
    diagram.drawOn(flow, event, link);
    return event;
  }

  private static boolean takes(Element node, String event) {
    return Listeners.supports(node, event)
        && node.child("multiInstanceLoopCharacteristics") == null;
  }

  private static boolean isDefault(Element node, Element flow) {
    return node.get("default").equals(flow.id());
  }
}
