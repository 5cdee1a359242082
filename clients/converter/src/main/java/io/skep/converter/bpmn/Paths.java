package io.skep.converter.bpmn;

import io.skep.converter.xml.Element;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Which nodes of a process or a sub-process can follow which. A boundary event counts as a
/// successor of its activity.
final class Paths {
  private final Map<String, List<String>> next = new HashMap<>();

  Paths(Element scope) {
    for (Element flow : scope.children("sequenceFlow"))
      link(flow.get("sourceRef"), flow.get("targetRef"));
    for (Element event : scope.children("boundaryEvent"))
      link(event.get("attachedToRef"), event.id());
  }

  private void link(String source, String target) {
    next.computeIfAbsent(source, _ -> new ArrayList<>()).add(target);
  }

  /// The IDs of a node and of all nodes that can follow it.
  ///
  /// @param barrier the ID of a node that no path enters; empty for none
  Set<String> from(String start, String barrier) {
    return upTo(Set.of(), start, barrier);
  }

  /// Like [#from], but a path ends in the first of these nodes that it reaches.
  Set<String> upTo(Set<String> ends, String start, String barrier) {
    var reached = new HashSet<String>();
    var open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      String id = open.pop();
      if (!id.equals(barrier) && reached.add(id) && !ends.contains(id))
        open.addAll(next.getOrDefault(id, List.of()));
    }
    return reached;
  }
}
