package io.skep.devtools.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.DecisionDefinition;
import io.skep.api.model.ProcessDefinition;
import io.skep.cli.connection.RunningInstances;
import io.skep.cli.connection.Server;
import io.skep.domain.engine.ModelRules;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// A deployed version of a process or decision that has earlier rules than this program.
///
/// @param fileKey the same for all decisions of one version of a DMN file
/// @param runningInstances those that the caller may read; 0 for a decision
record EarlierVersion(
    boolean isDecision,
    String id,
    long version,
    String key,
    String fileKey,
    String tenantId,
    ModelRules rules,
    boolean isDefault,
    long runningInstances) {
  /// Reads those that match a search for process definitions, and are not deleted.
  static List<EarlierVersion> processes(Search search, Server server) {
    ObjectNode filter = search.filter().deepCopy();
    List<ProcessDefinition> all = earlier(search).all(server, ProcessDefinition::new);
    if (all.isEmpty()) return List.of();
    search.where("isLatestVersion", true);
    var defaults =
        Set.copyOf(search.all(server, json -> new ProcessDefinition(json).processDefinitionKey()));
    Map<String, Long> running = RunningInstances.byVersion(filter, server);
    return all.stream()
        .filter(each -> !each.state().equals("DELETED"))
        .map(
            each ->
                new EarlierVersion(
                    false,
                    each.processDefinitionId(),
                    each.version(),
                    each.processDefinitionKey(),
                    each.processDefinitionKey(),
                    each.tenantId(),
                    Objects.requireNonNull(ModelRules.named(each.rules())),
                    defaults.contains(each.processDefinitionKey()),
                    running.getOrDefault(each.processDefinitionKey(), 0L)))
        .toList();
  }

  /// Reads those that match a search for decision definitions.
  static List<EarlierVersion> decisions(Search search, Server server) {
    List<DecisionDefinition> all = earlier(search).all(server, DecisionDefinition::new);
    if (all.isEmpty()) return List.of();
    search.where("isLatestVersion", true);
    var defaults =
        Set.copyOf(
            search.all(server, json -> new DecisionDefinition(json).decisionDefinitionKey()));
    return all.stream()
        .map(
            each ->
                new EarlierVersion(
                    true,
                    each.decisionDefinitionId(),
                    each.version(),
                    each.decisionDefinitionKey(),
                    each.decisionRequirementsKey(),
                    each.tenantId(),
                    Objects.requireNonNull(ModelRules.named(each.rules())),
                    defaults.contains(each.decisionDefinitionKey()),
                    0))
        .toList();
  }

  /// The path of its file below `/v2`.
  String filePath() {
    return "/%s-definitions/%s/xml".formatted(isDecision ? "decision" : "process", key);
  }

  private static Search earlier(Search search) {
    ObjectNode condition = Json.object();
    Stream.of(ModelRules.values())
        .filter(rules -> rules != ModelRules.CURRENT)
        .map(ModelRules::release)
        .forEach(condition.putArray("$in")::add);
    return search.matching("rules", condition);
  }
}
