package io.skep.adapter.history.store;

import static io.skep.adapter.history.store.WithheldVersions.RELEASED;
import static io.skep.adapter.history.store.WithheldVersions.ROLLED_BACK;

import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.DeployedFileFields;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.value.DeployedFileKind;
import io.skep.domain.view.value.ProcessDefinitionState;
import java.util.Map;

/// The SQL expressions that say which version is the latest, as the engine resolves it for a
/// client, and which versions are withheld. They read [WithheldVersions]. As in [FieldSource], `@`
/// stands for the item's row.
final class LatestVersions {
  private static final String IS_NEWER = "o.version > @.version";

  /// The entry of a process version. A row of an earlier release has no deployment key.
  private static final String ENTRY =
      " FROM withheld_version w WHERE w.processDefinitionId = @.processDefinitionId"
          + " AND w.tenantId = @.tenantId AND w.version = @.version"
          + " AND w.deploymentKey = coalesce(@.deploymentKey, w.deploymentKey)";

  private static final String IS_WITHHELD_PROCESS = "(EXISTS(SELECT 1" + ENTRY + "))";
  private static final String DEPLOYMENT_OF_PROCESS =
      "coalesce(@.deploymentKey, (SELECT w.deploymentKey" + ENTRY + "))";
  private static final String STATE_OF_FILE = stateOf("@.deploymentKey");
  private static final String STATE_OF_DECISION =
      stateOf(inRow("decision_requirements", "@.decisionRequirementsKey", "@.deploymentKey"));

  private LatestVersions() {}

  static void addTo(Map<Field, String> all) {
    String isDefault =
        "@.state = %d AND NOT %s"
            .formatted(ProcessDefinitionState.ACTIVE.number(), IS_WITHHELD_PROCESS);
    String hasNoSuccessor = hasNoOther("processDefinitionId", IS_NEWER, ofOther(isDefault));
    all.put(
        ProcessDefinitionFields.IS_LATEST_VERSION,
        "(%s AND %s)".formatted(isDefault, hasNoSuccessor));
    all.put(ProcessDefinitionFields.IS_WITHHELD, IS_WITHHELD_PROCESS);
    all.put(ProcessDefinitionFields.DEPLOYMENT_KEY, DEPLOYMENT_OF_PROCESS);
    all.put(
        DecisionDefinitionFields.IS_LATEST_VERSION,
        isLatestFile("decisionDefinitionId", STATE_OF_DECISION));
    all.put(DecisionDefinitionFields.IS_WITHHELD, isWithheld(STATE_OF_DECISION));
    all.put(FormFields.IS_LATEST_VERSION, isLatestFile("formId", STATE_OF_FILE));
    all.put(FormFields.IS_WITHHELD, isWithheld(STATE_OF_FILE));
    all.put(
        FormFields.WITHHELD_PROCESS_IDS,
        "(SELECT w.processIds FROM withheld_deployment w WHERE w.id = @.deploymentKey)");
    all.put(DeployedFileFields.IS_WITHHELD, ofFile(IS_WITHHELD_PROCESS, isWithheld(STATE_OF_FILE)));
    all.put(DeployedFileFields.DEPLOYMENT_KEY, ofFile(DEPLOYMENT_OF_PROCESS, "@.deploymentKey"));
  }

  /// A rolled-back version is the latest if all others are withheld too, because other processes
  /// may rely on it. A staged version never is.
  private static String isLatestFile(String id, String state) {
    String isReleased = ofOther(state) + " = " + RELEASED;
    return "(CASE %s WHEN %d THEN %s WHEN %d THEN %s AND %s ELSE 0 END)"
        .formatted(
            state,
            RELEASED,
            hasNoOther(id, IS_NEWER, isReleased),
            ROLLED_BACK,
            hasNoOther(id, isReleased),
            hasNoOther(id, IS_NEWER, ofOther(state) + " = " + ROLLED_BACK));
  }

  /// Evaluates an expression for the row behind a deployed file.
  private static String ofFile(String ofProcess, String ofOthers) {
    return "(CASE @.kind WHEN %d THEN %s WHEN %d THEN %s WHEN %d THEN %s ELSE %s END)"
        .formatted(
            DeployedFileKind.PROCESS.number(),
            inRow("process_definition", "@.id", ofProcess),
            DeployedFileKind.DECISIONS.number(),
            inRow("decision_requirements", "@.id", ofOthers),
            DeployedFileKind.FORM.number(),
            inRow("form", "@.id", ofOthers),
            inRow("resource", "@.id", ofOthers));
  }

  private static String stateOf(String deploymentKey) {
    return "coalesce((SELECT w.state FROM withheld_deployment w WHERE w.id = %s), %d)"
        .formatted(deploymentKey, RELEASED);
  }

  private static String isWithheld(String state) {
    return "(%s <> %d)".formatted(state, RELEASED);
  }

  /// Whether no version `o` of the same ID and tenant meets all conditions.
  private static String hasNoOther(String id, String... conditions) {
    return "(NOT EXISTS(SELECT 1 FROM @table o WHERE o.%s = @.%s AND o.tenantId = @.tenantId AND %s))"
        .formatted(id, id, String.join(" AND ", conditions));
  }

  private static String ofOther(String expression) {
    return expression.replace("@", "o");
  }

  /// Evaluates an expression for a row of another table.
  private static String inRow(String table, String id, String expression) {
    return "(SELECT %s FROM %s x WHERE x.id = %s)"
        .formatted(expression.replace("@", "x"), table, id);
  }
}
