package io.skep.domain.view;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.engine.ModelRules;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.DeployedFileKind;
import org.jspecify.annotations.Nullable;

/// The field `rules` of process definitions, decision definitions, decision requirements and their
/// deployed files: the name of their [ModelRules], such as `0.5`.
///
/// The history has no value for a version that has stored none. The gateway's searches replace that
/// with the rules of the cluster's [io.skep.domain.engine.process.deployment.UpgradeOrigin].
public final class VersionRules {
  private VersionRules() {}

  /// The field of an entity; `null` if it has none.
  public static @Nullable TypedField<String> field(Entity entity) {
    return switch (entity) {
      case PROCESS_DEFINITION -> ProcessDefinitionFields.RULES;
      case DECISION_DEFINITION -> DecisionDefinitionFields.RULES;
      case DECISION_REQUIREMENTS -> DecisionRequirementsFields.RULES;
      case DEPLOYED_FILE -> DeployedFileFields.RULES;
      default -> null;
    };
  }

  /// Whether an item of an entity with a [#field] is a process or has decisions.
  public static boolean applyTo(Entity entity, Hit item) {
    if (entity != Entity.DEPLOYED_FILE) return true;
    DeployedFileKind kind = DeployedFileFields.KIND.of(item);
    return kind == DeployedFileKind.PROCESS || kind == DeployedFileKind.DECISIONS;
  }

  /// The rules of a version that a gateway has found. Those of a later release read as the current
  /// ones.
  ///
  /// @param entity one that has a [#field]
  public static ModelRules of(Entity entity, Hit version) {
    String name = requireNonNull(field(entity)).of(version);
    return requireNonNullElse(name == null ? null : ModelRules.named(name), ModelRules.CURRENT);
  }
}
