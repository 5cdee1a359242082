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

/// Finds the flow nodes of a converted process that an instance can reach before it waits for a
/// person or an event, whatever its conditions say.
final class Reach {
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
    // A link does not wait, and a condition may be true already.
    return WAIT_STATES.contains(node.getLocalName())
        && children(node, "linkEventDefinition").isEmpty()
        && children(node, "conditionalEventDefinition").isEmpty()
        && children(node, "multiInstanceLoopCharacteristics").isEmpty();
  }
}
