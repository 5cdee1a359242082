package io.skep.analysis.replay;

import io.skep.analysis.scenario.Scenario;
import io.skep.analysis.scenario.Scenario.Environment;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Selects the cluster variables of a saved scenario.
public final class ScenarioVariables {
  private ScenarioVariables() {}

  /// An environment without workers and mocks, whose variables are sorted by name.
  ///
  /// @param all as [ModelLibrary#clusterVariables] returns them
  public static Environment environment(List<CreateClusterVariable> all, boolean hasManualTimers) {
    return new Environment(
        Map.of(), Map.of(), Map.of(), of("", all), of(Tenants.DEFAULT, all), hasManualTimers);
  }

  private static JsonObject of(String tenantId, List<CreateClusterVariable> all) {
    var variables = new TreeMap<String, byte[]>();
    for (CreateClusterVariable variable : all)
      if (variable.tenantId().equals(tenantId)) variables.put(variable.name(), variable.value());
    return JsonObject.of(variables);
  }

  /// Removes the cluster variables that a scenario does not need, so that its file does not
  /// disclose unrelated configuration.
  public static Scenario withoutUnused(Scenario scenario, Predicate<Scenario> passes) {
    var variables = new ArrayList<CreateClusterVariable>();
    // Of two equal values the tenant's stays, because it hides the global one.
    add(scenario.environment().clusterVariables(), "", variables);
    add(scenario.environment().tenantVariables(), Tenants.DEFAULT, variables);
    dropUnused(List.copyOf(variables), variables, kept -> passes.test(with(scenario, kept)));
    return with(scenario, variables);
  }

  private static void add(JsonObject values, String tenantId, List<CreateClusterVariable> all) {
    for (int i = 0; i < values.size(); i++)
      all.add(new CreateClusterVariable(values.name(i), values.value(i), tenantId));
  }

  private static void dropUnused(
      List<CreateClusterVariable> candidates,
      List<CreateClusterVariable> variables,
      Predicate<List<CreateClusterVariable>> suffice) {
    if (candidates.isEmpty()) return;
    var rest = new ArrayList<>(variables);
    rest.removeAll(candidates);
    if (suffice.test(rest)) variables.removeAll(candidates);
    else if (candidates.size() > 1) {
      dropUnused(candidates.subList(0, candidates.size() / 2), variables, suffice);
      dropUnused(candidates.subList(candidates.size() / 2, candidates.size()), variables, suffice);
    }
  }

  private static Scenario with(Scenario scenario, List<CreateClusterVariable> variables) {
    Environment environment = environment(variables, scenario.environment().hasManualTimers());
    return new Scenario(
        scenario.name(), 0, scenario.start(), environment, scenario.steps(), scenario.checks());
  }
}
