package io.skep.camunda7.test;

import static io.skep.camunda7.model.Xml.children;

import io.skep.camunda7.model.Code;
import io.skep.camunda7.model.Gate;
import io.skep.camunda7.model.Xml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;

/// Gives each timer and asynchronous continuation of a converted file a job of its own, which can
/// wait for `executeJob`. The job is that of a task without an effect, in the sequence flow where
/// Camunda 7 stopped, and the continuation moves to that task.
final class Gates {
  private static final String BPMN = "http://www.omg.org/spec/BPMN/20100524/MODEL";
  private static final String ZEEBE = "http://camunda.org/schema/zeebe/1.0";
  private static final String EXTENSIONS = "extensionElements";
  private static final String PREFIX = "skep.camunda7.";
  private static final String JOB_TYPE = "camunda7:continuation";

  private final BiConsumer<String, String> withoutGate;
  private String processId = "";
  private int count;

  private Gates(BiConsumer<String, String> withoutGate) {
    this.withoutGate = withoutGate;
  }

  /// Returns the file with its gates.
  ///
  /// @param withoutGate gets the process and element IDs of each continuation that cannot wait
  static byte[] addTo(String fileName, byte[] converted, BiConsumer<String, String> withoutGate) {
    Element root = Xml.parse(fileName, converted);
    var gates = new Gates(withoutGate);
    for (Element process : children(root, "process")) {
      gates.processId = process.getAttribute("id");
      gates.addToScope(process);
    }
    return gates.count == 0 ? converted : Xml.write(root);
  }

  /// A later gate is nearer to its element, so the order is the reverse of the instance's.
  private void addToScope(Element scope) {
    for (Element node : children(scope, "*")) {
      if (node.getLocalName().endsWith("ubProcess")) addToScope(node);
      if (property(node, "asyncAfter") != null) move(node, "asyncAfter", flowsBehind(node));
      if (property(node, "asyncBefore") != null && !startsWithCode(node, false))
        move(node, "asyncBefore", flowsBefore(node));
      if (property(node, "loop.asyncBefore") != null && !startsWithCode(node, true))
        addListener(node);
      if (property(node, "loop.asyncAfter") != null) withoutGate.accept(processId, id(node));
      // A timer that is due at once fires before the test support can postpone it.
      if (!children(node, "timerEventDefinition").isEmpty())
        for (Element flow : flows(node, "sourceRef")) insert(flow, node);
    }
  }

  /// Returns whether the element's own job comes before anything that a test could observe.
  private static boolean startsWithCode(Element node, boolean isPerItem) {
    if (!isPerItem && !children(node, "multiInstanceLoopCharacteristics").isEmpty()) return false;
    if (!isPerItem && !children(node, EXTENSIONS, "ioMapping", "input").isEmpty()) return false;
    var headers = new HashMap<String, String>();
    for (Element each : children(node, EXTENSIONS, "taskHeaders", "header"))
      headers.put(each.getAttribute("key"), each.getAttribute("value"));
    return children(node, EXTENSIONS, "taskDefinition").stream()
        .anyMatch(task -> new Code(task.getAttribute("type"), headers).isApplicationCode());
  }

  /// An event that no flow activates waits when it has occurred.
  private static List<Element> flowsBefore(Element node) {
    List<Element> incoming = flows(node, "targetRef");
    boolean followsEventGateway =
        children(parentOf(node), "eventBasedGateway").stream()
            .flatMap(gateway -> flows(gateway, "sourceRef").stream())
            .anyMatch(incoming::contains);
    return incoming.isEmpty() || followsEventGateway ? flows(node, "sourceRef") : incoming;
  }

  private static List<Element> flowsBehind(Element node) {
    return flows(node, node.getLocalName().equals("endEvent") ? "targetRef" : "sourceRef");
  }

  private static List<Element> flows(Element node, String end) {
    return children(parentOf(node), "sequenceFlow").stream()
        .filter(flow -> flow.getAttribute(end).equals(id(node)))
        .toList();
  }

  private void move(Element node, String continuation, List<Element> flows) {
    Element marker = property(node, continuation);
    if (marker == null || flows.isEmpty()) {
      withoutGate.accept(processId, id(node));
      return;
    }
    for (Element flow : flows) {
      Element properties = add(insert(flow, node), "properties", Map.of());
      add(properties, "property", Map.of("name", PREFIX + "asyncBefore", "value", "true"));
      for (String name : List.of("retryCycle", "exclusive")) {
        Element setting = property(node, name);
        if (setting != null) properties.appendChild(setting.cloneNode(false));
      }
    }
    marker.getParentNode().removeChild(marker);
  }

  /// Splits a flow, whose first part keeps the ID and the condition. Returns the gate's extensions.
  private Element insert(Element flow, Element node) {
    String gateId = Gate.idFor(id(node), ++count);
    Element scope = parentOf(flow);
    Element rest = create(scope, "sequenceFlow");
    rest.setAttribute("id", gateId + "-flow");
    rest.setAttribute("sourceRef", gateId);
    rest.setAttribute("targetRef", flow.getAttribute("targetRef"));
    for (Element incoming : children(scope, "*", "incoming"))
      if (incoming.getTextContent().strip().equals(id(flow))) incoming.setTextContent(id(rest));
    flow.setAttribute("targetRef", gateId);
    Element gate = create(scope, "serviceTask");
    gate.setAttribute("id", gateId);
    scope.insertBefore(rest, flow.getNextSibling());
    scope.insertBefore(gate, rest);
    Element extensions = create(gate, EXTENSIONS);
    gate.appendChild(extensions);
    add(extensions, "taskDefinition", Map.of("type", JOB_TYPE));
    addCode(extensions);
    return extensions;
  }

  /// No flow leads to the items of a loop.
  private void addListener(Element node) {
    count++;
    Element extensions = children(node, EXTENSIONS).get(0);
    List<Element> existing = children(extensions, "executionListeners");
    Element listeners =
        existing.isEmpty() ? add(extensions, "executionListeners", Map.of()) : existing.get(0);
    Element listener =
        add(listeners, "executionListener", Map.of("eventType", "start", "type", JOB_TYPE));
    addCode(listener);
    if (!listener.isSameNode(listeners.getFirstChild()))
      listeners.insertBefore(listener, listeners.getFirstChild());
  }

  private static void addCode(Element holder) {
    Element headers = add(holder, "taskHeaders", Map.of());
    add(headers, "header", Map.of("key", "expression", "value", "${true}"));
  }

  private static Element create(Element parent, String name) {
    String prefix = parent.getPrefix();
    return parent
        .getOwnerDocument()
        .createElementNS(BPMN, prefix == null ? name : prefix + ":" + name);
  }

  private static Element add(Element parent, String name, Map<String, String> attributes) {
    Element added = parent.getOwnerDocument().createElementNS(ZEEBE, "zeebe:" + name);
    attributes.forEach(added::setAttribute);
    parent.appendChild(added);
    return added;
  }

  private static @Nullable Element property(Element node, String name) {
    for (Element each : children(node, EXTENSIONS, "properties", "property"))
      if (each.getAttribute("name").equals(PREFIX + name)) return each;
    return null;
  }

  private static Element parentOf(Element node) {
    return (Element) node.getParentNode();
  }

  private static String id(Element node) {
    return node.getAttribute("id");
  }
}
