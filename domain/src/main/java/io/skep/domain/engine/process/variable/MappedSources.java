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
    List<String> open = List.copyOf(found);
    // Calls can be nested 1,000 deep, so mappings that change no name build no new list.
    for (ElementInstance at = scope; at != null && !open.isEmpty(); ) {
      open = replaced(open, inputSources(at), found);
      boolean isCalled = at.scopeKey() == 0;
      at = at.aroundKey() == 0 ? null : state.elements().get(at.aroundKey());
      if (isCalled && at != null) open = passedBy(at, open, found);
    }
    return List.copyOf(found);
  }

  private static Map<String, List<String>> inputSources(ElementInstance scope) {
    return scope.definition().model().inputSources(scope.element());
  }

  /// Replaces each mapped name by its sources, and adds these to `found`.
  private static List<String> replaced(
      List<String> names, Map<String, List<String>> sources, Set<String> found) {
    if (!changesAny(names, sources)) return names;
    var outer = new LinkedHashSet<String>();
    for (String name : names) outer.addAll(sources.getOrDefault(name, List.of(name)));
    found.addAll(outer);
    return List.copyOf(outer);
  }

  private static boolean changesAny(List<String> names, Map<String, List<String>> sources) {
    for (int i = 0; i < names.size(); i++) {
      List<String> read = sources.get(names.get(i));
      if (read == null) continue;
      if (!read.contains(names.get(i))) return true;
      for (int j = 0; j < read.size(); j++) if (!names.contains(read.get(j))) return true;
    }
    return false;
  }

  /// Under Camunda 7's rules, a call activity has mappings of its own into the called instance.
  /// Adds their sources to the names, and to `found`.
  private static List<String> passedBy(
      ElementInstance call, List<String> names, Set<String> found) {
    Camunda7Rules rules = call.definition().model().camunda7();
    if (rules == null) return names;
    var outer = new LinkedHashSet<>(names);
    for (Camunda7Rules.Mapping each : rules.of(call.element()).in()) {
      Expression source = each.source();
      if (source != null && names.contains(each.target())) outer.addAll(source.variables());
    }
    found.addAll(outer);
    return List.copyOf(outer);
  }
}
