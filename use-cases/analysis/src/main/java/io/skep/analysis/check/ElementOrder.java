package io.skep.analysis.check;

import io.skep.domain.engine.process.element.gateway.ExclusiveGateway;
import io.skep.domain.engine.process.element.gateway.InclusiveGateway;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Which elements and sequence flows of a process can follow which, by their IDs.
final class ElementOrder {
  private final Map<String, List<String>> next = new HashMap<>();
  private final Map<String, List<String>> previous = new HashMap<>();

  /// The flows, and the gateways that choose among them.
  private final Set<String> routing = new HashSet<>();

  ElementOrder(ProcessModel model) {
    for (Element element : model.elements()) {
      Node node = element.node();
      if (element instanceof ExclusiveGateway || element instanceof InclusiveGateway)
        routing.add(node.id());
      for (Flow flow : node.outgoing()) {
        routing.add(flow.id());
        connect(node.id(), flow.id());
        connect(flow.id(), model.element(flow.target()).id());
      }
      for (int event : node.boundaryEvents()) connect(node.id(), model.element(event).id());
      if (node.scope() <= 0) continue;
      Node scope = model.element(node.scope()).node();
      if (node.incoming().isEmpty()) connect(scope.id(), node.id());
      if (node.outgoing().isEmpty())
        for (Flow flow : scope.outgoing()) connect(node.id(), flow.id());
    }
  }

  /// A multi-instance activity is two elements with one ID.
  private void connect(String from, String to) {
    if (from.equals(to)) return;
    next.computeIfAbsent(from, _ -> new ArrayList<>()).add(to);
    previous.computeIfAbsent(to, _ -> new ArrayList<>()).add(from);
  }

  Set<String> after(String id) {
    return reached(id, next, _ -> true);
  }

  Set<String> before(String id) {
    return reached(id, previous, _ -> true);
  }

  /// The flows and gateways between an element and the next activities or events.
  Set<String> routingAfter(String id) {
    return reached(id, next, routing::contains);
  }

  private static Set<String> reached(
      String start, Map<String, List<String>> edges, Predicate<String> passes) {
    var reached = new HashSet<String>();
    var open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty())
      for (String id : edges.getOrDefault(open.pop(), List.of()))
        if (passes.test(id) && reached.add(id)) open.push(id);
    return reached;
  }
}
