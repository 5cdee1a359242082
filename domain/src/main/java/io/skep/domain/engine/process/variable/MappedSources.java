package io.skep.domain.engine.process.variable;

import io.skep.domain.engine.State;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.expression.Expression;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Traces variables back through input mappings, the items of loops and call activities, so that a
/// mask also hides the copies of a variable. It reads only the models, and never a value.
public final class MappedSources {
  private MappedSources() {}

  /// The other variables from which a variable of this very scope is computed; empty if the model
  /// does not set it.
  public static List<String> ofLocal(ElementInstance scope, String name, State state) {
    if (scope.callerKey() == 0 && !inputSources(scope).containsKey(name)) return List.of();
    List<String> all = including(List.of(name), scope, state);
    return List.copyOf(all.subList(1, all.size()));
  }

  /// The given names, followed by the variables from which they are computed.
  ///
  /// @param scope in which the names are read
  public static List<String> including(
      Collection<String> names, ElementInstance scope, State state) {
    var found = new LinkedHashSet<>(names);
    Set<String> open = new LinkedHashSet<>(names);
    for (ElementInstance at = scope; !open.isEmpty(); ) {
      open = replaced(open, inputSources(at));
      found.addAll(open);
      if (at.aroundKey() == 0) break;
      boolean isCalled = at.scopeKey() == 0;
      at = state.elements().get(at.aroundKey());
      if (at == null) break;
      if (isCalled) open = passedBy(at, open);
      found.addAll(open);
    }
    return List.copyOf(found);
  }

  private static Map<String, List<String>> inputSources(ElementInstance scope) {
    return scope.definition().model().inputSources(scope.element());
  }

  private static Set<String> replaced(Set<String> names, Map<String, List<String>> sources) {
    if (sources.isEmpty()) return names;
    var outer = new LinkedHashSet<String>();
    for (String name : names) outer.addAll(sources.getOrDefault(name, List.of(name)));
    return outer;
  }

  /// Under Camunda 7's rules, a call activity has mappings of its own into the called instance.
  private static Set<String> passedBy(ElementInstance call, Set<String> names) {
    Camunda7Rules rules = call.definition().model().camunda7();
    if (rules == null) return names;
    var outer = new LinkedHashSet<>(names);
    for (Camunda7Rules.Mapping each : rules.of(call.element()).in()) {
      Expression source = each.source();
      if (source != null && names.contains(each.target())) outer.addAll(source.variables());
    }
    return outer;
  }
}
