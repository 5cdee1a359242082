package io.skep.converter.bpmn;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.converter.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The listener jobs in which the Spring Boot starter evaluates the expressions and scripts that
/// need the application. A job stores each result in a local variable, before the element uses it.
final class ApplicationJobs {
  private static final String EVALUATE = "camunda7:evaluate";

  /// Runs before the model's own start listeners, as input parameters do.
  private static final String EVALUATE_INPUTS = "camunda7:evaluate-inputs";

  /// Runs before the model's own end listeners, as `camunda:out` does.
  private static final String EVALUATE_RESULTS = "camunda7:evaluate-results";

  private record Listener(Element node, String event, String jobType) {}

  /// @param isNeeded false for a condition that is FEEL, and that the job evaluates only to find
  ///   out whether Camunda 7 would have reached the next one
  private record Condition(Element flow, ObjectNode step, boolean isNeeded) {}

  private final Model model;
  private final Map<Listener, ArrayNode> steps = new LinkedHashMap<>();
  private final List<Condition> conditions = new ArrayList<>();
  private int variables;

  ApplicationJobs(Model model) {
    this.model = model;
  }

  static ObjectNode expression(String source) {
    return JsonNodeFactory.instance.objectNode().put("expression", source);
  }

  /// @param resource empty if the script is in the model
  static ObjectNode script(String language, String source, String resource) {
    ObjectNode value = JsonNodeFactory.instance.objectNode().put("language", language);
    return resource.isEmpty() ? value.put("script", source) : value.put("resource", resource);
  }

  /// The value of a parameter, or of an entry of a list or a map.
  static ObjectNode valueOf(Element holder) {
    for (Element child : holder.children()) if (Model.isSource(child)) return structured(child);
    return holder.text().isEmpty()
        ? JsonNodeFactory.instance.objectNode()
        : expression(holder.text());
  }

  private static ObjectNode structured(Element value) {
    if (value.is("script"))
      return script(value.get("scriptFormat"), value.text(), value.get("resource"));
    if (!value.is("list") && !value.is("map")) return valueOf(value);
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    ArrayNode parts = result.putArray(value.name());
    for (Element part : value.children())
      parts.add(value.is("list") ? structured(part) : valueOf(part).put("key", part.get("key")));
    return result;
  }

  /// Has the application evaluate a value.
  ///
  /// @param at the element that holds the expression
  /// @return the variable with the result, or null if no listener can run before the value is used
  @Nullable String evaluate(Element at, ObjectNode value) {
    Listener listener = listenerFor(at);
    if (listener == null && !at.is("conditionExpression")) return null;
    String variable = "_evaluated" + ++variables;
    if (listener != null) add(listener, step(variable, value));
    else conditions.add(new Condition(Model.parentOf(at), step(variable, value), true));
    return variable;
  }

  /// Whether the job for this place is at the end of an activity that a boundary event can end.
  boolean canBeSkipped(Element at) {
    Listener listener = listenerFor(at);
    return listener != null
        && listener.event().equals("end")
        && Model.parentOf(listener.node()).children("boundaryEvent").stream()
            .filter(event -> event.get("attachedToRef").equals(listener.node().id()))
            .anyMatch(event -> !event.get("cancelActivity").equals("false"));
  }

  /// Records an expression that has become FEEL.
  void translated(Element at, String source) {
    if (at.is("conditionExpression"))
      conditions.add(new Condition(Model.parentOf(at), step("_unused", expression(source)), false));
  }

  void evaluateInput(Element node, String name, ObjectNode value) {
    add(new Listener(node, "start", EVALUATE_INPUTS), step(name, value));
  }

  /// Has the application set a variable to an expression over the variables of a called instance.
  ///
  /// @return the local variable that must hold these variables
  String evaluateResult(Element call, String target, boolean isLocal, String source) {
    String variable = "_evaluated" + ++variables;
    ObjectNode step = JsonNodeFactory.instance.objectNode().put("variable", variable);
    step.set("result", expression(source).put("target", target).put("local", isLocal));
    add(new Listener(call, "end", EVALUATE_RESULTS), step);
    return variable;
  }

  boolean evaluatesInputs(Element node) {
    return steps.containsKey(new Listener(node, "start", EVALUATE_INPUTS));
  }

  /// Adds the listeners to the model. Runs after the model's own listeners are converted.
  void write() {
    var byGateway = new LinkedHashMap<Element, List<Condition>>();
    for (Condition condition : conditions) {
      // The source is known only now: an activity's conditions have moved to a new gateway.
      Element gateway = model.find(condition.flow().get("sourceRef"));
      if (gateway != null)
        byGateway.computeIfAbsent(gateway, _ -> new ArrayList<>()).add(condition);
    }
    byGateway.forEach(this::addConditions);
    steps.forEach(ApplicationJobs::write);
  }

  private void addConditions(Element gateway, List<Condition> all) {
    for (int i = 0; i < all.size(); i++) {
      boolean guardsAnother =
          gateway.is("exclusiveGateway")
              && all.subList(i, all.size()).stream().anyMatch(Condition::isNeeded);
      if (all.get(i).isNeeded() || guardsAnother)
        add(new Listener(gateway, "start", EVALUATE), all.get(i).step());
    }
  }

  private static void write(Listener listener, ArrayNode steps) {
    Element added = Model.zeebe(listener.node(), "executionListeners").add("executionListener");
    added.set("eventType", listener.event()).set("type", listener.jobType());
    if (!listener.jobType().equals(EVALUATE)) added.moveBehind(Set.of());
    Element headers = added.add("taskHeaders");
    Implementation.addHeader(headers, "evaluate", steps.toString());
    if (listener.node().is("exclusiveGateway")) Implementation.addHeader(headers, "until", "true");
  }

  private void add(Listener listener, ObjectNode step) {
    steps.computeIfAbsent(listener, _ -> JsonNodeFactory.instance.arrayNode()).add(step);
  }

  private static ObjectNode step(String variable, ObjectNode value) {
    return JsonNodeFactory.instance.objectNode().put("variable", variable).setAll(value);
  }

  private @Nullable Listener listenerFor(Element at) {
    Element node = at;
    boolean isOutput = false;
    while (!BpmnConversion.isNode(node)) {
      isOutput |= node.is("outputParameter");
      // These are evaluated before any listener, in another instance, or again and again.
      if (node.name().matches("inputParameter|field|out|condition|sequenceFlow")) return null;
      if (node.parent() == null) return null;
      node = Model.parentOf(node);
    }
    if (isOutput || at.is("completionCondition")) return listener(node, "end");
    if (at.is("multiInstanceLoopCharacteristics")) return listener(node, "beforeAll");
    if (at.name().startsWith("time")) return beforeTimer(node);
    return at.is("in") && !node.is("callActivity") ? null : listener(node, "start");
  }

  /// A timer starts with the element that waits for it.
  private @Nullable Listener beforeTimer(Element event) {
    Element scope = Model.parentOf(event);
    if (event.is("startEvent"))
      return scope.is("process") ? null : listener(Model.parentOf(scope), "start");
    if (event.is("boundaryEvent")) {
      Element activity = model.find(event.get("attachedToRef"));
      if (activity == null) return null;
      boolean isLoop = activity.child("multiInstanceLoopCharacteristics") != null;
      return listener(activity, isLoop ? "beforeAll" : "start");
    }
    for (Element flow : scope.children("sequenceFlow")) {
      Element source =
          flow.get("targetRef").equals(event.id()) ? model.find(flow.get("sourceRef")) : null;
      if (source != null && source.is("eventBasedGateway")) return listener(source, "start");
    }
    return listener(event, "start");
  }

  private static @Nullable Listener listener(Element node, String event) {
    boolean isSupported = event.equals("beforeAll") || Listeners.supports(node, event);
    return isSupported ? new Listener(node, event, EVALUATE) : null;
  }
}
