package io.skep.camunda7.repository;

import io.skep.api.model.DecisionDefinition;
import io.skep.camunda7.deployment.OriginalFile;
import org.jspecify.annotations.Nullable;

/// A `DecisionDefinition`.
final class DecisionVersion extends Version {
  static final String TYPE = "engine.repository.DecisionDefinition";

  private final DecisionDefinition item;

  DecisionVersion(Definitions definitions, DecisionDefinition item) {
    super(
        definitions,
        item.decisionDefinitionKey(),
        item.decisionDefinitionId(),
        item.version(),
        item.tenantId());
    this.item = item;
  }

  @Override
  OriginalFile file(String call) {
    return definitions.decisionFile("DecisionDefinition." + call, key);
  }

  /// The converter gives a decision without a name its ID as the name.
  public @Nullable String getName() {
    OriginalFile original = definitions.findDecisionFile(item);
    return original == null ? item.name() : original.require(getKey()).attribute("name");
  }

  public @Nullable String getVersionTag() {
    return file("getVersionTag").require(getKey()).attribute("versionTag");
  }

  public String getResourceName() {
    OriginalFile original = definitions.findDecisionFile(item);
    return original == null ? definitions.requirementsOf(item).resourceName() : original.name();
  }

  public @Nullable String getCategory() {
    return file("getCategory").root().attribute("namespace");
  }

  /// Camunda 7 has no requirements definition for a file with one decision.
  public @Nullable String getDecisionRequirementsDefinitionKey() {
    boolean hasSeveral =
        file("getDecisionRequirementsDefinitionKey").root().find("decision").size() > 1;
    return hasSeveral ? item.decisionRequirementsId() : null;
  }

  public @Nullable String getDecisionRequirementsDefinitionId() {
    String id = getDecisionRequirementsDefinitionKey();
    if (id == null) return null;
    return id + ":" + item.decisionRequirementsVersion() + ":" + item.decisionRequirementsKey();
  }
}
