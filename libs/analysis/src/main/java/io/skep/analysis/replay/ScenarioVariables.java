package io.skep.analysis.replay;

import io.skep.analysis.scenario.Scenario;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Selects the cluster variables of a saved scenario.
public final class ScenarioVariables {
  private ScenarioVariables() {}

  /// The values that a process sees, sorted by name.
  ///
  /// @param all as [ModelLibrary#clusterVariables] returns them
  public static JsonObject visible(List<CreateClusterVariable> all) {
    var variables = new TreeMap<String, byte[]>();
    // A tenant's variable hides a global one.
    for (String tenantId : List.of("", Tenants.DEFAULT))
      for (CreateClusterVariable variable : all)
        if (variable.tenantId().equals(tenantId)) variables.put(variable.name(), variable.value());
    return JsonObject.of(variables);
  }

  /// Removes the cluster variables that a scenario does not need, so that its file does not
  /// disclose unrelated configuration.
  public static Scenario withoutUnused(Scenario scenario, Predicate<Scenario> passes) {
    JsonObject all = scenario.environment().clusterVariables();
    var variables = new TreeMap<String, byte[]>();
    for (int i = 0; i < all.size(); i++) variables.put(all.name(i), all.value(i));
    dropUnused(
        List.copyOf(variables.keySet()), variables, kept -> passes.test(with(scenario, kept)));
    return with(scenario, variables);
  }

  private static void dropUnused(
      List<String> candidates,
      Map<String, byte[]> variables,
      Predicate<Map<String, byte[]>> suffice) {
    if (candidates.isEmpty()) return;
    var rest = new TreeMap<>(variables);
    candidates.forEach(rest::remove);
    if (suffice.test(rest)) candidates.forEach(variables::remove);
    else if (candidates.size() > 1) {
      dropUnused(candidates.subList(0, candidates.size() / 2), variables, suffice);
      dropUnused(candidates.subList(candidates.size() / 2, candidates.size()), variables, suffice);
    }
  }

  private static Scenario with(Scenario scenario, Map<String, byte[]> clusterVariables) {
    boolean hasManualTimers = scenario.environment().hasManualTimers();
    var environment =
        new Scenario.Environment(
            Map.of(), Map.of(), Map.of(), JsonObject.of(clusterVariables), hasManualTimers);
    return new Scenario(
        scenario.name(), 0, scenario.start(), environment, scenario.steps(), scenario.checks());
  }
}
