package io.skep.domain.engine.process.element.model;

import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.expression.Expression;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/// Finds the variables from which an element computes its local variables.
final class InputSources {
  private InputSources() {}

  /// See [ProcessModel#inputSources].
  static Map<String, List<String>> of(Element element, List<Element> all) {
    Expression inputs = element.node().inputs();
    var direct = new LinkedHashMap<String, List<String>>();
    if (inputs != null) direct.putAll(inputs.variablesByTarget());
    int scope = element.node().scope();
    if (scope >= 0 && all.get(scope) instanceof MultiInstance loop && !loop.item().isEmpty()) {
      var names = new LinkedHashSet<>(direct.getOrDefault(loop.item(), List.of()));
      names.addAll(loop.items().variables());
      direct.put(loop.item(), List.copyOf(names));
    }
    var sources = new HashMap<String, List<String>>();
    direct.forEach((target, names) -> sources.put(target, closure(names, direct)));
    return Map.copyOf(sources);
  }

  /// A mapping can read the targets of the others.
  private static List<String> closure(List<String> names, Map<String, List<String>> direct) {
    var found = new LinkedHashSet<String>();
    var open = new ArrayDeque<>(names);
    while (!open.isEmpty()) {
      String name = open.removeFirst();
      if (found.add(name)) open.addAll(direct.getOrDefault(name, List.of()));
    }
    return List.copyOf(found);
  }
}
