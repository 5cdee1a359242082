package io.skep.camunda7.model;

import static io.skep.camunda7.model.Xml.children;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;

/// Finds the flow nodes that an instance can reach before it waits, whatever its conditions say.
public final class Reach {
  private static final Set<String> WAIT_STATES =
      Set.of("userTask", "receiveTask", "intermediateCatchEvent", "eventBasedGateway");

  /// The process's elements with an ID, at any depth.
  final Map<String, Element> nodes = new HashMap<>();

  private final Map<String, List<String>> targets = new HashMap<>();
  private final Map<String, List<String>> boundaries = new HashMap<>();

  Reach(Element process) {
    collect(process);
  }

  private void collect(Element scope) {
    for (Element each : children(scope, "*")) {
      String id = each.getAttribute("id");
      if (!id.isEmpty()) nodes.put(id, each);
      if (each.hasAttribute("sourceRef") && each.getLocalName().equals("sequenceFlow"))
        add(targets, each.getAttribute("sourceRef"), each.getAttribute("targetRef"));
      if (each.hasAttribute("attachedToRef"))
        add(boundaries, each.getAttribute("attachedToRef"), id);
      collect(each);
    }
  }

  private static void add(Map<String, List<String>> lists, String key, String value) {
    lists.computeIfAbsent(key, absent -> new ArrayList<>()).add(value);
  }

  /// Returns, by process ID, the elements of an unconverted file that Camunda 7's job executor can
  /// run: those behind a timer or an asynchronous continuation.
  ///
  /// @throws IllegalStateException if the content is not XML
  public static Map<String, Set<String>> asynchronous(String fileName, byte[] content) {
    var byProcess = new HashMap<String, Set<String>>();
    for (Element process : children(Xml.parse(fileName, content), "process")) {
      var reach = new Reach(process);
      var first = new ArrayList<String>();
      var ids = new HashSet<String>();
      reach.nodes.forEach(
          (id, node) -> {
            boolean isTimer = !children(node, "timerEventDefinition").isEmpty();
            if (isAsync(node, "async", "asyncBefore") || isTimer) first.add(id);
            if (isAsync(node, "asyncAfter") || isTimer) first.addAll(reach.after(node));
          });
      reach.from(first).forEach(each -> ids.add(each.getAttribute("id")));
      byProcess.put(process.getAttribute("id"), ids);
    }
    return byProcess;
  }

  private static boolean isAsync(Element node, String... attributes) {
    var holders = new ArrayList<>(children(node, "multiInstanceLoopCharacteristics"));
    holders.add(node);
    for (Element holder : holders)
      for (String name : attributes) if (extension(holder, name).equals("true")) return true;
    return false;
  }

  /// Returns an attribute in the namespace of any vendor.
  private static String extension(Element node, String name) {
    NamedNodeMap all = node.getAttributes();
    for (int i = 0; i < all.getLength(); i++)
      if (name.equals(all.item(i).getLocalName())) return all.item(i).getNodeValue();
    return "";
  }

  /// Returns these nodes and those that follow, up to and including the wait states.
  Set<Element> from(Collection<String> first) {
    var reached = new HashSet<Element>();
    var open = new ArrayDeque<>(first);
    while (!open.isEmpty()) {
      String id = open.remove();
      Element node = nodes.get(id);
      if (node == null || !reached.add(node) || isWaitState(node)) continue;
      open.addAll(after(node));
      open.addAll(boundaries.getOrDefault(id, List.of()));
      children(node, "startEvent").forEach(each -> open.add(each.getAttribute("id")));
    }
    return reached;
  }

  /// Returns the targets of a node's flows, or for a last node those of its subprocess.
  List<String> after(Element node) {
    List<String> next = targets.get(node.getAttribute("id"));
    if (next != null) return next;
    return node.getParentNode() instanceof Element scope ? after(scope) : List.of();
  }

  static boolean isWaitState(Element node) {
    if (extension(node, "type").equals("external")) return true;
    // A link does not wait, and a condition may be true already.
    return WAIT_STATES.contains(node.getLocalName())
        && children(node, "linkEventDefinition").isEmpty()
        && children(node, "conditionalEventDefinition").isEmpty()
        && children(node, "multiInstanceLoopCharacteristics").isEmpty();
  }
}
